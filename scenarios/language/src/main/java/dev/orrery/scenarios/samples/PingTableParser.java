package dev.orrery.scenarios.samples;

import static dev.orrery.scenarios.language.Problem.quoted;

import dev.orrery.reports.input.Delimiter;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.SmallTable;
import dev.orrery.reports.input.SmallTable.Row;
import dev.orrery.reports.input.TextTable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The parser of a {@link PingMatrix}: finds the layout and the unit of a table. */
final class PingTableParser {
    private static final Pattern TIME =
            Pattern.compile("([0-9][0-9.,]{0,40}|[.,][0-9]{1,40})([eE][-+]?[0-9]{1,3})? ?(\\p{L}*)");
    private static final Pattern MISSING = Pattern.compile("(?i)[-–—]*|#?n/?a|nan|null|none|x");
    private static final Pattern GROUPED = Pattern.compile("[1-9][0-9]{0,2}([.,][0-9]{3})+");
    private static final Pattern FROM = Pattern.compile("(from|source|src|origin)(region|zone|az|dc|city|site)?");
    private static final Pattern TO = Pattern.compile("(to|target|destination|dest|dst)(region|zone|az|dc|city|site)?");
    private static final Pattern TIME_COLUMN = Pattern.compile(".*(rtt|latency|ping|roundtrip).*");
    private static final Pattern UNIT_PHRASE = Pattern.compile("(\\bin |[(\\[])\\p{L}++(?!-)");

    private final TextTable table;

    /** The header, which may have no cells, and then the rows. */
    private final List<Row> rows = new ArrayList<>();

    private final @Nullable LatencyUnit givenUnit;
    private final PingMatrix matrix = new PingMatrix();

    /** Whether a number has a comma that can only be a decimal comma. */
    private final boolean hasDecimalCommas;

    PingTableParser(String text, @Nullable LatencyUnit givenUnit) throws MeasurementException {
        try {
            SmallTable read = SmallTable.read(
                    text, name -> FROM.matcher(PingMatrix.normalized(name)).matches());
            table = read.layout();
            rows.add(read.header());
            rows.addAll(read.rows());
        } catch (InvalidLineException invalid) {
            throw new MeasurementException((int) invalid.line(), String.valueOf(invalid.getMessage()));
        }
        // Spreadsheets often have empty columns to the left of a table.
        while (rows.size() > 1 && rows.stream().allMatch(row -> row.cell(0).isEmpty())) {
            rows.replaceAll(
                    row -> new Row(row.line(), row.cells().stream().skip(1).toList()));
        }
        this.givenUnit = givenUnit;
        hasDecimalCommas = rows.stream()
                .flatMap(row -> row.cells().stream())
                .map(TIME::matcher)
                .filter(Matcher::matches)
                .map(time -> time.group(1))
                .anyMatch(number -> number.matches("[0-9]*,[0-9]+")
                        && (table.delimiter() == Delimiter.SEMICOLON
                                || !GROUPED.matcher(number).matches()));
    }

    PingMatrix parse(@Nullable String column) throws MeasurementException {
        Row names = rows.get(0);
        List<Row> body = rows.stream().skip(1).filter(row -> filled(row) > 1).toList();
        if (body.stream().flatMap(row -> row.cells().stream().skip(1)).noneMatch(PingTableParser::isTime)) {
            throw new MeasurementException("found no ping times: expected a matrix with the zones"
                    + " in its first row and column, or the columns from,to,rtt");
        }
        // In a sentence, only "in ms" and "(ms)" state a unit, unlike "one ping per second".
        String titles = table.titles().stream()
                .map(Lines::decoded)
                .flatMap(title -> UNIT_PHRASE.matcher(title).results())
                .map(MatchResult::group)
                .collect(Collectors.joining(" "));
        int from = indexOf(names, FROM);
        int to = indexOf(names, TO);
        if (from >= 0 && to >= 0) {
            readPairs(names, body, from, to, column, titles);
        } else if (body.stream().allMatch(row -> isLabel(row.cell(1)))) {
            readPairs(names, body, 0, 1, column, titles);
        } else if (column != null) {
            throw new MeasurementException("this is a matrix, so it has no column to choose: remove 'column'");
        } else if (names.cells().isEmpty()) {
            throw new MeasurementException(
                    rows.get(0).line(), "the zones are missing: put them in the first row and the first column");
        } else {
            readMatrix(names, body, titles);
        }
        return matrix;
    }

    private void readMatrix(Row header, List<Row> body, String titles) throws MeasurementException {
        List<String> zones = new ArrayList<>(header.cells());
        String corner = PingMatrix.normalized(header.cell(0));
        boolean hasCorner = rows.stream()
                        .noneMatch(row -> row.line() > header.line()
                                && PingMatrix.normalized(row.cell(0)).equals(corner))
                || corner.isEmpty();
        if (!hasCorner) {
            zones.add(0, "");
        }
        matrix.describe(zones.get(0) + " " + titles);
        LatencyUnit named = unitIn(zones.get(0) + " " + titles);

        Set<String> columns = new HashSet<>();
        for (String zone : zones.subList(1, zones.size())) {
            checkNew(zone, columns, header, "column");
        }
        Set<String> seen = new HashSet<>();
        int longest = 0;
        for (Row row : body) {
            checkNew(row.cell(0), seen, row, "row");
            checkWidth(row, zones.size());
            // Rows of a lower triangle grow. If rows shrink, it is unknown which cells are missing.
            int width = Math.min(row.cells().size(), zones.size());
            boolean lacksOnlyDiagonal =
                    width == zones.size() - 1 && zones.get(width).equals(row.cell(0));
            if (width < longest && !lacksOnlyDiagonal) {
                throw new MeasurementException(
                        row.line(),
                        "this row has " + width + " cells, but the header has " + zones.size()
                                + ": keep an empty cell for each missing time");
            }
            longest = Math.max(longest, width);
            for (int i = 1; i < zones.size(); i++) {
                matrix.add(row.cell(0), zones.get(i), nanos(row, i, named));
            }
        }
    }

    private static void checkNew(String zone, Set<String> seen, Row row, String what) throws MeasurementException {
        if (zone.isEmpty()) {
            throw new MeasurementException(row.line(), "a " + what + " has no zone: add a zone name or remove it");
        }
        if (!seen.add(PingMatrix.normalized(zone))) {
            throw new MeasurementException(
                    row.line(), "the zone " + quoted(zone) + " has a second " + what + ": remove one of them");
        }
    }

    private static void checkWidth(Row row, int width) throws MeasurementException {
        if (row.cells().stream().skip(width).anyMatch(cell -> !cell.isEmpty())) {
            throw new MeasurementException(
                    row.line(),
                    "this row has " + row.cells().size() + " cells instead of " + width
                            + ": if the numbers have decimal commas, separate the cells with semicolons");
        }
    }

    private void readPairs(Row header, List<Row> body, int from, int to, @Nullable String column, String titles)
            throws MeasurementException {
        int width = header.cells().isEmpty() ? 3 : header.cells().size();
        for (Row row : body) {
            checkWidth(row, width);
        }
        int times = timeColumn(
                header,
                IntStream.range(0, width)
                        .filter(i -> i != from && i != to && body.stream().anyMatch(row -> isTime(row.cell(i))))
                        .boxed()
                        .toList(),
                column);
        matrix.describe(header.cell(times));
        LatencyUnit named = unitIn(header.cell(times) + " " + titles);
        for (Row row : body) {
            if (row.cell(from).isEmpty() || row.cell(to).isEmpty()) {
                throw new MeasurementException(row.line(), "a zone is missing: each row needs two zones and a time");
            }
            matrix.add(row.cell(from), row.cell(to), nanos(row, times, named));
        }
    }

    private static int timeColumn(Row header, List<Integer> numeric, @Nullable String column)
            throws MeasurementException {
        if (column == null && numeric.size() == 1) {
            return numeric.get(0);
        }
        List<Integer> chosen = numeric.stream()
                .filter(i -> column == null
                        ? TIME_COLUMN
                                .matcher(PingMatrix.normalized(header.cell(i)))
                                .matches()
                        : header.cell(i).equalsIgnoreCase(column))
                .toList();
        if (chosen.size() != 1) {
            throw new MeasurementException(
                    header.line(),
                    (column == null
                                    ? "cannot determine which column contains the times"
                                    : "no column " + quoted(column) + " has times")
                            + ": set 'column' to one of "
                            + numeric.stream().map(i -> quoted(header.cell(i))).collect(Collectors.joining(", ")));
        }
        return chosen.get(0);
    }

    /** Returns the time in a cell; 0 if it has none. */
    private long nanos(Row row, int column, @Nullable LatencyUnit named) throws MeasurementException {
        String cell = row.cell(column);
        if (MISSING.matcher(cell).matches()) {
            return 0;
        }
        Matcher time = TIME.matcher(cell);
        if (!time.matches() || !isTime(cell)) {
            throw new MeasurementException(
                    row.line(),
                    quoted(cell) + " in column " + (column + 1)
                            + " is not a ping time: write a number such as 68.5 or 68.5ms, or leave the cell empty");
        }
        String digits = time.group(1);
        boolean isAmbiguous = GROUPED.matcher(digits).matches() && digits.contains(",") != hasDecimalCommas;
        if (isAmbiguous || !digits.matches("[0-9]*[.,]?[0-9]*")) {
            throw new MeasurementException(
                    row.line(),
                    quoted(cell) + " in column " + (column + 1) + " may have a thousands separator: write all numbers"
                            + " with a decimal point and without thousands separators");
        }
        BigDecimal number = new BigDecimal(digits.replace(',', '.') + (time.group(2) == null ? "" : time.group(2)));
        LatencyUnit unit = LatencyUnit.named(time.group(3));
        if (unit == null) {
            unit = givenUnit != null ? givenUnit : named != null ? named : LatencyUnit.MS;
            if (number.signum() > 0) {
                matrix.setUnit(unit + (givenUnit == null && named == null ? " (assumed)" : ""));
            }
        }
        long nanos = unit.nanos(number);
        if (nanos > LatencyUnit.MAX_NANOS) {
            throw new MeasurementException(
                    row.line(),
                    quoted(cell) + " in column " + (column + 1) + " is more than a day in " + unit
                            + ": correct the number or its unit, or leave the cell empty");
        }
        return nanos;
    }

    /** Returns the unit in a header such as {@code rtt_us} or {@code Latency (ms)}, or null. */
    private static @Nullable LatencyUnit unitIn(String header) {
        for (String word : header.split("[^\\p{L}'’]+|(?<=[a-z])(?=[A-Z])", -1)) {
            // "US" and "us-east-1" are places.
            boolean isPlace = word.equalsIgnoreCase("us") && !header.matches(".*([_(\\[]us|in us|[a-z]Us)(?![-\\w]).*");
            LatencyUnit unit = isPlace ? null : LatencyUnit.named(word);
            if (unit != null) {
                return unit;
            }
        }
        return null;
    }

    private static int indexOf(Row header, Pattern name) {
        return IntStream.range(0, header.cells().size())
                .filter(i -> name.matcher(PingMatrix.normalized(header.cell(i))).matches())
                .findFirst()
                .orElse(-1);
    }

    private static long filled(Row row) {
        return row.cells().stream()
                .filter(cell -> !MISSING.matcher(cell).matches())
                .count();
    }

    private static boolean isLabel(String cell) {
        return !isTime(cell) && !MISSING.matcher(cell).matches();
    }

    private static boolean isTime(String cell) {
        Matcher time = TIME.matcher(cell);
        return time.matches() && (time.group(3).isEmpty() || LatencyUnit.named(time.group(3)) != null);
    }
}
