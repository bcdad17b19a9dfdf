package dev.orrery.scenarios.study;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The result of a study.
 *
 * @param settings the conditions of the measurement, one sentence each
 * @param tables the measured values
 * @param plots the charts
 */
@API(status = STABLE, since = "0.1.0")
public record Study(List<String> settings, List<Table> tables, List<Plot> plots) {
    /**
     * Creates a study from copies of the lists.
     *
     * @throws IllegalArgumentException if a table and a plot have the same name, because their files would have the
     *     same name too
     */
    public Study {
        settings = List.copyOf(settings);
        tables = List.copyOf(tables);
        plots = List.copyOf(plots);
        List<String> drawn = plots.stream().map(Plot::name).toList();
        for (Table table : tables) {
            if (drawn.contains(table.name())) {
                throw new IllegalArgumentException("a table and a plot are both named " + table.name());
            }
        }
    }
}
