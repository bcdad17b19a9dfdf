package dev.orrery.sim.runtime;

import dev.orrery.sim.node.Clock;
import dev.orrery.sim.time.Durations;
import java.util.function.LongSupplier;

/** The clocks of a node: both drift, at a rate that may change, and the wall clock has an offset that may jump. */
public final class DriftingClock implements Clock {
    private static final long MILLION = 1_000_000;
    /** The drift of a clock at half the true rate. */
    private static final long MIN_PPM = -MILLION / 2;
    /** The drift of a clock at twice the true rate. */
    private static final long MAX_PPM = MILLION;

    private final LongSupplier virtualTime;
    private long offset;
    private long driftPpm;

    /** The time of the latest change of drift, in true time and by this clock, in nanoseconds. */
    private long changedAt;

    private long localAtChange;

    /** The maximum {@link #lead} until the latest jump or change of drift. */
    private long maxLead;

    /** The number of reads of either clock, plus the number of delays that were converted for timers. */
    long uses;

    long wallReads;

    /**
     * Creates the clocks.
     *
     * @param virtualTime true time in nanoseconds
     * @param offsetNanos offset of the wall clock in nanoseconds, positive if it is ahead
     * @param driftPpm drift in parts per million, from -500,000 to 1,000,000, positive if the clocks are fast
     */
    public DriftingClock(LongSupplier virtualTime, long offsetNanos, long driftPpm) {
        if (driftPpm < MIN_PPM || driftPpm > MAX_PPM) {
            throw new IllegalArgumentException("drift must be from -500000 to 1000000 ppm, not " + driftPpm);
        }
        this.virtualTime = virtualTime;
        this.offset = offsetNanos;
        this.driftPpm = driftPpm;
    }

    @Override
    public long monotonic() {
        uses++;
        return local();
    }

    private long local() {
        return localAtChange + localDelay(virtualTime.getAsLong() - changedAt);
    }

    @Override
    public long wall() {
        wallReads++;
        return monotonic() + offset;
    }

    /** Sets the wall clock forward, or back for a negative step. This does not affect the monotonic clock and the timers. */
    public void jump(long stepNanos) {
        maxLead = maxLead();
        offset += stepNanos;
    }

    /** Returns the nanoseconds by which the wall clock is ahead of true time. This does not count as a read. */
    public long lead() {
        return local() + offset - virtualTime.getAsLong();
    }

    /** Returns the maximum {@link #lead} so far, or 0 if the clock was never ahead. */
    public long maxLead() {
        return Math.max(maxLead, lead());
    }

    /**
     * Changes the drift of both clocks by parts per million. The offset accumulated so far stays. Changes add up; the clocks run at
     * half to twice the true rate.
     */
    public void drift(long morePpm) {
        maxLead = maxLead();
        localAtChange = local();
        changedAt = virtualTime.getAsLong();
        driftPpm += morePpm;
    }

    /**
     * Converts a delay by this clock to true time, in nanoseconds.
     *
     * @param localNanos at least 0
     */
    public long trueDelay(long localNanos) {
        uses += localNanos > 0 ? 1 : 0;
        return Durations.plus(localNanos, -share(localNanos, pace(), MILLION + pace()));
    }

    /**
     * Converts a delay in true time to a delay by this clock, in nanoseconds.
     *
     * @param trueNanos at least 0
     */
    public long localDelay(long trueNanos) {
        return Durations.plus(trueNanos, share(trueNanos, pace(), MILLION));
    }

    private long pace() {
        return Math.max(MIN_PPM, Math.min(MAX_PPM, driftPpm));
    }

    /** Returns {@code nanos * part / whole}, without overflow in runs shorter than 290 years. */
    private static long share(long nanos, long part, long whole) {
        if (part == 0) {
            return 0;
        }
        return nanos / whole * part + nanos % whole * part / whole;
    }
}
