package dev.orrery.reports.series;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.scenarios.output.Insight.Shrunk;
import dev.orrery.scenarios.output.Insight.Size;
import dev.orrery.scenarios.result.FailureProbability;
import java.util.ArrayList;
import java.util.List;

/** Plots of the results of {@code orrery shrink} and {@code orrery explain}. */
public final class InsightPlots {
    private InsightPlots() {}

    /** Returns a plot of the run's size before and after shrinking. A size of 0 has no bar on the logarithmic axis. */
    public static BarPlot shrunk(Shrunk shrunk) {
        return new BarPlot(
                "shrunk",
                "Size of the failing run before and after shrinking",
                Axis.logarithmic("count"),
                shrunk.sizes().stream().map(Size::what).toList(),
                List.of(
                        BarPlot.Group.of("original", shrunk.sizes(), Size::before),
                        BarPlot.Group.of("shrunk", shrunk.sizes(), Size::after)));
    }

    /** Returns a plot of the share of failing runs by the event after which they are random. */
    public static LinePlot likelihood(FailureProbability likelihood) {
        List<Point> points = likelihood.points().stream()
                .map(point -> new Point(point.event(), 100.0 * point.failing() / Math.max(1, likelihood.tries())))
                .toList();
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(likelihood.tries() + " runs per point", Stroke.MEASURED, points));
        FailureProbability.Turn turn = likelihood.turn();
        if (turn != null) {
            long event = turn.after().event();
            lines.add(new Line(
                    "all fail from step " + event + " on",
                    Stroke.EXPECTED,
                    List.of(new Point(event, 0), new Point(event, 100))));
        }
        return new LinePlot(
                "likelihood",
                "Failure rate of runs that are randomized after an event",
                Axis.linear("event"),
                Axis.percent("failing runs (%)"),
                lines);
    }
}
