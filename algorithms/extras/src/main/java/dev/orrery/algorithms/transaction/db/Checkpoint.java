package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import dev.orrery.algorithms.transaction.db.DbLog.Kind;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The effect of all records of a log so far, with which a few records can take their place. */
final class Checkpoint {
    /** Late copies of messages about older transactions do not arrive any more. */
    private static final int REMEMBERED = 100;

    private final DbRules rules;
    private final Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
    private final Map<TransactionId, Entry> prepared = new LinkedHashMap<>();
    private final Map<TransactionId, Entry> decided = new LinkedHashMap<>();
    /** The latest commits, so that a copy of their messages does not begin them again. */
    private final Map<TransactionId, Entry> committed = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<TransactionId, DbLog.Entry> eldest) {
            return size() > REMEMBERED;
        }
    };

    Checkpoint(DbRules rules) {
        this.rules = rules;
    }

    /** Adds the effect of the next record. */
    void add(Entry entry) {
        switch (entry.kind()) {
            case VALUES -> values.putAll(entry.writes());
            case PREPARED -> prepared.put(entry.transaction(), entry);
            case COMMITTED -> {
                Entry writes = prepared.remove(entry.transaction());
                if (writes != null) {
                    store(writes);
                }
                committed.put(entry.transaction(), entry);
            }
            case ABORTED -> prepared.remove(entry.transaction());
            case DECIDED -> decided.put(entry.transaction(), entry);
            case ENDED -> decided.remove(entry.transaction());
        }
    }

    private void store(Entry entry) {
        entry.writes().forEach((key, value) -> {
            if (value == null) {
                values.remove(key);
            } else {
                values.put(key, value);
            }
        });
    }

    /**
     * Returns records with the same effect: all values, the transactions in doubt, the commits that some participants have not confirmed, and the
     * latest ones.
     *
     * @param transaction any identity, for the record with the values
     */
    List<Entry> entries(TransactionId transaction) {
        if (!rules.compactsOnlyCommitted()) {
            prepared.values().forEach(this::store);
        }
        List<Entry> entries = new ArrayList<>();
        entries.add(new Entry(Kind.VALUES, transaction, List.of(), new LinkedHashMap<>(values), List.of()));
        entries.addAll(prepared.values());
        entries.addAll(decided.values());
        entries.addAll(committed.values());
        return entries;
    }
}
