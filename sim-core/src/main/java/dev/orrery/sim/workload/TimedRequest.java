package dev.orrery.sim.workload;

import dev.orrery.sim.time.Durations;

/**
 * A request that arrives at a fixed time, such as a line of an access log.
 *
 * @param at the virtual time of its arrival in nanoseconds
 * @param workNanos its service time, or {@link #NO_WORK} to let the server's CPU model decide
 * @param key the string that is hashed and cached; empty if it has none
 */
public record TimedRequest(long at, long workNanos, String key) {
    /** The work of a request whose service time is unknown. */
    public static final long NO_WORK = -1;

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static TimedRequest parse(String text) {
        String[] parts = text.split(" ", 3);
        return new TimedRequest(
                Durations.parse(parts[0]),
                parts.length < 2 || parts[1].equals("-") ? NO_WORK : Durations.parse(parts[1]),
                parts.length < 3 ? "" : parts[2]);
    }

    /** Returns the time, the work and the key, such as {@code 7ms 94ms /cart} or {@code 7ms - /cart}. */
    @Override
    public String toString() {
        return Durations.format(at) + " " + (workNanos == NO_WORK ? "-" : Durations.format(workNanos))
                + (key.isEmpty() ? "" : " " + key);
    }
}
