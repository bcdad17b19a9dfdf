package dev.orrery.scenarios.compare;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.series.TimeWindows;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The latencies and the throughput of a variant after its warm-up, added up over all seeds. */
final class VariantCurves {
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final int MAX_WINDOWS = 120;

    /** The number of points of a distribution; more would make no visible difference. */
    private static final int POINTS = 500;

    private static final double NANOS_PER_MS = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Histogram latencies = new Histogram(SIGNIFICANT_DIGITS);
    private final long warmUp;
    private final TimeWindows windows;
    private final long[] completed;
    private long runs;

    /** Creates curves without a run, between two virtual times in nanoseconds. */
    VariantCurves(long warmUp, long end) {
        this.warmUp = warmUp;
        windows = TimeWindows.over(end, MAX_WINDOWS);
        completed = new long[windows.count()];
    }

    /** Adds the operations of a run. */
    void add(RequestLedger ledger) {
        for (Request request : ledger.sent()) {
            if (request.succeeded()) {
                completed[windows.of(request.endedAt())]++;
            }
        }
        // A later step of a sequence has the count 0, but it has a latency.
        for (Request request : ledger.timed()) {
            latencies.recordValueWithCount(request.latency(), Math.max(1, request.count()));
        }
        runs++;
    }

    /**
     * The sums over all runs.
     *
     * @param latencies the distinct latencies, each followed by its number
     * @param completed the number of completed operations in each window
     */
    record Sums(long runs, List<Long> latencies, List<Long> completed) {
        static final Codec<Sums> CODEC = Codec.object(keys -> new Sums(
                keys.key("runs", Sums::runs, Codec.NUMBER),
                keys.key("latencies", Sums::latencies, Codec.list(Codec.NUMBER)),
                keys.key("completed", Sums::completed, Codec.list(Codec.NUMBER))));
    }

    Sums sums() {
        List<Long> values = new ArrayList<>();
        latencies
                .recordedValues()
                .forEach(each -> values.addAll(List.of(each.getValueIteratedTo(), each.getCountAtValueIteratedTo())));
        return new Sums(runs, values, Arrays.stream(completed).boxed().toList());
    }

    /** Adds the sums over other runs. */
    void add(Sums sums) {
        runs += sums.runs();
        for (int i = 0; i + 1 < sums.latencies().size(); i += 2) {
            latencies.recordValueWithCount(
                    sums.latencies().get(i), sums.latencies().get(i + 1));
        }
        for (int i = 0; i < completed.length; i++) {
            completed[i] += sums.completed().get(i);
        }
    }

    /** Returns a chart of the lines from {@link #latency}, on an axis that enlarges the tail. */
    static LinePlot latencyPlot(List<Line> lines) {
        return new LinePlot(
                "latency",
                "Latency of all operations by percentile",
                new Axis("percentile", Axis.Scale.PERCENTILE),
                Axis.duration("latency"),
                lines);
    }

    /** Returns the latency in milliseconds by percentile, from the fastest operation to the slowest. */
    Line latency(String name) {
        List<Point> points = new ArrayList<>();
        long count = latencies.getTotalCount();
        for (int i = 0; i <= POINTS && count > 0; i++) {
            double percent = 100 * (1 - StrictMath.pow((double) count, (double) -i / POINTS));
            points.add(new Point(percent, latencies.getValueAtPercentile(i == POINTS ? 100 : percent) / NANOS_PER_MS));
        }
        return new Line(name, Stroke.LINE, points);
    }

    /** Returns the mean number of completed operations per second, over the virtual time in seconds. */
    Line throughput(String name) {
        List<Point> points = new ArrayList<>();
        for (int i = windows.of(warmUp + windows.width() - 1); i < completed.length; i++) {
            double perRun = windows.perSecond(i, completed[i]) / Math.max(1, runs);
            points.add(new Point(windows.start(i) / NANOS_PER_SECOND, perRun));
        }
        return new Line(name, Stroke.STEPS, points);
    }
}
