package dev.orrery.reports.series;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.CirclePlot;
import dev.orrery.reports.plot.HeatPlot;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.Exhibit.Bars;
import dev.orrery.sim.exhibit.Exhibit.Circles;
import dev.orrery.sim.exhibit.Exhibit.Curves;
import dev.orrery.sim.exhibit.Exhibit.HeatMap;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The charts that the simulated system provides as exhibits. */
final class ExhibitPlots {
    private static final Pattern PERCENT = Pattern.compile("%|\\bpercent");

    /** The units of rates and durations. Unlike counts, these do not grow with the length of an interval. */
    private static final Pattern NOT_A_COUNT = Pattern.compile("/|\\bper\\b|^[nuµm]?s$|seconds$");

    private ExhibitPlots() {}

    /** Returns the chart of an exhibit that is not a table. */
    static Plot of(Exhibit exhibit, RunResult result) {
        return switch (exhibit) {
            case Bars bars -> bars(bars);
            case Curves curves ->
                curves(curves, RunTime.axis(result), result.extent().virtualNanos());
            case HeatMap heat ->
                heat(heat, RunTime.axis(result), result.extent().virtualNanos());
            case Circles circles -> new CirclePlot(circles.name(), circles.title(), circles.circles());
            case Exhibit.Table _ -> throw new IllegalArgumentException("a table is not a plot: " + exhibit.name());
        };
    }

    private static Plot bars(Bars bars) {
        Exhibit.Expected expected = bars.expected();
        return new BarPlot(
                bars.name(),
                bars.title(),
                Axis.linear(bars.unit()),
                bars.things(),
                bars.groups().stream()
                        .map(group -> new BarPlot.Group(group.name(), group.values()))
                        .toList(),
                expected == null
                        ? null
                        : new BarPlot.Expected(expected.why(), expected.value(), expected.low(), expected.high()));
    }

    /** Returns a chart of steps. The last value of each line holds until the end of the run. */
    private static Plot curves(Curves curves, Axis time, long end) {
        List<Line> lines = new ArrayList<>();
        for (Exhibit.Curve curve : curves.curves()) {
            List<Point> points = new ArrayList<>();
            curve.points().forEach(point -> points.add(new Point(point.at() / 1e9, point.value())));
            if (!points.isEmpty()) {
                points.add(new Point(end / 1e9, points.get(points.size() - 1).y()));
            }
            lines.add(new Line(curve.name(), Stroke.STEPS, points));
        }
        return new LinePlot(curves.name(), curves.title(), time, Axis.linear(curves.unit()), lines);
    }

    /** Returns a heat map. Counts become rates per second, and all other numbers are shown unchanged. */
    static HeatPlot heat(HeatMap heat, Axis time, long endOfRun) {
        boolean isPercent = PERCENT.matcher(heat.unit()).find();
        boolean isCount = !isPercent && !NOT_A_COUNT.matcher(heat.unit()).find();
        List<Long> edges = edges(heat.times(), endOfRun, isCount);
        int columns = edges.size() - 1;
        List<HeatPlot.Row> rows = new ArrayList<>();
        for (Exhibit.Row row : heat.rows()) {
            List<Double> values = new ArrayList<>();
            for (int i = 0; i < columns; i++) {
                List<Long> parts = row.values()
                        .subList(i, i + 1 < columns ? i + 1 : row.values().size());
                double sum = parts.contains(HeatMap.NOTHING)
                        ? Double.NaN
                        : (double) parts.stream().mapToLong(part -> part).sum();
                values.add(isCount ? sum * 1e9 / Math.max(1, edges.get(i + 1) - edges.get(i)) : sum);
            }
            rows.add(new HeatPlot.Row(row.name(), values));
        }
        return new HeatPlot(
                heat.name(),
                heat.title(),
                time,
                isPercent ? Axis.percent(heat.unit()) : Axis.linear(heat.unit() + (isCount ? " per second" : "")),
                edges.subList(0, columns).stream().map(start -> start / 1e9).toList(),
                edges.get(columns) / 1e9,
                rows);
    }

    /**
     * Returns the start of each column, followed by the end of the last column. A system that samples at intervals has
     * no data after its last sample, so the last interval is never taken to be longer than the others. If it is very
     * short, a count in it says little about the rate, so it joins the interval before it.
     */
    private static List<Long> edges(List<Long> starts, long endOfRun, boolean isCount) {
        List<Long> edges = new ArrayList<>(starts);
        int last = starts.size() - 1;
        if (last < 1) {
            edges.add(endOfRun);
            return edges;
        }
        long longest = 0;
        for (int i = 0; i < last; i++) {
            longest = Math.max(longest, starts.get(i + 1) - starts.get(i));
        }
        long length = Math.min(longest, endOfRun - starts.get(last));
        if (isCount && 2 * length < starts.get(last) - starts.get(last - 1)) {
            edges.remove(last);
        }
        edges.add(starts.get(last) + length);
        return edges;
    }
}
