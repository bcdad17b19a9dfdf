package dev.orrery.reports.figure;

import dev.orrery.reports.plot.BarPlot;
import dev.orrery.reports.plot.CirclePlot;
import dev.orrery.reports.plot.HeatPlot;
import dev.orrery.reports.plot.LaneLayout;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.SpanPlot;

/** Plots as SVG figures. */
public final class PlotFigure {
    private PlotFigure() {}

    /** Draws a plot that is {@code width} pixels wide. */
    public static Figure of(Plot plot, double width) {
        return switch (plot) {
            case BarPlot bars -> BarsFigure.of(bars, width);
            case LinePlot lines -> LinesFigure.of(lines, width);
            case HeatPlot heat -> LanesFigure.of(heat, LaneLayout.of(heat, width), width);
            case SpanPlot spans -> LanesFigure.of(spans, LaneLayout.of(spans, width), width);
            case CirclePlot circles -> CirclesFigure.of(circles, width);
        };
    }
}
