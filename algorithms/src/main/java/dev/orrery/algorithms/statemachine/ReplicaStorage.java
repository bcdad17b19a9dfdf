package dev.orrery.algorithms.statemachine;

import static dev.orrery.algorithms.Assertions.holds;
import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.algorithms.statemachine.snapshot.SnapshotStore;
import dev.orrery.sim.disk.Damage;
import dev.orrery.sim.disk.Disk;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stable storage of a replica: a write-ahead log and the latest snapshot, which is durable before the log that it replaces is
 * discarded. A subclass holds the state in memory, and converts it to and from records.
 *
 * <p>Changes take effect in memory at once, and are counted here. After a {@link #demand} for durability, {@link #flush} writes all
 * new changes as one record and syncs it, so that they survive together or not at all. Changes made during a sync share the next one
 * (group commit). If a crash loses a record, it loses all later ones too, so the recovered state is that of one moment, not earlier
 * than the last successful sync.
 *
 * <p>Failed operations are retried every 50 ms. If synced data is missing, the replica halts for good.
 *
 * @param <S> the type of snapshots
 */
public abstract class ReplicaStorage<S> {
    /** The delay before a retry: longer than a disk operation, shorter than an election timeout. */
    private static final long RETRY_NANOS = 50_000_000;

    private final Host host;
    private final String file;
    private final SnapshotStore<S> snapshots;
    private final Listener listener;
    private final Timer retry;
    private final Disk.Done onSynced = this::synced;
    private @Nullable WriteAheadLog log;
    /** Whether the log has never had a record. */
    private boolean blank;
    /** Whether the file contains discarded entries and has to be rewritten. */
    private boolean rewriting;

    /** The number of changes made; the next fields count those demanded to be durable, written, and durable. */
    private long changes;

    private long demanded;
    private long written;
    private long durable;

    private boolean syncing;
    private long syncingChanges;
    private boolean failing;

    /** A listener for recovery and syncs, called in events of their own. */
    public interface Listener {
        /** Called when the state is recovered and can be used. */
        void recovered();

        /** Called when more changes are durable. */
        void persisted();

        /** Called when a write or sync failed. It is retried until {@link #persisted} is called. */
        void unwritable();
    }

    /**
     * Creates a storage, which can be used after {@link #open} has finished.
     *
     * @param file the name of the log
     */
    @SuppressWarnings("this-escape") // The timer is not set before open is called.
    protected ReplicaStorage(Host host, String file, SnapshotStore<S> snapshots, Listener listener) {
        this.host = host;
        this.file = file;
        this.snapshots = snapshots;
        this.listener = listener;
        retry = host.timer("disk-retry", this::tryAgain);
    }

    /**
     * Restores the records of earlier incarnations, on top of the {@link #snapshot}.
     *
     * @return false if entries are missing between the snapshot and the records
     */
    protected abstract boolean recover(List<byte[]> records);

    /** Records all changes since the last call of this method or of {@link #wholeRecord}. */
    protected abstract void recordChanges(WriteAheadLog log);

    /** Returns a record of the whole state after the snapshot, which replaces all earlier records. */
    protected abstract byte[] wholeRecord();

    /** Called when the last record is durable. */
    protected void recordSynced() {}

    /** Reads the state of earlier incarnations, the snapshot first. */
    public void open() {
        snapshots.load(new SnapshotStore.Loaded() {
            @Override
            public void loaded() {
                WriteAheadLog.open(host.disk(), file, ReplicaStorage.this::opened);
            }

            @Override
            public void unreadable(DiskError error) {
                retryLater();
            }

            @Override
            public void damaged() {
                snapshotDamaged();
            }
        });
    }

    private void opened(@Nullable Recovery recovery, @Nullable DiskError error) {
        if (recovery == null) {
            retryLater();
            return;
        }
        Damage damage = recovery.damage();
        if (damage != null) {
            logDamaged(damage);
            return;
        }
        blank = recovery.records().isEmpty();
        if (recover(recovery.records())) {
            log = recovery.log();
            listener.recovered();
        } else {
            snapshotDamaged();
        }
    }

    /** The latest durable snapshot, or null if there is none. */
    public @Nullable S snapshot() {
        return snapshots.latest();
    }

    /** Whether a snapshot is being written. */
    public boolean isSaving() {
        return snapshots.isSaving();
    }

    /** Writes a snapshot, which becomes the latest one when it is durable. Not while {@link #isSaving another one is written}. */
    public void save(S snapshot, Disk.Done done) {
        snapshots.save(snapshot, done);
    }

    /** Whether the log has never had a record, in this incarnation or an earlier one. */
    public boolean isBlank() {
        return blank;
    }

    /** Counts a change. */
    protected void changed() {
        changes++;
    }

    /** Marks entries as discarded, so that the next {@link #flush} rewrites the file without them. */
    protected void discarded() {
        rewriting = true;
    }

    /** The number of changes so far. */
    public long changes() {
        return changes;
    }

    /** Whether all changes up to this number are durable. */
    public boolean isDurable(long change) {
        return change <= durable;
    }

    /** Whether a sync is in progress. */
    public boolean isSyncing() {
        return syncing;
    }

    /** Whether the last sync failed. */
    public boolean isFailing() {
        return failing;
    }

    /** Requests that the next {@link #flush} makes all changes so far durable. */
    public void demand() {
        demanded = changes;
    }

    /** Writes and syncs the requested changes, unless a sync is in progress or the disk is failing. Called after each event. */
    public void flush() {
        if ((demanded > durable || rewriting) && !syncing && !failing) {
            write();
        }
    }

    private void tryAgain() {
        if (log == null) {
            open();
        } else if (failing && !syncing) {
            write();
        }
    }

    private void write() {
        WriteAheadLog open = present(log, "recovery has finished before anything is written");
        holds(!syncing, "one sync follows another");
        boolean isNew = written < changes;
        syncing = true;
        syncingChanges = changes;
        written = changes;
        blank = false;
        if (rewriting) {
            rewriting = false;
            open.rewrite(List.of(wholeRecord()), onSynced);
            return;
        }
        if (isNew) {
            recordChanges(open);
        }
        open.sync(onSynced);
    }

    private void synced(@Nullable DiskError error) {
        syncing = false;
        failing = error != null;
        if (error == null) {
            holds(syncingChanges >= durable, "a durable change stays durable");
            durable = syncingChanges;
            recordSynced();
            listener.persisted();
        } else {
            listener.unwritable();
            retryLater();
        }
    }

    /** Reports a failed read, write or sync, and schedules a retry. */
    private void retryLater() {
        host.note("disk-failed");
        retry.set(RETRY_NANOS);
    }

    /** Halts because synced records are missing, so that the replica's promises are unknown. */
    private void logDamaged(Damage damage) {
        host.role("halted");
        host.note("log-damaged", "record", damage.firstMissing());
    }

    /** Halts because the snapshot is damaged, and the log that it replaced no longer exists. */
    private void snapshotDamaged() {
        host.role("halted");
        host.note("snapshot-damaged");
    }
}
