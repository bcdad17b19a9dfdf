package dev.orrery.reports.page;

import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import java.util.List;

/**
 * The page of a study: its tables and pictures in one file without external content.
 *
 * @param name of the study
 * @param description a sentence about its subject; may be empty
 * @param reproduce the command that repeats it
 * @param settings the conditions common to all that is compared, a sentence each
 */
public record StudyPage(
        String name,
        String description,
        String reproduce,
        List<String> settings,
        List<Table> tables,
        List<Plot> plots) {

    /** Keeps copies. */
    public StudyPage {
        settings = List.copyOf(settings);
        tables = List.copyOf(tables);
        plots = List.copyOf(plots);
    }

    /** Returns the page as an HTML document that is also well-formed XML. */
    public String html() {
        PlainPage page = new PlainPage(name);
        page.markup().element("p", description).line();
        page.pictures(plots, Figure.WIDTH);
        tables.forEach(page::section);
        page.section("settings", "Settings");
        page.list(settings.stream());
        page.markup().element("pre", reproduce);
        page.endSection();
        return page.end();
    }
}
