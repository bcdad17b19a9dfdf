package dev.orrery.reports.page;

import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.series.RunPlots;
import dev.orrery.reports.series.StatePlots;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.sim.exhibit.Exhibit;
import java.util.List;
import java.util.stream.Stream;

/** Folded section with the tables and charts that the simulated system provides, and with the state of its nodes. */
final class SystemSection {
    /** The maximum number of state variables that get a chart. */
    private static final int MAX_STATES = 4;

    private SystemSection() {}

    static void write(PageFrame frame, SavedRun run) {
        List<Plot> plots = Stream.<Plot>concat(
                        RunPlots.ofSystem(run.result()).stream(),
                        StatePlots.of(run.result()).stream().limit(MAX_STATES))
                .filter(plot -> !BalanceSection.shows(run.result(), plot.name()))
                .toList();
        if (plots.isEmpty() && run.result().exhibits().isEmpty()) {
            return;
        }
        Markup page = frame.folded("system", "Inside " + run.result().system().name());
        for (Exhibit exhibit : run.result().exhibits()) {
            if (exhibit instanceof Exhibit.Table table) {
                page.element("h3", table.title());
                HtmlTable.of(new Table(table.name(), table.title(), table.columns(), table.rows()))
                        .write(page);
            }
        }
        plots.forEach(frame::chart);
    }
}
