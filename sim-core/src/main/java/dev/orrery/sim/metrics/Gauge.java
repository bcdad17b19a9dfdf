package dev.orrery.sim.metrics;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Arrays;
import java.util.function.LongSupplier;
import org.apiguardian.api.API;

/**
 * A metric whose value changes over virtual time. A gauge also tracks its maximum and its time-weighted mean.
 *
 * <p>The time series holds at most {@value #CAPACITY} points. When it is full, every second point is dropped and the sampling rate is
 * halved. The maximum and the mean remain exact.
 */
@API(status = STABLE, since = "0.1.0")
public final class Gauge {
    /** The maximum number of points in a series. */
    public static final int CAPACITY = 1024;

    private long[] times = {};
    private long[] values = {};
    private int points;
    private int stride = 1;
    private int skipped;

    private long value;
    private long since;
    private long highest;
    private double area;
    private final LongSupplier clock;

    /** Creates a gauge outside a simulation. */
    public Gauge() {
        this(() -> 0);
    }

    Gauge(LongSupplier clock) {
        this.clock = clock;
    }

    /** Sets a new value at the true virtual time, which a node with a drifting clock does not know. */
    @API(status = API.Status.EXPERIMENTAL, since = "0.6.0")
    public void set(long value) {
        set(value, Math.max(since, clock.getAsLong()));
    }

    /**
     * Sets a new value.
     *
     * @param at the virtual time in nanoseconds; must not be before the last change
     */
    public void set(long value, long at) {
        area += (double) this.value * (at - since);
        this.value = value;
        since = at;
        highest = Math.max(highest, value);
        if (++skipped >= stride) {
            skipped = 0;
            keep(at);
        }
    }

    private void keep(long at) {
        if (points == CAPACITY) {
            for (int i = 0; i < CAPACITY / 2; i++) {
                times[i] = times[2 * i];
                values[i] = values[2 * i];
            }
            points = CAPACITY / 2;
            stride *= 2;
        } else if (points == times.length) {
            int length = Math.min(CAPACITY, Math.max(8, 2 * points));
            times = Arrays.copyOf(times, length);
            values = Arrays.copyOf(values, length);
        }
        times[points] = at;
        values[points++] = value;
    }

    /** Takes the state of another gauge. */
    void copyFrom(Gauge other) {
        times = other.times.clone();
        values = other.values.clone();
        points = other.points;
        value = other.value;
        since = other.since;
        highest = other.highest;
        area = other.area;
    }

    /** Returns the current value. */
    public long value() {
        return value;
    }

    /** Returns the maximum value so far, which is at least 0. */
    public long highest() {
        return highest;
    }

    /**
     * Returns the time-weighted mean from virtual time 0 to {@code at}. It affects no event of a run.
     *
     * @param at the virtual time in nanoseconds; must not be before the last change
     */
    public double mean(long at) {
        long end = Math.max(at, since);
        return end == 0 ? value : (area + (double) value * (end - since)) / end;
    }

    /** Returns the number of points in the series. */
    public int points() {
        return points;
    }

    /** Returns the virtual time of a point, in nanoseconds. */
    public long timeOf(int point) {
        return times[point];
    }

    /** Returns the value that applies from the given point onwards. */
    public long valueOf(int point) {
        return values[point];
    }
}
