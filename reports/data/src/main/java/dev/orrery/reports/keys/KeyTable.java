package dev.orrery.reports.keys;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.Cells;
import dev.orrery.reports.input.Delimiter;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.TextStream;
import dev.orrery.reports.input.TextTable;
import dev.orrery.reports.text.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table with a column of keys, and optionally columns of request counts and bytes. */
final class KeyTable extends LineKeys {

    private static final List<String> KEY_NAMES = List.of("key", "keys", "cachekey");
    private static final List<String> REQUEST_NAMES =
            List.of("requests", "requestcount", "count", "count(*)", "cnt", "hits", "frequency");
    private static final List<String> BYTE_NAMES =
            List.of("bytes", "size", "sizebytes", "sizeinbytes", "valuesize", "scbytes");

    private static final Pattern COLUMN_NUMBER = Pattern.compile("[1-9]\\d{0,5}");
    private static final Pattern UNIQ_COUNT = Pattern.compile("(?: +\\d+|\\d{7,9}) \\S+");
    private static final int MISSING = -1;
    private static final long MAX_NUMBER = 1L << 50;

    private final TextTable table;
    private final boolean hasSpaces;
    private final int width;
    private final boolean hasHeader;
    private final int key;
    private final int requests;
    private final int bytes;

    /** A column that may have request counts although it is not used as such, or {@link #MISSING}. */
    private final int possibleRequests;

    private long requestsSoFar;

    KeyTable(TextStream input, Sample sample, Delimiter delimiter, KeyFields fields) throws InvalidLineException {
        super(input, true, KeyReader.MAX_LINE_BYTES);
        List<String> wanted = fields.key() == null || isColumnNumber(fields.key())
                ? KEY_NAMES
                : List.of(normalized(Lines.encoded(fields.key())));
        table = new TextTable(sample, delimiter, name -> wanted.contains(normalized(name)));
        hasSpaces = delimiter == Delimiter.SPACES;
        width = table.width();
        hasHeader = !table.names().isEmpty();
        if (hasHeader && width == 1) {
            rejectKeysAboveHeading();
        }
        boolean counted = hasSpaces
                && sample.content().stream().anyMatch(line -> line.startsWith(" "))
                && sample.content().stream()
                        .allMatch(line -> UNIQ_COUNT.matcher(line).matches());
        key = counted && fields.key() == null ? 1 : column(fields.key(), KEY_NAMES);
        if (key == MISSING) {
            throw InvalidLineException.needingField(table.firstLine(), "this looks like a table" + columns());
        }
        requests = counted && fields.requests() == null && key == 1 ? 0 : column(fields.requests(), REQUEST_NAMES);
        bytes = column(fields.bytes(), BYTE_NAMES);
        possibleRequests = fields.requests() == null && requests == MISSING
                ? integersBesideDistinctKeys(table.firstRows())
                : MISSING;
    }

    /** Rejects a list in which only spaces could tell a title from a key, but do not. */
    private void rejectKeysAboveHeading() throws InvalidLineException {
        Set<Boolean> spacesInKeys = table.firstRows().stream()
                .map(row -> row.getFirst().contains(" "))
                .collect(Collectors.toSet());
        if (new Sample(table.titles())
                .content().stream()
                        .anyMatch(title -> spacesInKeys.contains(title.strip().contains(" ")))) {
            throw new InvalidLineException(
                    table.firstLine(),
                    "this looks like a header, but the lines above it look like keys; to read every line as a key,"
                            + " add --field line, or start a title with '# '");
        }
    }

    /** Finds an unused column of integers in a table that has one row per key. Increasing integers are times or IDs. */
    private int integersBesideDistinctKeys(List<List<String>> sample) {
        List<List<String>> rows =
                sample.stream().filter(row -> row.size() == width).toList();
        if (rows.stream().map(row -> row.get(key)).distinct().count() < rows.size()) {
            return MISSING;
        }
        return IntStream.range(0, width)
                .filter(column -> column != key && column != bytes && !hasTimeUnit(column))
                .filter(column -> rows.stream().allMatch(row -> row.get(column).matches("\\d{1,9}")))
                .filter(column -> IntStream.range(1, rows.size())
                        .anyMatch(row -> Integer.parseInt(rows.get(row).get(column))
                                <= Integer.parseInt(rows.get(row - 1).get(column))))
                .findFirst()
                .orElse(MISSING);
    }

    private boolean hasTimeUnit(int column) {
        return hasHeader && LatencyUnit.named(table.names().get(column).replaceAll(".*[_ (]|\\)$", "")) != null;
    }

    /** Returns whether a line is the heading of a single column of keys. */
    static boolean isKeyHeading(String line) {
        return KEY_NAMES.contains(line.replace("\"", "").trim().toLowerCase(Locale.ROOT));
    }

    private static boolean isColumnNumber(String field) {
        return COLUMN_NUMBER.matcher(field).matches();
    }

    private int column(@Nullable String field, List<String> defaults) throws InvalidLineException {
        if (field == null) {
            return find(table.names(), defaults);
        }
        int column = isColumnNumber(field)
                ? Integer.parseInt(field) - 1
                : find(table.names(), List.of(normalized(Lines.encoded(field))));
        if ((column == MISSING && !field.equals(KeyFields.NONE)) || column >= width) {
            throw new InvalidLineException(
                    table.firstLine(), "there is no column '" + field + "' in this table" + columns());
        }
        return column;
    }

    private String columns() {
        List<String> first = hasHeader
                ? table.names()
                : table.firstRows().stream().findFirst().orElse(List.of());
        String cells = first.stream().limit(30).map(Lines::shown).collect(Collectors.joining(", "));
        return hasHeader
                ? " with the columns " + cells
                : " with " + Format.count(width, "column") + ", whose first row is: " + cells;
    }

    private static int find(List<String> row, List<String> names) {
        List<String> headings = row.stream().map(KeyTable::normalized).toList();
        return names.stream()
                .mapToInt(headings::indexOf)
                .filter(column -> column >= 0)
                .findFirst()
                .orElse(MISSING);
    }

    private static String normalized(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("^#|[ _-]", "");
    }

    @Override
    public @Nullable Entry parse(String line, Lines rest, Anomalies anomalies) throws IOException {
        long number = rest.number();
        if (number == table.firstLine() && possibleRequests != MISSING) {
            anomalies.doubt("each row was counted as one request, but " + name(possibleRequests)
                    + " may have the number of requests; name it 'requests' or remove it. With 'balance', you can also add --requests-field "
                    + (possibleRequests + 1) + " or --requests-field none");
        }
        List<String> cells = table.row(line, rest);
        if (cells == null) {
            return null;
        }
        if (cells.size() != width && !hasSpaces) {
            throw new InvalidLineException(
                    number,
                    "this row has " + Format.count(cells.size(), "cell") + ", but the table has "
                            + Format.count(width, "column")
                            + "; fix or remove the row, and quote cells that contain the separator");
        }
        if (key >= cells.size() || cells.get(key).isEmpty()) {
            anomalies.omit("skipped %s without a key", number, keylessRequests(cells, number));
            return null;
        }
        if (hasSpaces && cells.size() != width) {
            anomalies.add("read %s with an unusual number of columns, perhaps because a key contains spaces", number);
        }
        long count = requests == MISSING ? 1 : number(cells, requests, number);
        if (requests != MISSING
                && count == requestsSoFar
                && Cells.TOTAL.matcher(cells.get(key)).matches()) {
            anomalies.add("skipped %s with the total of the rows above", number);
            return null;
        }
        requestsSoFar += count;
        return new Entry(cells.get(key), count, bytes == MISSING ? 0 : number(cells, bytes, number));
    }

    /** Returns the requests of a row without a key. A blank row has none, and so has a row with the total of the rows above. */
    private long keylessRequests(List<String> cells, long line) throws InvalidLineException {
        if (requests == MISSING) {
            return cells.stream().allMatch(String::isBlank) ? 0 : 1;
        }
        long count = requests < cells.size() && !cells.get(requests).isBlank() ? number(cells, requests, line) : 0;
        return count == requestsSoFar ? 0 : count;
    }

    private long number(List<String> cells, int column, long line) throws InvalidLineException {
        String cell = column < cells.size() ? cells.get(column) : "";
        if (column == bytes && (cell.isEmpty() || cell.equals("-"))) {
            return 0;
        }
        int end = cell.endsWith(".0") ? cell.length() - 2 : cell.length();
        long value = end == 0 ? -1 : 0;
        for (int at = 0; at < end && value >= 0; at++) {
            int digit = cell.charAt(at) - '0';
            value = digit < 0 || digit > 9 || value > MAX_NUMBER ? -1 : 10 * value + digit;
        }
        if (value < 0) {
            throw new InvalidLineException(
                    line,
                    "'" + Lines.shown(cell) + "' in " + name(column) + " is not a number of "
                            + (column == bytes ? "bytes" : "requests")
                            + "; write an integer without separators or units");
        }
        return value;
    }

    private String name(int column) {
        return "column "
                + (column < table.names().size()
                        ? "'" + Lines.shown(table.names().get(column)) + "'"
                        : column + 1);
    }

    @Override
    public boolean hasBytes() {
        return bytes != MISSING;
    }

    @Override
    public String description() {
        List<String> parts = new ArrayList<>(List.of(table.delimiter() + (hasHeader ? "" : " without a header")));
        parts.add("key: " + name(key));
        parts.add(requests == MISSING ? "one request per row" : "requests: " + name(requests));
        if (bytes != MISSING) {
            parts.add("bytes: " + name(bytes));
        }
        return String.join(", ", parts);
    }
}
