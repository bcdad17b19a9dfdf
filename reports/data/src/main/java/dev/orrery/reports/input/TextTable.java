package dev.orrery.reports.input;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The header and the rows of a table, as a person, a spreadsheet or a W3C logger writes it. Titles, comments, empty rows
 * and repeated headers are not rows, and notes to the right of the header's last name are not cells.
 */
public final class TextTable {
    private static final String COLUMNS_CHANGE = "the columns change on this line; split the file here";
    private static final Pattern NUMBER = Pattern.compile("[-+]?[.,]?\\d[\\d.,]*([eE][-+]?\\d+)? ?([^ \\d]{0,2}s)?");
    private static final Pattern RULE = Pattern.compile("[-|:+= ]*");
    private static final int MAX_TITLES = 40;

    private final Sample sample;
    private final Delimiter delimiter;
    private final List<List<String>> lines;
    private final int usualWidth;
    private final boolean isLog;

    /** The index of the line with the header or, if there is no header, with the first row. */
    private final int first;

    private final boolean hasHeader;
    private final List<String> names;

    /**
     * Finds the header.
     *
     * @param isName whether the caller knows a cell as the name of a column. Other headers must stand directly above numbers
     */
    public TextTable(Sample sample, Delimiter delimiter, Predicate<String> isName) {
        this.sample = sample;
        this.delimiter = delimiter;
        lines = sample.lines().stream().map(this::split).toList();
        usualWidth = delimiter.width(sample);
        isLog = sample.fieldsDirective() >= 0;
        int header = isLog ? sample.fieldsDirective() : findHeader(isName);
        hasHeader = header >= 0;
        first = hasHeader ? header : findFirstRow();
        names = hasHeader ? trimmed(lines.get(first), 0) : List.of();
    }

    /** Returns the cells of a line that may be the header, which can be a comment. */
    private List<String> split(String line) {
        if (line.startsWith(Sample.FIELDS)) {
            return List.of(line.substring(Sample.FIELDS.length()).trim().split("\\s+", -1));
        }
        return RULE.matcher(line).matches() ? List.of() : delimiter.split(line.replaceFirst("^#+ +", ""));
    }

    private int findHeader(Predicate<String> isName) {
        int limit = Math.min(lines.size(), MAX_TITLES);
        List<Integer> candidates =
                IntStream.range(0, limit).filter(this::mayBeHeader).boxed().toList();
        Comparator<Integer> byCells = Comparator.comparingLong(line -> filled(lines.get(line)));
        int named = candidates.stream()
                .filter(line -> lines.get(line).stream().anyMatch(isName))
                .max(Comparator.<Integer>comparingLong(
                                line -> lines.get(line).stream().filter(isName).count())
                        .thenComparing(byCells))
                .orElse(-1);
        if (named >= 0) {
            return named;
        }
        int numbers = IntStream.range(0, limit)
                .filter(line -> isContent(line) && hasNumber(lines.get(line)) && filled(lines.get(line)) > 1)
                .findFirst()
                .orElse(0);
        List<Integer> above = candidates.stream().filter(line -> line < numbers).toList();
        int widest = above.stream()
                .max(byCells.thenComparing(this::isContent).thenComparing(Comparator.naturalOrder()))
                .orElse(-1);
        // Several full rows without a number are a table of words.
        return above.stream()
                                .filter(line -> isContent(line) && filled(lines.get(line)) == usualWidth)
                                .count()
                        > 1
                ? -1
                : widest;
    }

    /** Returns whether a line is about as wide as the table, and has no number, except in a note beside it. */
    private boolean mayBeHeader(int line) {
        List<String> cells = lines.get(line);
        List<String> start = cells.stream()
                .dropWhile(String::isEmpty)
                .takeWhile(cell -> !cell.isEmpty())
                .toList();
        return !hasNumber(start)
                && !start.stream().skip(1).anyMatch("-"::equals)
                && filled(cells) >= Math.min(2, usualWidth)
                && (isContent(line) ? 2 * cells.size() >= usualWidth : cells.size() == usualWidth);
    }

    /** Rows that spaces separate may have any length. */
    private int findFirstRow() {
        return IntStream.range(0, lines.size())
                .filter(line -> isContent(line)
                        && (delimiter == Delimiter.SPACES || lines.get(line).size() >= usualWidth))
                .findFirst()
                .orElse(0);
    }

    private boolean isContent(int line) {
        return filled(lines.get(line)) > 0
                && !sample.lines().get(line).startsWith("# ")
                && !Sample.namesSeparator(sample.lines().get(line));
    }

    private static boolean hasNumber(List<String> cells) {
        return cells.stream().anyMatch(NUMBER.asMatchPredicate());
    }

    private static long filled(List<String> cells) {
        return cells.stream().filter(cell -> !cell.isEmpty()).count();
    }

    private static List<String> trimmed(List<String> cells, int width) {
        int end = cells.size();
        while (end > width && cells.get(end - 1).isEmpty()) {
            end--;
        }
        return cells.subList(0, end);
    }

    /**
     * Returns the cells of the row that starts with a line, or null if the line is not a row. A row can be shorter or
     * longer than the {@link #width}.
     */
    public @Nullable List<String> row(String line, Lines rest) throws IOException {
        long number = rest.number();
        if (number < firstLine() || (number == firstLine() && hasHeader)) {
            rejectRowAboveHeader((int) number - 1);
            return null;
        }
        if (line.startsWith("#")
                && (isLog || line.startsWith("# ") || split(line).size() < width())) {
            if (line.startsWith(Sample.FIELDS) && !split(line).equals(names)) {
                throw new InvalidLineException(number, COLUMNS_CHANGE);
            }
            return null;
        }
        if (RULE.matcher(line).matches()) {
            return null;
        }
        List<String> cells = trimmed(delimiter.cells(line, rest), width());
        if (cells.size() > width() && cells.size() <= lines.get(first).size()) {
            cells = cells.subList(0, width());
        }
        // Concatenated files repeat their header.
        if (filled(cells) == 0 || cells.equals(names)) {
            return null;
        }
        if (names.size() > 1 && cells.containsAll(names)) {
            throw new InvalidLineException(number, COLUMNS_CHANGE);
        }
        return cells;
    }

    private void rejectRowAboveHeader(int line) throws InvalidLineException {
        List<String> cells = lines.get(line);
        if (line < first && !sample.lines().get(line).startsWith("#") && filled(cells) == width() && hasNumber(cells)) {
            throw new InvalidLineException(
                    line + 1L,
                    "this looks like a row, but the header is on line " + firstLine() + "; move or remove this line");
        }
    }

    public Delimiter delimiter() {
        return delimiter;
    }

    /** Returns whether this is a W3C log. */
    public boolean isLog() {
        return isLog;
    }

    /** Returns the cells of the header, or no cells if the table has no header. */
    public List<String> names() {
        return names;
    }

    /** Returns the number of columns. */
    public int width() {
        return hasHeader ? names.size() : usualWidth;
    }

    /** Returns the number of the line with the header or, if there is no header, with the first row. */
    public long firstLine() {
        return first + 1L;
    }

    /** Returns the lines above the table. */
    public List<String> titles() {
        return sample.lines().subList(0, first);
    }

    /** Returns the cells of the first lines below the header. */
    public List<List<String>> firstRows() {
        return IntStream.range(hasHeader ? first + 1 : first, lines.size())
                .filter(this::isContent)
                .mapToObj(lines::get)
                .toList();
    }
}
