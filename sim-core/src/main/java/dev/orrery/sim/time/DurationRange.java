package dev.orrery.sim.time;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A range from which a duration is chosen at random, such as {@code 150ms..300ms}.
 *
 * @param min the shortest duration in nanoseconds, at least 0
 * @param max the longest duration in nanoseconds, at least {@code min}
 */
@API(status = STABLE, since = "0.1.0")
public record DurationRange(long min, long max) {
    private static final String DOTS = "..";

    /** Checks the order of the durations. */
    public DurationRange {
        if (min < 0 || min > max) {
            throw new IllegalArgumentException("'" + Durations.format(min) + DOTS + Durations.format(max)
                    + "' is not a range: the shorter duration must come first");
        }
    }

    /** Returns the range that contains only this duration, in nanoseconds. */
    public static DurationRange exactly(long nanos) {
        return new DurationRange(nanos, nanos);
    }

    /**
     * Parses a range. A single duration gives a range that contains only that duration.
     *
     * @throws IllegalArgumentException if an end is not a duration, or the second is shorter than the first; the message says
     *     which
     */
    public static DurationRange parse(String text) {
        int dots = text.indexOf(DOTS);
        if (dots < 0) {
            return exactly(Durations.parse(text));
        }
        long min = Durations.parse(text.substring(0, dots).strip());
        long max = Durations.parse(text.substring(dots + DOTS.length()).strip());
        if (min > max) {
            throw new IllegalArgumentException("'" + text + "' is not a range: put the shorter duration first");
        }
        return new DurationRange(min, max);
    }

    /** Formats the range for {@link #parse}. */
    @Override
    public String toString() {
        return min == max ? Durations.format(min) : Durations.format(min) + DOTS + Durations.format(max);
    }
}
