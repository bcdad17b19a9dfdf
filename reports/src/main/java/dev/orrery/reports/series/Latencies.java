package dev.orrery.reports.series;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.request.LatencyDistribution;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Latencies of completed operations, measured from the intended start of each. This includes the time that a request waited in its
 * client; leaving that out is what Gil Tene calls coordinated omission.
 *
 * @param points in the order in which the operations were invoked
 */
public record Latencies(List<Point> points) {

    /** The quantile of a window without successful operations. */
    public static final long NONE = -1;

    /**
     * One operation.
     *
     * @param at its intended start, in virtual nanoseconds
     * @param length its latency in nanoseconds
     */
    public record Point(long at, long length, Outcome outcome) {}

    private static final int MAX_WINDOWS = 80;
    /** The average number of successful operations per window that makes a percentile meaningful. */
    private static final int OPERATIONS_PER_WINDOW = 10;

    /** Returns the latencies of all operations that completed. */
    public static Latencies of(History history) {
        List<Point> points = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (operation.completedAt() != Operation.NEVER) {
                points.add(new Point(
                        operation.intendedAt(), operation.completedAt() - operation.intendedAt(), operation.outcome()));
            }
        }
        return new Latencies(List.copyOf(points));
    }

    /**
     * Returns the intended start of the earliest of the last {@code count} successful operations before a time, or 0 if there are
     * no more than that. A result has only the number of operations after the warm-up, so this recovers the end of the warm-up.
     */
    long startOfLast(long count, long until) {
        long[] starts = points.stream()
                .filter(point -> point.outcome() == Outcome.OK && point.at() < until)
                .mapToLong(Point::at)
                .sorted()
                .toArray();
        return count >= starts.length ? 0 : starts[starts.length - (int) count];
    }

    /**
     * Returns windows for quantiles, with about ten successful operations each; a single one if there are too few operations.
     *
     * @param span the length of the run in virtual nanoseconds
     */
    public TimeWindows windows(long span) {
        long answered =
                points.stream().filter(point -> point.outcome() == Outcome.OK).count();
        return TimeWindows.over(span, (int) Math.max(1, Math.min(MAX_WINDOWS, answered / OPERATIONS_PER_WINDOW)));
    }

    /**
     * Returns a quantile of the successful operations in each window; {@link #NONE} for a window without any.
     *
     * @param quantile above 0, at most 1
     */
    public long[] quantile(double quantile, TimeWindows windows) {
        List<LongStream.Builder> lengths =
                Stream.generate(LongStream::builder).limit(windows.count()).toList();
        for (Point point : points) {
            if (point.outcome() == Outcome.OK) {
                lengths.get(windows.of(point.at())).add(point.length());
            }
        }
        return lengths.stream()
                .map(window -> LatencyDistribution.of(window.build()))
                .mapToLong(window -> window.count() == 0 ? NONE : window.quantile(quantile))
                .toArray();
    }
}
