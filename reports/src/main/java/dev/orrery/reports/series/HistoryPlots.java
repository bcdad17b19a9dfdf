package dev.orrery.reports.series;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.Csv;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Dashes;
import dev.orrery.reports.plot.Style.Mark;
import dev.orrery.reports.plot.Style.Pen;
import dev.orrery.reports.plot.Style.Texture;
import dev.orrery.reports.plot.TimeFrame;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** The throughput and latency charts of a client history, which may come from a simulated run or from a real system. */
public final class HistoryPlots {
    private static final Axis LATENCY = Axis.duration("latency");

    /** Up to this many operations, each has a large mark. */
    private static final int FEW = 300;

    private final History history;
    private final Axis time;
    private final long end;
    private final Latencies latencies;
    private final TimeWindows windows;
    private final long warmUp;
    private final List<Spectrum> spectra;

    private HistoryPlots(History history, Axis time, long end, long measured, long until) {
        this.history = history;
        this.time = time;
        this.end = end;
        latencies = Latencies.of(history);
        windows = latencies.windows(end);
        warmUp = latencies.startOfLast(measured, until);
        spectra = Spectrum.of(history, warmUp, until);
    }

    /** Returns the charts of a history, with the faults of a period that starts at 0. */
    public static HistoryPlots of(History history, TimeFrame frame) {
        return new HistoryPlots(history, Axis.time("time", frame), frame.end(), Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Returns the charts of a run. Like the run's result, the percentiles exclude the warm-up and the time after the duration. */
    public static HistoryPlots of(SavedRun run) {
        long measured = run.result().latency().stream()
                .filter(latency -> latency.f().equals(LatencyFigures.ALL))
                .mapToLong(LatencyFigures::count)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return new HistoryPlots(
                run.history(),
                RunTime.axis(run.result()),
                run.result().extent().virtualNanos(),
                measured,
                Objects.requireNonNullElse(run.result().requests().until(), Long.MAX_VALUE));
    }

    /** Returns all charts that have data. */
    public List<Plot> all() {
        return Stream.<Plot>of(throughput(), latency(), quantiles(), percentiles(), distribution(), byZone())
                .filter(Plot::hasData)
                .toList();
    }

    /** Returns the completed operations per second, stacked by outcome. */
    public LinePlot throughput() {
        Throughput throughput = Throughput.of(history, end);
        List<Line> lines = Stream.of(
                        rates("ok", throughput, Throughput.Counts::ok, Area.plain(Hue.BLUE, 0.55)),
                        rates("unknown", throughput, Throughput.Counts::info, new Area(Hue.ORANGE, Texture.HATCHED, 1)),
                        rates(
                                "failed",
                                throughput,
                                Throughput.Counts::fail,
                                new Area(Hue.VERMILION, Texture.CROSSED, 1)))
                .filter(line -> line.points().stream().anyMatch(point -> point.y() > 0))
                .toList();
        return new LinePlot(
                "throughput", "Throughput by outcome", time, Throughput.RATE, lines, List.of(), () -> csv(throughput));
    }

    private static Line rates(String name, Throughput throughput, ToIntFunction<Throughput.Counts> part, Area style) {
        TimeWindows windows = throughput.windows();
        List<Point> points = windows.steps(
                i -> windows.perSecond(i, part.applyAsInt(throughput.counts().get(i))));
        return new Line(name, Stroke.STACKED, points, style);
    }

    private static String csv(Throughput throughput) {
        Csv csv = new Csv("from (s)", "ok per second", "unknown per second", "failed per second");
        TimeWindows windows = throughput.windows();
        for (int i = 0; i < windows.count(); i++) {
            Throughput.Counts counts = throughput.counts().get(i);
            csv.row(
                    windows.start(i) / 1e9,
                    windows.perSecond(i, counts.ok()),
                    windows.perSecond(i, counts.info()),
                    windows.perSecond(i, counts.fail()));
        }
        return csv.toString();
    }

    /** Returns the latency of each operation over time, with the median and the 99th percentile. */
    public LinePlot latency() {
        List<Line> lines = new ArrayList<>();
        lines.add(marks("ok", Outcome.OK, Hue.BLUE, latencies.points().size() > FEW ? Mark.DOT : Mark.CIRCLE));
        lines.add(marks("unknown", Outcome.INFO, Hue.ORANGE, Mark.TRIANGLE));
        lines.add(marks("failed", Outcome.FAIL, Hue.VERMILION, Mark.CROSS));
        if (windows.count() > 1) {
            lines.add(new Line(
                    "p50 of ok", Stroke.STEPS, steps(latencies, 0.5), new Pen(Hue.INK, Dashes.SOLID, Mark.NONE)));
            lines.add(new Line(
                    "p99 of ok", Stroke.STEPS, steps(latencies, 0.99), new Pen(Hue.INK, Dashes.DASHED, Mark.NONE)));
        }
        lines.removeIf(line -> !line.hasPoints());
        return new LinePlot("latency", "Latency of each operation", time, LATENCY, lines, List.of(), this::latencyCsv);
    }

    private Line marks(String name, Outcome outcome, Hue hue, Mark mark) {
        List<Point> points = latencies.points().stream()
                .filter(point -> point.outcome() == outcome)
                .map(point -> new Point(point.at() / 1e9, point.length() / 1e6))
                .toList();
        return new Line(name, Stroke.MARKS, points, new Pen(hue, Dashes.NONE, mark));
    }

    private String latencyCsv() {
        Csv csv = new Csv("intended at (s)", LATENCY.label(), "outcome");
        for (Latencies.Point point : latencies.points()) {
            csv.row(
                    point.at() / 1e9,
                    point.length() / 1e6,
                    point.outcome().name().toLowerCase(Locale.ROOT));
        }
        return csv.toString();
    }

    /** Returns the median, p95, p99 and maximum latency of the successful operations in each time window. */
    public LinePlot quantiles() {
        List<Point> steps = steps(latencies, 1);
        List<Point> slowest = new ArrayList<>();
        for (int i = 0; i < windows.count(); i++) {
            slowest.add(new Point(
                    (steps.get(i).x() + steps.get(i + 1).x()) / 2, steps.get(i).y()));
        }
        List<Line> lines = List.of(
                new Line("median", Stroke.STEPS, steps(latencies, 0.5)),
                new Line("p95", Stroke.STEPS, steps(latencies, 0.95)),
                new Line("p99", Stroke.STEPS, steps(latencies, 0.99)),
                new Line("max", Stroke.MARKS, slowest));
        String title = "Latency of successful operations, in windows of " + Format.duration(windows.width());
        return new LinePlot("quantiles", title, time, LATENCY, lines);
    }

    /** Returns the median latency of the clients in each zone. It has no data unless there are several zones. */
    public LinePlot byZone() {
        List<Line> lines = new ArrayList<>();
        for (String zone : history.zones().size() < 2 ? List.<String>of() : history.zones()) {
            History ofZone = history.only(operation -> zone.equals(history.zoneOf(operation.client())));
            lines.add(new Line(zone, Stroke.STEPS, steps(Latencies.of(ofZone), 0.5)));
        }
        return new LinePlot("zones", "p50 latency of successful operations by client zone", time, LATENCY, lines);
    }

    private List<Point> steps(Latencies of, double quantile) {
        long[] lengths = of.quantile(quantile, windows);
        return windows.steps(i -> lengths[i] == Latencies.NONE ? Double.NaN : lengths[i] / 1e6);
    }

    /** Returns the latency of each kind of successful operation by percentile, with the tail enlarged. */
    public LinePlot percentiles() {
        return new LinePlot(
                "percentiles",
                "Latency of successful operations by percentile" + warmUpRemark(),
                new Axis("percentile", Axis.Scale.PERCENTILE),
                LATENCY,
                bySpectrum(spectrum ->
                        spectrum.points().stream().map(point -> new Point(point.percentile(), point.length() / 1e6))),
                List.of(),
                this::percentilesCsv);
    }

    private String percentilesCsv() {
        Csv csv = new Csv("operation", "percentile", LATENCY.label());
        for (Spectrum spectrum : spectra) {
            spectrum.points().forEach(point -> csv.row(spectrum.f(), point.percentile(), point.length() / 1e6));
        }
        return csv.toString();
    }

    /** Returns the cumulative distribution of the latency of each kind of successful operation. */
    public LinePlot distribution() {
        return new LinePlot(
                "distribution",
                "Latency distribution of successful operations" + warmUpRemark(),
                LATENCY,
                Axis.percent("operations (%)"),
                bySpectrum(spectrum -> Stream.concat(
                        spectrum.points().stream().map(point -> new Point(point.length() / 1e6, point.percentile())),
                        Stream.of(new Point(spectrum.longest() / 1e6, 100)))));
    }

    private List<Line> bySpectrum(Function<Spectrum, Stream<Point>> points) {
        // A single operation is a single point, which needs a mark to be visible.
        return spectra.stream()
                .map(spectrum -> new Line(
                        spectrum.f(),
                        spectrum.count() == 1 ? Stroke.MEASURED : Stroke.LINE,
                        points.apply(spectrum).toList()))
                .toList();
    }

    private String warmUpRemark() {
        return warmUp > 0 ? ", excluding the warm-up" : "";
    }
}
