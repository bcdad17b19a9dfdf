package dev.orrery.sim.workload;

/**
 * The final phase of a workload whose effects must eventually be visible everywhere. The load stops, and after a quiet period each client
 * reads the data. The history marks these reads as final.
 *
 * @param loadUntil the virtual time in nanoseconds at which the load stops invoking operations
 * @param at the virtual time of the reads in nanoseconds
 */
public record FinalReads(long loadUntil, long at) {
    /** The time between a read and the next one, in nanoseconds. */
    static final long PAUSE_NANOS = 100_000_000;

    private static final long USUAL_QUIET_NANOS = 10_000_000_000L;

    /**
     * Returns the final reads of a run. Half of the quiet period is left for their responses.
     *
     * @param quietNanos the time without load before the reads in nanoseconds; if it is 0 or leaves no time for the load, a third of the
     *     run is used, up to 10 seconds
     */
    public static FinalReads of(long durationNanos, long quietNanos) {
        long quiet = quietNanos > 0 && quietNanos < durationNanos / 3 * 2
                ? quietNanos
                : Math.min(USUAL_QUIET_NANOS, durationNanos / 3);
        long at = durationNanos - quiet / 2;
        return new FinalReads(at - quiet, at);
    }
}
