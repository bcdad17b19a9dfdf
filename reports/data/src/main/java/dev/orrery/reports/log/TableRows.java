package dev.orrery.reports.log;

import dev.orrery.reports.input.Cells;
import dev.orrery.reports.input.Delimiter;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.TextTable;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of a table with a header, with the default columns of JMeter or vegeta, or with numbered columns. */
final class TableRows implements Rows {
    private static final Pattern JMETER = Pattern.compile("\\d{13},\\d+,.*,(?:text|bin|),(?:true|false),.*");
    private static final Pattern VEGETA = Pattern.compile("\\d{19},\\d{1,3},\\d+,\\d+,\\d+,.*");

    private final TextTable table;
    private final Delimiter delimiter;
    private final List<String> names;
    /** Whether the first row is the header although it has numbers, because it has a known or requested name such as {@code 64}. */
    private final boolean hasNumbersAsNames;

    private final boolean hasDecimalCommas;

    /** The column with the time of day if another column has the date, as in a W3C log; otherwise -1. */
    private final int timeOfDay;

    private final int date;

    /** The cells of a row with quotes. Other rows are split only as far as they are used, which is much faster. */
    private @Nullable List<String> cells;

    private final int[] starts;
    private String line = "";

    /** Finds the columns. The user's list of fields, which may be empty, helps to find the header. */
    TableRows(Sample sample, String fields) {
        Predicate<String> isName = name -> LogField.isNameOfTime(name)
                || Stream.of(":", ",").anyMatch(end -> (fields + ",").contains("=" + name + end));
        TextTable detected =
                new TextTable(sample, Objects.requireNonNullElse(Delimiter.detect(sample), Delimiter.COMMA), isName);
        // Most text has spaces, so they separate columns only if each has a name.
        boolean isProse = detected.delimiter() == Delimiter.SPACES
                && !detected.isLog()
                && (detected.names().stream().noneMatch(isName)
                        || detected.firstRows().stream().limit(1).anyMatch(row -> row.size() != detected.width()));
        table = isProse ? new TextTable(sample, Delimiter.COMMA, isName) : detected;
        delimiter = table.delimiter();
        List<String> defaults =
                table.names().isEmpty() ? defaultNames(sample.lines().get((int) table.firstLine() - 1)) : List.of();
        List<String> firstRow = table.firstRows().stream().findFirst().orElse(List.of());
        hasNumbersAsNames = table.names().isEmpty()
                && defaults.isEmpty()
                && firstRow.stream().anyMatch(isName);
        if (!table.names().isEmpty()) {
            names = table.names();
        } else if (hasNumbersAsNames) {
            names = firstRow;
        } else {
            names = defaults.isEmpty()
                    ? IntStream.rangeClosed(1, table.width())
                            .mapToObj(column -> "column" + column)
                            .toList()
                    : defaults;
        }
        starts = new int[names.size() + 1];
        hasDecimalCommas = delimiter != Delimiter.COMMA
                && table.firstRows().stream()
                        .flatMap(List::stream)
                        .anyMatch(cell -> Cells.provesDecimalCommas(cell, delimiter.separator()));
        date = indexOf("date");
        int time = indexOf("time");
        timeOfDay = date >= 0
                        && time >= 0
                        && table.firstRows().stream()
                                .limit(1)
                                .anyMatch(row ->
                                        time < row.size() && row.get(time).matches("\\d\\d:.*"))
                ? time
                : -1;
    }

    private List<String> defaultNames(String first) {
        String defaults;
        if (JMETER.matcher(first).matches()) {
            defaults = "timeStamp elapsed label responseCode responseMessage threadName dataType success";
        } else if (VEGETA.matcher(first).matches()) {
            defaults = "timestamp code latency bytes_out bytes_in error body attack seq method url";
        } else if (first.matches(" *\\d+(\\.\\d+)? ?([num]?s)? *")) {
            defaults = "latency";
        } else {
            return List.of();
        }
        return Stream.concat(Stream.of(defaults.split(" ", -1)), Stream.generate(() -> "_"))
                .limit(table.width())
                .toList();
    }

    @Override
    public Line read(String text, Lines rest) throws IOException {
        line = text;
        cells = null;
        if (rest.number() > table.firstLine() && isPlain(text) && findCells() && !names.contains(get(0))) {
            return Line.ROW;
        }
        List<String> row = table.row(text, rest);
        cells = row;
        return row == null || (hasNumbersAsNames && row.equals(names))
                ? Line.HEADER
                : row.size() == names.size() ? Line.ROW : Line.UNREADABLE;
    }

    /** Returns whether a line starts with a value, and each separator in it ends a cell. */
    private boolean isPlain(String text) {
        return Character.isLetterOrDigit(text.charAt(0))
                && text.indexOf('"') < 0
                && !(delimiter == Delimiter.SPACES && text.contains("  "));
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
        return field == timeOfDay ? cell(date) + " " + cell(field) + (table.isLog() ? "Z" : "") : cell(field);
    }

    private String cell(int field) {
        String cell = cells != null
                ? cells.get(field)
                : line.substring(starts[field], starts[field + 1] - 1).trim();
        return Cells.isMissing(cell) || (table.isLog() && cell.equals("-")) ? "" : cell;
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
        return table.isLog() ? "W3C log" : delimiter.toString();
    }
}
