package dev.orrery.reports.series;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Style.Area;
import dev.orrery.reports.plot.Style.Texture;
import dev.orrery.scenarios.output.Insight;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.AttemptFigures;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.MessageCounts;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The list of a run's charts. Each of them becomes a set of chart files and a JFreeChart object. */
public final class RunPlots {
    private RunPlots() {}

    /** Returns all charts for which the run has data. */
    public static List<Plot> of(SavedRun run) {
        List<Plot> plots = new ArrayList<>();
        plots.add(TimelinePlot.of(run.result()));
        requests(run.result()).ifPresent(plots::add);
        plots.addAll(HistoryPlots.of(run).all());
        plots.add(messages(run.result()));
        attempts(run.result()).ifPresent(plots::add);
        BreakdownPlots.waits(run.result()).ifPresent(plots::add);
        BreakdownPlots.of(run.result()).ifPresent(plots::add);
        BalancePlots.of(run.result()).ifPresent(plots::add);
        plots.addAll(ofSystem(run.result()));
        Insight insight = run.insight();
        Optional.ofNullable(insight.shrunk()).map(InsightPlots::shrunk).ifPresent(plots::add);
        Optional.ofNullable(insight.likelihood()).map(InsightPlots::likelihood).ifPresent(plots::add);
        return plots.stream().filter(Plot::hasData).toList();
    }

    private static Plot messages(RunResult result) {
        List<MessageCounts> types = result.messages().stream()
                .sorted(Comparator.comparingLong(MessageCounts::sent).reversed())
                .toList();
        return new BarPlot(
                "messages",
                "Messages by type",
                Axis.linear("messages"),
                types.stream().map(MessageCounts::type).toList(),
                List.of(
                        BarPlot.Group.of("delivered", types, MessageCounts::delivered),
                        BarPlot.Group.of("lost", types, MessageCounts::lost),
                        BarPlot.Group.of("duplicated", types, MessageCounts::duplicated)));
    }

    /** Returns the due requests over time, by outcome; empty if none was late or never sent, so that the throughput shows them all. */
    public static Optional<Plot> requests(RunResult result) {
        RequestFigures requests = result.requests();
        if (requests.windows().isEmpty()) {
            return Optional.empty();
        }
        TimeWindows windows = new TimeWindows(
                        requests.windowNanos(), result.extent().virtualNanos())
                .widenedFor(requests.windows().stream()
                        .mapToLong(RequestCounts::due)
                        .sum());
        List<Line> lines = new ArrayList<>();
        for (String outcome : requests.counts().byOutcome().keySet()) {
            List<Long> counts = requests.windows().stream()
                    .map(window -> window.byOutcome().getOrDefault(outcome, 0L))
                    .toList();
            Area style = switch (outcome) {
                case "ok" -> Area.plain(Hue.BLUE, 0.55);
                case "late" -> Area.plain(Hue.YELLOW, 0.8);
                case "failed" -> new Area(Hue.VERMILION, Texture.CROSSED, 1);
                case "unknown" -> new Area(Hue.ORANGE, Texture.HATCHED, 1);
                case "never sent" -> Area.plain(Hue.PURPLE, 0.8);
                case "cancelled" -> new Area(Hue.GRAY, Texture.HATCHED, 1);
                default -> Area.plain(Hue.GRAY, 0.55);
            };
            if (counts.stream().anyMatch(count -> count > 0)) {
                lines.add(new Line(outcome, Stroke.STACKED, rates(counts, requests.windowNanos(), windows), style));
            }
        }
        return Optional.of(new LinePlot(
                "due-requests",
                "Requests by outcome, at the time they were due",
                RunTime.axis(result),
                Axis.linear("requests per second"),
                lines));
    }

    /** Returns the attempts of the clients over time; empty if there were no retries. */
    public static Optional<Plot> attempts(RunResult result) {
        AttemptFigures attempts = result.attempts();
        if (attempts.retries() == 0) {
            return Optional.empty();
        }
        TimeWindows windows = new TimeWindows(
                        attempts.windowNanos(), Math.max(1, result.extent().virtualNanos()))
                .widenedFor(attempts.operations());
        return Optional.of(new LinePlot(
                "attempts",
                "Client first attempts and retries"
                        + (result.requests().from() > 0 && attempts.first().get(0) == 0 ? " after the warm-up" : ""),
                RunTime.axis(result),
                Axis.linear("attempts per second"),
                List.of(
                        new Line(
                                "first attempts",
                                Stroke.STEPS,
                                rates(attempts.first(), attempts.windowNanos(), windows)),
                        new Line(
                                "retries", Stroke.STEPS, rates(attempts.retried(), attempts.windowNanos(), windows)))));
    }

    private static List<Point> rates(List<Long> counts, long countedNanos, TimeWindows windows) {
        long[] sums = new long[windows.count()];
        for (int i = 0; i < counts.size(); i++) {
            sums[windows.of(i * countedNanos)] += counts.get(i);
        }
        return windows.steps(i -> windows.perSecond(i, sums[i]));
    }

    /** Returns the charts that the simulated system provides, including those without data. */
    public static List<Plot> ofSystem(RunResult result) {
        return result.exhibits().stream()
                .filter(exhibit -> !(exhibit instanceof Exhibit.Table))
                .map(exhibit -> ExhibitPlots.of(exhibit, result))
                .toList();
    }
}
