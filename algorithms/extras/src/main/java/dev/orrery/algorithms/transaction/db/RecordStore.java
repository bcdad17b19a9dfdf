package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.raft.group.GroupMember.OwnCommands;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a Raft group: the records of its transactions, in their order. A new leader continues from them. When there are many, their
 * present effect replaces them.
 */
final class RecordStore implements StateMachine {
    private final TransactionId anyTransaction;
    private final long maxRecords;
    private final DbRules rules;
    private final List<Object> records = new ArrayList<>();
    /** The number of first records that are the effect of earlier ones. */
    private int compacted;

    /** The first records as a snapshot contains them. Since records never change, each is encoded once. */
    private final ByteWriter encoded = new ByteWriter();

    private int encodedRecords;

    /**
     * Creates a store without records.
     *
     * @param group the name of the group
     * @param maxRecords the number of new records after which they are compacted
     */
    RecordStore(NodeId group, long maxRecords, DbRules rules) {
        anyTransaction = new TransactionId(0, group, 0);
        this.maxRecords = maxRecords;
        this.rules = rules;
    }

    @Override
    public boolean isReadOnly(String f) {
        return f.equals(OwnCommands.CONFIRM);
    }

    @Override
    public @Nullable Object apply(String f, @Nullable Object key, @Nullable Object value) {
        if (value instanceof List<?> more) {
            records.addAll(more);
            if (records.size() - compacted >= maxRecords) {
                compact();
            }
        }
        return (long) records.size();
    }

    private void compact() {
        Checkpoint checkpoint = new Checkpoint(rules);
        entries().forEach(checkpoint::add);
        clear();
        checkpoint.entries(anyTransaction).forEach(entry -> records.add(entry.toValue()));
        compacted = records.size();
    }

    private void clear() {
        records.clear();
        encoded.clear();
        encodedRecords = 0;
    }

    List<Entry> entries() {
        return records.stream().map(Entry::of).toList();
    }

    @Override
    public byte[] snapshot() {
        while (encodedRecords < records.size()) {
            encoded.putValue(records.get(encodedRecords++));
        }
        ByteWriter out = new ByteWriter();
        out.putInt(compacted);
        out.putInt(encodedRecords);
        out.putBytes(encoded.toByteArray());
        return out.toByteArray();
    }

    @Override
    public void restore(byte[] snapshot) {
        clear();
        ByteReader in = new ByteReader(snapshot);
        compacted = in.getInt();
        int count = in.getInt();
        ByteReader all = new ByteReader(in.getBytes());
        for (int i = 0; i < count; i++) {
            records.add(Objects.requireNonNull(all.getValue()));
        }
    }
}
