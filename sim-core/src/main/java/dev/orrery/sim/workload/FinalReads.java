package dev.orrery.sim.workload;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/**
 * The end of a load whose effects must be seen everywhere in the end: the load stops, and after a quiet time each client reads what there is. The
 * history marks these reads as final.
 *
 * @param loadUntil the virtual time in nanoseconds from which on the load invokes no operation
 * @param at the virtual time of the reads in nanoseconds
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record FinalReads(long loadUntil, long at) {
    /** The time between a read and the next one, in nanoseconds. */
    static final long PAUSE_NANOS = 100_000_000;

    private static final long USUAL_QUIET_NANOS = 10_000_000_000L;

    /**
     * Returns the final reads of a run. Half of the quiet time is left for their answers.
     *
     * @param quietNanos the time without load before the reads in nanoseconds; for 0, or if that leaves no time for the load, a third of the run but
     *     at most 10 seconds
     */
    public static FinalReads of(long durationNanos, long quietNanos) {
        long quiet = quietNanos > 0 && quietNanos < durationNanos / 3 * 2
                ? quietNanos
                : Math.min(USUAL_QUIET_NANOS, durationNanos / 3);
        long at = durationNanos - quiet / 2;
        return new FinalReads(at - quiet, at);
    }
}
