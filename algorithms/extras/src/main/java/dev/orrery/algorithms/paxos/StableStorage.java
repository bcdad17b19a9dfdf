package dev.orrery.algorithms.paxos;

import static dev.orrery.algorithms.Assertions.present;

import dev.orrery.sim.disk.Damage;
import dev.orrery.sim.disk.DiskError;
import dev.orrery.sim.disk.Recovery;
import dev.orrery.sim.disk.WriteAheadLog;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Timer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stable storage of a state in a write-ahead log, of which the last record counts. If the disk fails, callbacks wait and the sync is
 * retried every 50 ms.
 */
final class StableStorage {
    private static final long RETRY_NANOS = 50_000_000;

    private final Host host;
    private final String file;
    private final Listener listener;
    private final Timer retry;
    private @Nullable WriteAheadLog log;
    /** The callbacks that wait for a failed disk, in order. */
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    private boolean retrying;

    /** A listener for the result of recovery; one of its methods is called once. */
    interface Listener {
        /**
         * Called when earlier records were read.
         *
         * @param last the last record, or null if there is none
         */
        void recovered(byte @Nullable [] last);

        /** Called when records are missing, so that earlier promises are unknown. */
        void damaged();
    }

    StableStorage(Host host, String file, Listener listener) {
        this.host = host;
        this.file = file;
        this.listener = listener;
        retry = host.timer(file + "-retry", this::open);
    }

    void open() {
        WriteAheadLog.open(host.disk(), file, this::opened);
    }

    private void opened(@Nullable Recovery recovery, @Nullable DiskError error) {
        if (recovery == null) {
            host.note("disk-failed");
            retry.set(RETRY_NANOS);
            return;
        }
        Damage damage = recovery.damage();
        if (damage != null) {
            host.note("log-damaged", "record", damage.firstMissing());
            listener.damaged();
            return;
        }
        log = recovery.log();
        List<byte[]> records = recovery.records();
        listener.recovered(records.isEmpty() ? null : records.get(records.size() - 1));
    }

    /**
     * Records a state.
     *
     * @param then called when it is durable; never if that cannot be achieved
     */
    void record(byte[] state, Runnable then) {
        WriteAheadLog open = present(log, "recovery has finished before anything is written");
        open.append(state);
        sync(open, then);
    }

    private void sync(WriteAheadLog open, Runnable then) {
        open.sync(error -> {
            if (error == null && waiting.isEmpty()) {
                then.run();
            } else {
                waiting.add(then);
                failed(open, error);
            }
        });
    }

    /** Schedules a retry. Later records wait for it too, so that states are announced in order. */
    private void failed(WriteAheadLog open, @Nullable DiskError error) {
        if (error != null) {
            host.note("disk-failed");
        }
        if (!retrying) {
            retrying = true;
            host.after(file + "-retry", RETRY_NANOS, () -> syncAgain(open));
        }
    }

    private void syncAgain(WriteAheadLog open) {
        int covered = waiting.size();
        open.sync(error -> {
            retrying = false;
            if (error == null) {
                for (int i = 0; i < covered; i++) {
                    waiting.remove().run();
                }
            }
            if (!waiting.isEmpty()) {
                failed(open, error);
            }
        });
    }
}
