package dev.orrery.scenarios.study.capacity;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Table;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.function.ToLongFunction;

/** The measured loads of a cluster as a table and a chart. */
final class CapacityTables {
    private static final double MILLI = 1e6;

    private CapacityTables() {}

    /** Returns a rate, such as {@code 16,000/s}. */
    static String rate(long rate) {
        return count(rate) + "/s";
    }

    private static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    static Table loads(NavigableMap<Long, LoadPoint> points) {
        return new Table(
                "loads",
                "Latency by load",
                List.of("requests/s", "responses/s", "median", "p99", "busiest CPU"),
                points.values().stream()
                        .map(point -> List.of(
                                count(point.rate()),
                                count(point.answered()),
                                latency(point.median()),
                                latency(point.p99()),
                                busiest(point)))
                        .toList());
    }

    private static String busiest(LoadPoint point) {
        return point.busiest().isEmpty() ? "-" : point.busiest() + " " + point.busyPercent() + "%";
    }

    static String latency(long nanos) {
        return nanos == LoadPoint.NEVER ? "-" : Durations.brief(nanos);
    }

    static LinePlot plot(String answer, NavigableMap<Long, LoadPoint> points, long limit) {
        return new LinePlot(
                "latency-by-load",
                answer.substring(0, 1).toUpperCase(Locale.ROOT) + answer.substring(1),
                Axis.linear("requests per second"),
                Axis.logarithmic("latency (ms)"),
                List.of(
                        line("median", points, LoadPoint::median),
                        line("99th percentile", points, LoadPoint::p99),
                        new LinePlot.Line(
                                "limit",
                                LinePlot.Stroke.EXPECTED,
                                List.of(
                                        new LinePlot.Point(0, limit / MILLI),
                                        new LinePlot.Point(points.lastKey(), limit / MILLI)))),
                List.of());
    }

    private static LinePlot.Line line(
            String name, NavigableMap<Long, LoadPoint> points, ToLongFunction<LoadPoint> latency) {
        return new LinePlot.Line(
                name,
                LinePlot.Stroke.MEASURED,
                points.values().stream()
                        .filter(point -> latency.applyAsLong(point) != LoadPoint.NEVER)
                        .map(point -> new LinePlot.Point(point.rate(), latency.applyAsLong(point) / MILLI))
                        .toList());
    }
}
