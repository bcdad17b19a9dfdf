package dev.orrery.reports.page;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * A table in a page. Each column is declared once, with its heading and the content of its cells.
 *
 * @param <T> the subject of a row
 */
public final class HtmlTable<T> {
    private record Column<T>(String heading, boolean isNumber, BiConsumer<Markup, T> cell) {}

    private final List<T> rows;
    private final List<Column<T>> columns = new ArrayList<>();
    private Function<T, String> rowId = row -> "";
    private boolean isTall;

    /** Creates a table without columns. */
    public HtmlTable(Collection<T> rows) {
        this.rows = List.copyOf(rows);
    }

    /** Returns a table of formatted cells, to which further columns can be added. A heading that ends in {@code #} marks numbers. */
    public static HtmlTable<List<String>> of(Table table) {
        HtmlTable<List<String>> html = new HtmlTable<>(table.rows());
        for (int i = 0; i < table.columns().size(); i++) {
            int column = i;
            String heading = table.columns().get(i);
            if (heading.endsWith("#") || (i > 0 && hasNumbers(table, i))) {
                html.number(heading.replaceFirst("#$", ""), row -> row.get(column));
            } else {
                html.text(heading, row -> row.get(column));
            }
        }
        return html;
    }

    /** Returns whether a column has numbers, which are aligned to the right, rather than text or IP addresses. */
    private static boolean hasNumbers(Table table, int column) {
        return table.rows().stream()
                .anyMatch(row -> row.get(column).matches("-|(?![0-9]+\\.[0-9]+\\.[0-9])[-+<>≥≤~]?=? ?[0-9].{0,30}"));
    }

    /** Adds a column of this program's sentences, in which backticks enclose code. */
    public HtmlTable<T> prose(String heading, Function<T, String> text) {
        return markup(heading, (cell, row) -> Section.prose(cell, text.apply(row)));
    }

    /** Adds a column of text. */
    public HtmlTable<T> text(String heading, Function<T, String> text) {
        return markup(heading, (cell, row) -> cell.text(text.apply(row)));
    }

    /** Adds a column in a fixed-width font, for names. */
    public HtmlTable<T> name(String heading, Function<T, String> name) {
        return markup(heading, (cell, row) -> cell.element("code", name.apply(row)));
    }

    /** Adds a column of formatted numbers, which are aligned to the right. */
    public HtmlTable<T> number(String heading, Function<T, String> number) {
        return column(heading, true, (page, row) -> page.element("td", number.apply(row), "class", "number"));
    }

    /** Adds a column of counts. */
    public HtmlTable<T> count(String heading, ToLongFunction<T> count) {
        return number(heading, row -> Format.count(count.applyAsLong(row)));
    }

    /** Adds a column of durations. */
    public HtmlTable<T> duration(String heading, ToLongFunction<T> nanos) {
        return number(heading, row -> Format.duration(nanos.applyAsLong(row)));
    }

    /** Adds a column whose cells contain elements. */
    public HtmlTable<T> markup(String heading, BiConsumer<Markup, T> content) {
        return column(heading, false, (page, row) -> {
            content.accept(page.open("td"), row);
            page.close();
        });
    }

    /** Adds a column that writes its own {@code td} elements. */
    public HtmlTable<T> column(String heading, boolean isNumber, BiConsumer<Markup, T> cell) {
        columns.add(new Column<>(heading, isNumber, cell));
        return this;
    }

    /** Gives each row an ID, so that links can lead to it. */
    HtmlTable<T> rowIds(Function<T, String> id) {
        rowId = id;
        return this;
    }

    /** Sets whether the table has a limited height and a scroll bar. */
    HtmlTable<T> tall(boolean tall) {
        isTall = tall;
        return this;
    }

    /** Writes the table, unless it has no rows. */
    public void writeIfAny(Markup page) {
        if (!rows.isEmpty()) {
            write(page);
        }
    }

    /** Writes the table. */
    public void write(Markup page) {
        page.open("div", "class", isTall ? "scroll tall" : "scroll", "tabindex", isTall ? "0" : "");
        page.open("table").open("thead").open("tr");
        for (Column<T> column : columns) {
            if (column.heading().isEmpty()) {
                page.element("td", ""); // A heading without text confuses screen readers.
            } else {
                page.element("th", column.heading(), "scope", "col", "class", column.isNumber() ? "number" : "");
            }
        }
        page.close().close().open("tbody").line();
        for (T row : rows) {
            page.open("tr", "id", rowId.apply(row));
            columns.forEach(column -> column.cell().accept(page, row));
            page.close().line();
        }
        page.close().close().close().line();
    }
}
