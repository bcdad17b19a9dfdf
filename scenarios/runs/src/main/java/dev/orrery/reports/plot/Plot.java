package dev.orrery.reports.plot;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/** The data of a chart, independent of how it is drawn. */
@API(status = STABLE, since = "0.1.0")
public sealed interface Plot permits LinePlot, BarPlot, HeatPlot, SpanPlot, CirclePlot {

    /** Returns the base name of its files: lower case with hyphens. */
    String name();

    /** Returns its title. */
    String title();

    /** Returns all its data as comma-separated values with a header. */
    String csv();

    /** Returns its legend, which is empty if the title and the axes say everything. */
    default List<LegendEntry> legend() {
        return List.of();
    }

    /** Returns whether there is anything to see. Reports omit a chart whose values are all zero or missing. */
    default boolean hasData() {
        return true;
    }
}
