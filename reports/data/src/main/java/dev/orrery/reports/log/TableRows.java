package dev.orrery.reports.log;

import dev.orrery.reports.input.Cells;
import dev.orrery.reports.input.Delimiter;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Lines;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of a CSV or TSV file with a header, or with the default columns of JMeter or vegeta. */
final class TableRows implements Rows {
    private static final Pattern JMETER = Pattern.compile("\\d{13},\\d+,.*,(?:text|bin|),(?:true|false),.*");
    private static final Pattern VEGETA = Pattern.compile("\\d{19},\\d{1,3},\\d+,\\d+,\\d+,.*");

    private final Delimiter delimiter;
    private final List<String> names;
    private final boolean hasDecimalCommas;

    /** The cells of a row with quotes. Other rows are split only as far as they are used, which is much faster. */
    private @Nullable List<String> cells;

    private final int[] starts;
    private String line = "";

    /** Reads the columns from the first of the given lines. */
    TableRows(List<String> sample) {
        String first = sample.get(0);
        delimiter = Collections.max(
                List.of(Delimiter.COMMA, Delimiter.SEMICOLON, Delimiter.TAB, Delimiter.PIPE),
                Comparator.comparingInt(each -> trimmed(each.split(first), 0).size()));
        names = names(first, delimiter.split(first));
        starts = new int[names.size() + 1];
        hasDecimalCommas = delimiter != Delimiter.COMMA
                && sample.stream()
                        .flatMap(row -> delimiter.split(row).stream())
                        .anyMatch(cell -> Cells.provesDecimalCommas(cell, delimiter.separator()));
    }

    private static List<String> names(String first, List<String> cells) {
        String defaults;
        if (JMETER.matcher(first).matches()) {
            defaults = "timeStamp elapsed label responseCode responseMessage threadName dataType success";
        } else if (VEGETA.matcher(first).matches()) {
            defaults = "timestamp code latency bytes_out bytes_in error body attack seq method url";
        } else if (first.matches(" *\\d+(\\.\\d+)? ?([num]?s)? *")) {
            defaults = "latency";
        } else {
            return trimmed(cells, 0);
        }
        return Stream.concat(Stream.of(defaults.split(" ", -1)), Stream.generate(() -> "_"))
                .limit(cells.size())
                .toList();
    }

    /** Removes the empty cells that spreadsheets add after the last column. */
    private static List<String> trimmed(List<String> cells, int width) {
        int end = cells.size();
        while (end > width && cells.get(end - 1).isEmpty()) {
            end--;
        }
        return cells.subList(0, end);
    }

    @Override
    public Line read(String text, Lines rest) throws IOException {
        line = text;
        cells = null;
        if (text.indexOf('"') < 0 && findCells() && !get(0).isEmpty() && !names.contains(get(0))) {
            return Line.ROW;
        }
        long number = rest.number();
        List<String> row = trimmed(delimiter.cells(text, rest), names.size());
        cells = row;
        if (row.equals(names) || trimmed(row, 0).isEmpty()) {
            return Line.HEADER;
        }
        if (row.containsAll(names)) {
            throw new InvalidLineException(number, "the columns change on this line; split the file here");
        }
        if (row.size() == names.size()) {
            return Line.ROW;
        }
        return text.startsWith("#") ? Line.MESSAGE : Line.UNREADABLE;
    }

    private boolean findCells() {
        for (int cell = 1; cell < names.size(); cell++) {
            starts[cell] = line.indexOf(delimiter.separator(), starts[cell - 1]) + 1;
            if (starts[cell] == 0) {
                return false;
            }
        }
        starts[names.size()] = line.length() + 1;
        return line.indexOf(delimiter.separator(), starts[names.size() - 1]) < 0;
    }

    @Override
    public String get(int field) {
        String cell = cells != null
                ? cells.get(field)
                : line.substring(starts[field], starts[field + 1] - 1).trim();
        return Cells.isMissing(cell) ? "" : cell;
    }

    @Override
    public String number(int field) {
        String cell = get(field);
        if (hasDecimalCommas && Cells.DECIMAL_COMMA.matcher(cell).matches()) {
            return cell.replace(".", "").replace(',', '.');
        }
        // Beside decimal commas, and in JMeter's integers, the point in 1.234 may separate thousands.
        return (hasDecimalCommas
                                || (delimiter == Delimiter.SEMICOLON
                                        && names.get(field).equals("elapsed")))
                        && Cells.MAYBE_GROUPED.matcher(cell).matches()
                ? "ambiguous"
                : cell;
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public String syntax() {
        return delimiter.toString();
    }
}
