package dev.orrery.sim.check;

import dev.orrery.sim.time.Durations;

/**
 * A state of a system that was recorded during a run. Times are in virtual nanoseconds.
 *
 * @param until the end of the state; {@code from} for an event, and {@link Long#MAX_VALUE} if it lasted until the end of the run
 * @param what a clause without these times, such as {@code only 1 of 3 voters ran}
 */
public record Fact(long from, long until, String what) {

    /** Returns the clause with its times. */
    public String text() {
        String start = Durations.brief(from);
        String end = until == Long.MAX_VALUE ? "" : Durations.brief(until);
        return (end.equals(start) ? "at " + start : "from " + start + (end.isEmpty() ? " on" : " to " + end)) + ", "
                + what;
    }
}
