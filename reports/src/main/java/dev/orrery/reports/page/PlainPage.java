package dev.orrery.reports.page;

import dev.orrery.reports.figure.PlotFigure;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Markup;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A page without scripts or external content, for studies and lists of runs; written section by section. */
public final class PlainPage {
    private static final String POLICY = "default-src 'none'; style-src 'unsafe-inline'";

    private final Markup page;

    /** Begins a page with its title. */
    public PlainPage(String title) {
        page = Section.document(title, POLICY, PageResources.plainStyle());
        page.open("header").element("h1", title).close().line();
    }

    /** Returns the markup, to append other elements. */
    public Markup markup() {
        return page;
    }

    /** Begins a section. */
    public void section(String id, String heading) {
        Section.open(page, id, heading);
    }

    /** Adds a whole section with a table. */
    public void section(Table table) {
        section(table.name(), table.title());
        table(table);
        endSection();
    }

    /** Ends a section. */
    public void endSection() {
        page.close().line();
    }

    /** Adds a paragraph of small print. */
    public void note(String text) {
        Section.note(page, text);
    }

    /** Adds a bulleted list. */
    public void list(Stream<String> items) {
        page.open("ul");
        items.forEach(item -> page.element("li", item));
        page.close().line();
    }

    /** Adds pictures of plots, each in its own section. */
    public void pictures(List<? extends Plot> plots, double width) {
        for (Plot plot : plots) {
            page.line().open("section");
            picture(plot, width);
            page.close().line();
        }
    }

    /** Adds a chart with its title to the current section. */
    public void picture(Plot plot, double width) {
        page.element("h3", plot.title()).line();
        Section.figure(page, PlotFigure.of(plot, width));
    }

    /** Adds a key number to an open {@code dl} element of the class {@code tiles}. */
    public void tile(String name, String value, String detail) {
        VerdictSection.tile(page, name, value, detail);
    }

    /** Adds a whole table, without its title. */
    public void table(Table table) {
        List<String> head = table.columns();
        List<String> headings = IntStream.range(0, head.size())
                .mapToObj(i -> head.get(i) + (i > 0 && hasFigures(table, i) ? "#" : ""))
                .toList();
        Section.table(page, headings, table.rows());
    }

    /** Returns whether a column has figures, which stand to the right and on one line, rather than text or IP addresses. */
    private static boolean hasFigures(Table table, int column) {
        return table.rows().stream()
                .anyMatch(row -> row.get(column).matches("(?![0-9]+\\.[0-9]+\\.[0-9])[-+<>≥≤~]? ?[0-9].{0,30}"));
    }

    /** Ends the page, and returns the document. */
    public String end() {
        return page.close().line().close().line().close().line().toString();
    }
}
