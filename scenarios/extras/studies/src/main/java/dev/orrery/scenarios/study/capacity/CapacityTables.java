package dev.orrery.scenarios.study.capacity;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.reports.text.Format;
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
        return Format.count(rate) + "/s";
    }

    static Table loads(NavigableMap<Long, LoadPoint> points) {
        return new TableBuilder<>(points.values())
                .column("requests/s", point -> Format.count(point.rate()))
                .column("responses/s", point -> Format.count(point.answered()))
                .column("median", point -> latency(point.median()))
                .column("p99", point -> latency(point.p99()))
                .column("busiest CPU", point -> busiest(point))
                .build("loads", "Latency by load");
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
                                        new LinePlot.Point(points.lastKey(), limit / MILLI)))));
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
