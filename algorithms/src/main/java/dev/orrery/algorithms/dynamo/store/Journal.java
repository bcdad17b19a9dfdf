package dev.orrery.algorithms.dynamo.store;

import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.sim.disk.Damage;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log of a {@link Storage}, which restores it after a crash. Failed operations are retried every 50 ms, and durability is not
 * confirmed in the meantime. A log that has grown to several times its necessary size is compacted.
 */
public final class Journal {
    private static final String FILE = "journal";
    private static final long RETRY_NANOS = 50_000_000;
    private static final int GROWTH = 4;

    private final Host host;
    private final Storage storage;
    private final long compactAfter;
    private @Nullable WriteAheadLog log;
    private long sizeWhenNew;

    /** The receiver of the result of {@link #open}. */
    public interface Opened {
        /** Called when the storage is restored. */
        void ready(boolean empty);

        /** Called when synced records are missing. */
        void damaged(Damage damage);
    }

    /**
     * Creates the journal of an empty storage.
     *
     * @param compactAfter the size in bytes up to which it is never compacted
     */
    public Journal(Host host, Storage storage, long compactAfter) {
        this.host = host;
        this.storage = storage;
        this.compactAfter = compactAfter;
    }

    /** Restores the storage from the disk. */
    public void open(Opened opened) {
        WriteAheadLog.open(host.disk(), FILE, (recovery, error) -> {
            if (recovery == null) {
                host.note("disk-failed");
                host.after("open-journal", RETRY_NANOS, () -> open(opened));
            } else {
                read(recovery, opened);
            }
        });
    }

    private void read(Recovery recovery, Opened opened) {
        Damage damage = recovery.damage();
        if (damage != null) {
            opened.damaged(damage);
            return;
        }
        log = recovery.log();
        List<byte[]> records = recovery.records();
        records.forEach(record -> storage.apply(RecordFormat.decode(record)));
        // Not the size of the file: a server that restarts often would never see that grow fourfold.
        sizeWhenNew = shortest().stream().mapToLong(record -> record.length).sum();
        opened.ready(records.isEmpty());
    }

    /** Applies a record to the storage, and writes it; see {@link #whenDurable}. */
    public void add(JournalRecord record) {
        storage.apply(record);
        open().append(RecordFormat.encode(record));
    }

    /** Runs an action as soon as all records so far are durable. */
    public void whenDurable(Runnable then) {
        WriteAheadLog open = open();
        if (!storage.hasFormer() && open.size() > Math.max(compactAfter, GROWTH * sizeWhenNew)) {
            host.sometimes("a server compacts its journal");
            open.rewrite(shortest(), error -> synced(error, then));
            sizeWhenNew = open.size();
        } else {
            open.sync(error -> synced(error, then));
        }
    }

    private List<byte[]> shortest() {
        return storage.records().stream().map(RecordFormat::encode).toList();
    }

    private void synced(@Nullable DiskError error, Runnable then) {
        if (error == null) {
            then.run();
        } else {
            host.note("disk-failed");
            host.after("sync-journal", RETRY_NANOS, () -> open().sync(again -> synced(again, then)));
        }
    }

    private WriteAheadLog open() {
        return present(log, "recovery has finished before anything is written");
    }
}
