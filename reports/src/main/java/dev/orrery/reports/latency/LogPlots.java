package dev.orrery.reports.latency;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Csv;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Style;
import dev.orrery.reports.series.TimeWindows;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.LatencyFigures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The charts of a log's report. Their size does not depend on the number of requests. */
record LogPlots(LogAnalysis log) {
    private static final Axis LATENCY = Axis.duration("latency");
    private static final int MAX_SERVERS = 16;

    List<Plot> all() {
        List<Plot> plots = new ArrayList<>(
                List.of(quantiles(), throughput(), concurrency(), percentiles(List.of(percentiles("all requests")))));
        if (log.servers.size() > 1) {
            plots.add(servers());
        }
        plots.addAll(List.of(sample(), distribution()));
        return plots.stream().filter(Plot::hasData).toList();
    }

    private Plot quantiles() {
        return overTime(
                "quantiles",
                "Latency by start time",
                LATENCY,
                List.of(
                        latency("p50", LatencyFigures::p50),
                        latency("p90", LatencyFigures::p90),
                        latency("p99", LatencyFigures::p99)));
    }

    private Line latency(String name, ToLongFunction<LatencyFigures> statistic) {
        return new Line(
                name,
                Stroke.STEPS,
                log.timeline.windows.steps(i -> log.charted(i).millis(statistic)));
    }

    private Plot throughput() {
        Stream<Line> lines = Stream.of(
                rate("started and succeeded", Stroke.STACKED, WindowRates::ok, Style.Area.plain(Hue.BLUE, 0.55)),
                rate(
                        "started and did not succeed",
                        Stroke.STACKED,
                        WindowRates::errors,
                        Style.Area.plain(Hue.VERMILION, 1)),
                rate(
                        "ended",
                        Stroke.STEPS,
                        WindowRates::ended,
                        new Style.Pen(Hue.INK, Style.Dashes.SOLID, Style.Mark.NONE)));
        return overTime(
                "throughput",
                "Request rate and errors",
                Axis.linear("requests per second"),
                lines.filter(line -> line.points().stream().anyMatch(point -> point.y() > 0))
                        .toList());
    }

    private Line rate(String name, Stroke stroke, ToDoubleFunction<WindowRates> rate, Style style) {
        TimeWindows windows = log.timeline.windows;
        return new Line(name, stroke, windows.steps(i -> rate.applyAsDouble(log.rates.get(i))), style);
    }

    private Plot concurrency() {
        return overTime(
                "concurrency",
                "Concurrency",
                Axis.linear("requests in progress"),
                List.of(new Line(
                        "mean",
                        Stroke.STEPS,
                        log.timeline.windows.steps(i -> log.rates.get(i).concurrency()))));
    }

    private Plot overTime(String name, String title, Axis y, List<Line> lines) {
        return new LinePlot(
                name,
                title + ", in windows of " + Format.duration(log.timeline.windows.width()),
                log.timeline.axis(),
                y,
                lines,
                List.of(),
                () -> csv(y, lines));
    }

    private String csv(Axis y, List<Line> lines) {
        Csv csv = new Csv("line", "from (s)", "time", y.label());
        for (int i = 0; i < log.windows.size(); i++) {
            String time = Objects.requireNonNullElse(log.timeline.iso(log.timeline.windows.start(i)), "");
            for (Line line : lines) {
                csv.row(
                        line.name(),
                        line.points().get(i).x(),
                        time,
                        line.points().get(i).y());
            }
        }
        return csv.toString();
    }

    Line percentiles(String name) {
        return Line.of(
                name,
                log.percentiles.size() == 1 ? Stroke.MEASURED : Stroke.LINE,
                log.percentiles,
                point -> point.percentile(),
                point -> point.length() / 1e6);
    }

    static Plot percentiles(List<Line> lines) {
        return new LinePlot(
                "percentiles", "Latency by percentile", new Axis("percentile", Axis.Scale.PERCENTILE), LATENCY, lines);
    }

    private Plot sample() {
        List<Line> lines = Stream.of(
                        marks("ok", true, new Style.Pen(Hue.BLUE, Style.Dashes.NONE, Style.Mark.DOT)),
                        marks("not ok", false, new Style.Pen(Hue.VERMILION, Style.Dashes.NONE, Style.Mark.CROSS)))
                .filter(Line::hasPoints)
                .toList();
        String title = log.stride == 1 ? "each request" : "one in " + Format.count(log.stride, "request");
        return new LinePlot("latency", "Latency of " + title, log.timeline.axis(), LATENCY, lines);
    }

    private Line marks(String name, boolean isOk, Style style) {
        List<Point> points = log.sample.stream()
                .filter(request -> request.isOk() == isOk)
                .map(request -> new Point(request.start() / 1e9, request.duration() / 1e6))
                .toList();
        return new Line(name, Stroke.MARKS, points, style);
    }

    private Plot distribution() {
        Line spectrum = percentiles("all requests");
        List<Point> points = spectrum.points().stream()
                .map(point -> new Point(point.y(), point.x()))
                .toList();
        return new LinePlot(
                "distribution",
                "Latency distribution",
                LATENCY,
                Axis.percent("requests (%)"),
                List.of(new Line(spectrum.name(), spectrum.stroke(), points)));
    }

    private Plot servers() {
        List<RequestGroup> shown = log.servers.stream()
                .limit(MAX_SERVERS)
                .map(LogAnalysis.ServerLoad::group)
                .sorted(Comparator.comparing(RequestGroup::name))
                .toList();
        return new BarPlot(
                "servers",
                "Latency by server"
                        + (log.servers.size() > MAX_SERVERS ? " (the " + MAX_SERVERS + " with the most requests)" : ""),
                Axis.linear("latency (ms)"),
                shown.stream().map(RequestGroup::shown).toList(),
                List.of(
                        BarPlot.Group.of("p50", shown, server -> server.millis(LatencyFigures::p50)),
                        BarPlot.Group.of("p99", shown, server -> server.millis(LatencyFigures::p99))));
    }
}
