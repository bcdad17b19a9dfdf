package dev.orrery.reports.plot;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A table of numbers.
 *
 * @param name the base name of the table's file, in lower case with hyphens; must differ from the names of the accompanying plots
 * @param title a short description
 * @param columns distinct headings; the first column contains row names, and the other columns contain numbers with units
 * @param rows the rows, each with a cell for every column
 */
@API(status = STABLE, since = "0.1.0")
public record Table(String name, String title, List<String> columns, List<List<String>> rows) {
    /**
     * Creates a table from copies of the lists.
     *
     * @throws IllegalArgumentException if a row does not have a cell for every column, or two columns are equal
     */
    public Table {
        columns = List.copyOf(columns);
        if (columns.stream().distinct().count() < columns.size()) {
            throw new IllegalArgumentException("duplicate column in " + columns);
        }
        rows = rows.stream().map(List::copyOf).toList();
        for (List<String> row : rows) {
            if (row.size() != columns.size()) {
                throw new IllegalArgumentException(row + " does not have a cell for each of " + columns);
            }
        }
    }

    /** Returns the table as comma-separated values. */
    public String csv() {
        Csv csv = new Csv(columns.toArray(String[]::new));
        rows.forEach(row -> csv.row(row.toArray()));
        return csv.toString();
    }
}
