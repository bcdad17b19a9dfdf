package dev.orrery.reports.plot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A builder of a {@link Table}. Each column is declared once, with its heading and the content of its cells.
 *
 * @param <T> the subject of a row
 */
public final class TableBuilder<T> {
    private final Collection<T> rows;
    private final List<String> headings = new ArrayList<>();
    private final List<Function<T, ?>> cells = new ArrayList<>();

    /** Starts a table without columns. */
    public TableBuilder(Collection<T> rows) {
        this.rows = rows;
    }

    /** Adds a column that shows each value as a string. */
    public TableBuilder<T> column(String heading, Function<T, ?> value) {
        headings.add(heading);
        cells.add(value);
        return this;
    }

    /** Adds a column unless no row has a value. A missing value is a hyphen. */
    public TableBuilder<T> columnIfAny(String heading, Function<T, Optional<String>> value) {
        return rows.stream().allMatch(row -> value.apply(row).isEmpty())
                ? this
                : column(heading, row -> value.apply(row).orElse("-"));
    }

    /** Returns the table. */
    public Table build(String name, String title) {
        return new Table(name, title, headings, rows.stream().map(this::row).toList());
    }

    private List<String> row(T row) {
        return cells.stream().map(cell -> cell.apply(row).toString()).toList();
    }
}
