package dev.orrery.scenarios;

/**
 * The initial clock errors of servers and clients. Each node's skew and drift are chosen uniformly at random within these bounds.
 *
 * @param skew the maximum offset of the wall clock, ahead or behind, in nanoseconds, at least 0
 * @param driftPpm the maximum drift in parts per million (microseconds per second), from 0 to 500,000
 */
public record ClockSpec(long skew, long driftPpm) {
    /** Clocks without errors. */
    public static final ClockSpec TRUE = new ClockSpec(0, 0);
}
