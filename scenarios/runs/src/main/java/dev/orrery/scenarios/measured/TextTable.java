package dev.orrery.scenarios.measured;

import dev.orrery.reports.input.CsvRow;
import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;

/**
 * The cells of a CSV, TSV or Markdown table, without blank lines and comments.
 *
 * @param separator the character between cells; a space if only whitespace separates them
 * @param comments the comments before the first row, without their {@code #}
 */
record TextTable(char separator, List<Row> rows, List<String> comments) {
    /** The separators in the order in which they are tried. The comma is last, because it also occurs in numbers. */
    private static final List<Character> SEPARATORS = List.of('\t', ';', '|', ',');

    /**
     * A line of the table.
     *
     * @param line its number, from 1
     * @param cells its cells, without quotes and surrounding spaces
     */
    record Row(int line, List<String> cells) {
        /** Returns a cell; empty if the row is shorter. */
        String cell(int column) {
            return column < cells.size() ? cells.get(column) : "";
        }
    }

    static TextTable parse(String text) throws MeasurementException {
        List<String> comments = text.lines()
                .map(String::strip)
                .takeWhile(line -> line.isEmpty() || line.startsWith("#"))
                .map(line -> line.replaceFirst("#+", ""))
                .toList();
        List<String> lines = text.lines()
                .map(line -> line.strip().startsWith("#") || line.matches("[-|:+= ]*") ? "" : line)
                .toList();
        char separator = separator(lines);
        List<Row> rows = new ArrayList<>();
        ListIterator<String> rest = lines.listIterator();
        while (rest.hasNext()) {
            int number = rest.nextIndex() + 1;
            CsvRow row = row(rest.next(), separator);
            while (row.isOpen()) {
                if (!rest.hasNext()) {
                    throw new MeasurementException(number, CsvRow.NEVER_CLOSED);
                }
                row.append("\n" + rest.next());
            }
            List<String> cells = cells(row);
            if (!cells.stream().allMatch(String::isEmpty)) {
                rows.add(new Row(number, cells));
            }
        }
        // Spreadsheets often have empty columns to the left of a table.
        while (!rows.isEmpty() && rows.stream().allMatch(row -> row.cell(0).isEmpty())) {
            rows.forEach(row -> row.cells().remove(0));
        }
        return new TextTable(separator, rows, comments);
    }

    /** Returns the comment before the first row as a header, if it has as many cells as that row. Otherwise returns an empty row. */
    Row commentedHeader() {
        int line = comments.size();
        String comment = line == 0 ? "" : comments.get(line - 1);
        List<String> cells = cells(row(comment, separator));
        return cells.size() == rows.get(0).cells().size() ? new Row(line, cells) : new Row(1, List.of());
    }

    private static char separator(List<String> lines) {
        long filled = lines.stream().filter(line -> !line.isBlank()).count();
        for (char candidate : SEPARATORS) {
            long separated = lines.stream()
                    .filter(line -> line.stripTrailing().indexOf(candidate) >= 0)
                    .count();
            if (2 * separated >= filled) {
                return candidate;
            }
        }
        return ' ';
    }

    private static CsvRow row(String line, char separator) {
        return new CsvRow(separator == ' ' ? line.replaceAll("\\s+", " ") : line, separator);
    }

    private static List<String> cells(CsvRow row) {
        List<String> cells = row.texts();
        cells.replaceAll(
                cell -> cell.replace("**", "").replaceAll("[\\h\\n]", " ").strip());
        return cells;
    }
}
