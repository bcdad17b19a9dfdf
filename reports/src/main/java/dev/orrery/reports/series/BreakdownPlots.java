package dev.orrery.reports.series;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.Hue;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.sim.latency.Wait;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The charts of where the time of a run's operations goes. */
public final class BreakdownPlots {
    private BreakdownPlots() {}

    /**
     * Returns a stacked bar for each latency statistic; empty if the run has no breakdown. The bars show percentages, because the 99th
     * percentile is often a hundred times the median.
     */
    public static Optional<Plot> of(RunResult result) {
        List<LatencyBreakdown> bars =
                result.breakdown().stream().filter(each -> each.total() > 0).toList();
        if (bars.isEmpty()) {
            return Optional.empty();
        }
        // Each part has the same colour in every report.
        List<String> all = List.copyOf(LatencyBreakdown.descriptions().keySet());
        List<Hue> hues = List.of(Hue.values());
        List<BarPlot.Group> parts = parts(result).stream()
                .map(part -> BarPlot.Group.of(
                                part, bars, bar -> 100.0 * bar.causes().getOrDefault(part, 0L) / bar.total())
                        .coloured(hues.get(all.indexOf(part))))
                .toList();
        List<String> labels = bars.stream()
                .map(bar -> bar.statistic() + " (" + Format.duration(bar.total()) + ")")
                .toList();
        return Optional.of(new BarPlot(
                        "latency-breakdown",
                        "Where the time goes",
                        Axis.percent("latency of successful requests (%)"),
                        labels,
                        parts)
                .stacked());
    }

    /** Returns a stacked bar for each row of the run's table that had failed or slow requests; empty if their waits are unknown. */
    public static Optional<Plot> waits(RunResult result) {
        Map<ImpactPeriod, List<WaitShare>> waits = new ImpactReport(result, ImpactReport.PAGE_ROWS).waits();
        List<List<WaitShare>> bars = List.copyOf(waits.values());
        List<BarPlot.Group> kinds = new ArrayList<>();
        Iterator<Hue> hues = List.of(Hue.values()).iterator();
        for (Wait.Kind kind : Wait.Kind.values()) {
            Hue hue = hues.next();
            ToDoubleFunction<List<WaitShare>> percent = row -> 100.0
                    * WaitShare.total(
                            row.stream().filter(wait -> wait.kind() == kind).toList())
                    / WaitShare.total(row);
            if (bars.stream().anyMatch(row -> percent.applyAsDouble(row) > 0)) {
                kinds.add(BarPlot.Group.of(kind.label(), bars, percent).coloured(hue));
            }
        }
        return bars.isEmpty()
                ? Optional.empty()
                : Optional.of(new BarPlot(
                                "waits",
                                "Where failed and slow requests waited",
                                Axis.percent("share of their waits (%)"),
                                waits.keySet().stream().map(ImpactPeriod::span).toList(),
                                kinds)
                        .stacked());
    }

    /** Returns the parts that took time in any of the statistics. */
    public static List<String> parts(RunResult result) {
        return LatencyBreakdown.descriptions().keySet().stream()
                .filter(part -> result.breakdown().stream()
                        .anyMatch(each -> each.causes().containsKey(part)))
                .toList();
    }
}
