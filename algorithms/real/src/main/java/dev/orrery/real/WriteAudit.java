package dev.orrery.real;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.Option;
import java.util.BitSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a run that were acknowledged, compared with the writes that the servers have. Each write stores its ID atomically with its
 * value, and the {@link Auditor} reads the IDs back.
 */
final class WriteAudit implements Observer {
    static final Option<Boolean> OPTION = Option.flag(
            "audit-writes",
            false,
            "Whether each write also stores an ID, which an extra node reads back twice a second. This enables the check"
                    + " no-confirmed-write-lost and the gauge writes-lost.");

    /** An older comparison says nothing about the end of the run. */
    private static final long MAX_AGE_NANOS = 4_000_000_000L;

    /**
     * The result of a comparison.
     *
     * @param at the virtual time in nanoseconds at which the read started
     * @param acknowledged the number of writes that had been acknowledged by then
     * @param lost the number of these writes that the servers did not have
     */
    record Finding(long at, int acknowledged, int lost) {}

    /** A write that a client has started. */
    final class Write {
        final int id = started++;

        void acknowledge() {
            acknowledged.set(id);
        }
    }

    private final BitSet acknowledged = new BitSet();
    private int started;
    private @Nullable Simulation simulation;
    private @Nullable Finding latest;

    /** Gives an ID to an operation. Returns null for a read. */
    @Nullable
    Write start(Invocation invocation) {
        return invocation.f().equals("read") ? null : new Write();
    }

    /** Starts a comparison, and returns the receiver of the stored IDs. Writes that are acknowledged in the meantime do not count. */
    Consumer<BitSet> startComparison() {
        BitSet expected = (BitSet) acknowledged.clone();
        long at = now();
        return stored -> {
            int count = expected.cardinality();
            expected.andNot(stored);
            latest = new Finding(at, count, expected.cardinality());
        };
    }

    /** Returns the latest comparison; null if it found no loss, and the servers have not been readable recently. */
    @Nullable
    Finding finding() {
        return latest != null && (latest.lost() > 0 || now() - latest.at() <= MAX_AGE_NANOS) ? latest : null;
    }

    private long now() {
        return simulation == null ? 0 : simulation.now();
    }

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    @Override
    public void runEnded() {
        Finding finding = finding();
        if (simulation != null && finding != null) {
            simulation.metrics().gauge("writes-lost", "").set(finding.lost(), now());
        }
    }
}
