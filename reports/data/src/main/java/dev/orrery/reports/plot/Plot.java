package dev.orrery.reports.plot;

import java.util.List;

/** The data of a chart, independent of how it is drawn. */
public sealed interface Plot permits LinePlot, BarPlot, HeatPlot, SpanPlot, CirclePlot {

    /** Returns the base name of the chart's files, in lower case with hyphens. */
    String name();

    /** Returns the chart's title. */
    String title();

    /** Returns all the chart's data as CSV with a header row. */
    String csv();

    /** Returns the legend, which is empty if the title and the axes are sufficient. */
    default List<LegendEntry> legend() {
        return List.of();
    }

    /** Returns whether the chart has data to show. Reports omit a chart whose values are all zero or missing. */
    default boolean hasData() {
        return true;
    }
}
