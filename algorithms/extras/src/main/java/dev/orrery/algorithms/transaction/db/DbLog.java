package dev.orrery.algorithms.transaction.db;

import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.encoding.EncodedList;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a server, for its transactions both as participant and as coordinator. Failed operations are repeated every 50 ms. If
 * synced records are missing, the server halts for good. When the log is long, its present effect replaces it.
 */
public final class DbLog implements StableLog {
    private static final String FILE = "db-log";
    private static final long RETRY_NANOS = 50_000_000;

    private final Host host;
    /** The number of new records after which the log is compacted. */
    private final long maxRecords;

    private final Checkpoint checkpoint;
    private @Nullable WriteAheadLog log;
    /** The number of records since the log was compacted. */
    private long records;

    DbLog(Host host, long maxRecords, DbRules rules) {
        this.host = host;
        checkpoint = new Checkpoint(rules);
        this.maxRecords = maxRecords;
    }

    /** The kinds of records. */
    public enum Kind {
        /** The committed values at the time when the log was compacted. Always the first record. */
        VALUES,
        /** A participant has promised to commit if it is told to. Followed by the keys that were read, and the new values. */
        PREPARED,
        /** A participant has committed. */
        COMMITTED,
        /** A participant has aborted. Not synced, since a missing record means the same. */
        ABORTED,
        /** A coordinator has decided to commit. Followed by the participants that must be told. */
        DECIDED,
        /** All participants have confirmed the commit. Not synced. */
        ENDED
    }

    /**
     * A record.
     *
     * @param reads the keys that the transaction has read, for {@link Kind#PREPARED}
     * @param writes the values by key, for {@link Kind#PREPARED} and {@link Kind#VALUES}
     * @param participants for {@link Kind#DECIDED}
     */
    public record Entry(
            Kind kind,
            TransactionId transaction,
            List<@Nullable Object> reads,
            Map<@Nullable Object, @Nullable Object> writes,
            List<NodeId> participants) {
        /** Creates a record without further contents. */
        public static Entry of(Kind kind, TransactionId transaction) {
            return new Entry(kind, transaction, List.of(), Collections.emptyMap(), List.of());
        }

        /** Returns it as a value that files and commands can contain. */
        Object toValue() {
            List<Object> nodes = new ArrayList<>();
            participants.forEach(node -> nodes.addAll(List.of(node.index(), node.name())));
            return new EncodedList(List.of(
                    kind.name(),
                    transaction.state(),
                    reads,
                    new ArrayList<>(writes.keySet()),
                    new ArrayList<>(writes.values()),
                    nodes));
        }

        /** Returns the record that {@link #toValue} wrote. */
        static Entry of(@Nullable Object value) {
            List<?> parts = (List<?>) Objects.requireNonNull(value);
            Map<@Nullable Object, @Nullable Object> writes = new LinkedHashMap<>();
            Iterator<?> values = ((List<?>) parts.get(4)).iterator();
            ((List<?>) parts.get(3)).forEach(key -> writes.put(key, values.next()));
            List<NodeId> participants = new ArrayList<>();
            for (Iterator<?> nodes = ((List<?>) parts.get(5)).iterator(); nodes.hasNext(); ) {
                participants.add(new NodeId((Integer) nodes.next(), (String) nodes.next()));
            }
            return new Entry(
                    Kind.valueOf((String) parts.get(0)),
                    TransactionId.of(parts.get(1)),
                    new ArrayList<>((List<?>) parts.get(2)),
                    writes,
                    participants);
        }
    }

    /**
     * Reads the records of earlier incarnations.
     *
     * @param then called once, unless synced records are missing
     */
    void open(Consumer<List<Entry>> then) {
        WriteAheadLog.open(host.disk(), FILE, (recovery, error) -> opened(recovery, then));
    }

    private void opened(@Nullable Recovery recovery, Consumer<List<Entry>> then) {
        if (recovery == null) {
            host.note("disk-failed");
            host.after("disk-retry", RETRY_NANOS, () -> open(then));
        } else if (recovery.damage() != null) {
            host.role("halted");
            host.note("log-damaged", "record", recovery.damage().firstMissing());
        } else {
            log = recovery.log();
            List<Entry> entries = recovery.records().stream()
                    .map(record -> Entry.of(new ByteReader(record).getValue()))
                    .toList();
            entries.forEach(checkpoint::add);
            records = entries.size();
            then.accept(entries);
        }
    }

    @Override
    public void append(Entry entry) {
        checkpoint.add(entry);
        records++;
        opened().append(bytes(entry));
    }

    private static byte[] bytes(Entry entry) {
        ByteWriter out = new ByteWriter();
        out.putValue(entry.toValue());
        return out.toByteArray();
    }

    /** No other server has these keys. */
    @Override
    public void confirm(Runnable then) {
        then.run();
    }

    @Override
    public void sync(Runnable then) {
        Disk.Done synced = error -> {
            if (error == null) {
                then.run();
            } else {
                host.note("disk-failed");
                host.after("disk-retry", RETRY_NANOS, () -> sync(then));
            }
        };
        if (records < maxRecords) {
            opened().sync(synced);
        } else {
            List<Entry> entries = checkpoint.entries(new TransactionId(0, host.self(), 0));
            records = 0;
            host.note("log-compacted", "entries", entries.size());
            opened().rewrite(entries.stream().map(DbLog::bytes).toList(), synced);
        }
    }

    private WriteAheadLog opened() {
        return present(log, "recovery has finished before anything is written");
    }
}
