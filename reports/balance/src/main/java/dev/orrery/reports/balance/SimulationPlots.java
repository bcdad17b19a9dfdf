package dev.orrery.reports.balance;

import dev.orrery.reports.balance.Prediction.Overload;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Stroke;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The charts of {@code balance --simulate}. */
record SimulationPlots(PolicyComparison comparison, KnownResults known) {
    /** Draws p99 by condition and policy. An overloaded row is hatched, because its height only shows the length of the log. */
    BarPlot latency() {
        List<Prediction> claims = known.claims().stream()
                .filter(result -> !result.condition().equals(PolicyComparison.PLANNED))
                .toList();
        boolean knowsCapacity = comparison.pool.knowsCapacity();
        ToDoubleFunction<Prediction> millis = result ->
                (knowsCapacity ? result.likely().p99() : result.range(Run::p99).getMin()) / 1e6;
        List<BarPlot.Group> groups = new ArrayList<>();
        claims.stream()
                .collect(Collectors.groupingBy(Prediction::policy, LinkedHashMap::new, Collectors.toList()))
                .forEach((policy, rows) ->
                        groups.add(BarPlot.Group.of(policy + (groups.isEmpty() ? " (yours)" : ""), rows, millis)
                                .hatchedAt(row -> rows.get(row).overload() != Overload.NO)));
        List<String> conditions = claims.stream()
                .map(Prediction::condition)
                .distinct()
                .map(condition -> condition
                        + (comparison.under(condition).stream()
                                        .anyMatch(result -> result.likely().errors() > 0)
                                ? " (with errors)"
                                : ""))
                .toList();
        DoubleSummaryStatistics range = claims.stream().mapToDouble(millis).summaryStatistics();
        boolean isWide = range.getMin() > 0 && range.getMax() > 20 * range.getMin();
        return new BarPlot(
                "simulation",
                (!known.hasModel()
                                ? "No prediction: p99 of a rejected model,"
                                : knowsCapacity ? "Predicted p99" : "Lower bound of p99")
                        + " by policy"
                        + (claims.stream().anyMatch(each -> each.overload() != Overload.NO)
                                ? " (hatched: overloaded, so it keeps growing)"
                                : ""),
                isWide ? Axis.logarithmic("p99 (ms, logarithmic)") : Axis.linear("p99 (ms)"),
                conditions,
                groups);
    }

    /** Draws the origin load after each change that moves keys, if it is known. */
    Optional<LinePlot> originLoad() {
        List<Line> lines = new ArrayList<>();
        for (Prediction row : known.whatIfs()) {
            List<OriginRequests.Point> points = comparison.originLoad(row);
            if (List.of(PolicyComparison.DEAD, PolicyComparison.ADDED, PolicyComparison.PLANNED)
                            .contains(row.condition())
                    && !points.isEmpty()) {
                lines.add(Line.of(
                        comparison.change(row),
                        Stroke.MEASURED,
                        points,
                        point -> point.nanos() / 1e9,
                        OriginRequests.Point::load));
            }
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(new LinePlot(
                        "origin-load",
                        "Origin load after a change, averaged since the change (1 is today's load)",
                        Axis.linear("seconds since the change"),
                        Axis.linear("origin load (x)"),
                        lines));
    }
}
