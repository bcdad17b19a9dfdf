package dev.orrery.reports.input;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
        usualWidth = isSingleColumn(lines) ? 1 : delimiter.width(sample);
        isLog = sample.fieldsDirective() >= 0;
        int header = isLog ? sample.fieldsDirective() : findHeader(isName);
        hasHeader = header >= 0;
        first = hasHeader ? header : findFirstRow();
        names = hasHeader ? namesIn(lines.get(first), firstRows()) : List.of();
    }

    /** Returns whether most lines have one cell, and the others can only have a note beside it. */
    private static boolean isSingleColumn(List<List<String>> lines) {
        return isTrueOfMost(lines, cells -> cells.size() == 1)
                && lines.stream()
                        .allMatch(cells -> cells.size() < 2 || cells.get(1).isEmpty());
    }

    /** Returns the cells of a header, up to the first gap that most rows do not reach. A note follows such a gap. */
    private static List<String> namesIn(List<String> header, List<List<String>> rows) {
        int end = IntStream.range(1, header.size())
                .filter(gap -> header.get(gap).isEmpty() && isTrueOfMost(rows, row -> row.size() <= gap))
                .findFirst()
                .orElse(header.size());
        return trimmed(header.subList(0, end), 0);
    }

    private static boolean isTrueOfMost(List<List<String>> rows, Predicate<List<String>> test) {
        return !rows.isEmpty() && 2 * rows.stream().filter(test).count() >= rows.size();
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
                && (isContent(line) ? 2 * cells.size() >= usualWidth : cells.size() == usualWidth)
                && !continuesColumn(line);
    }

    /** Returns whether a cell equals the cells above and below it, so that it is a value and not a name. */
    private boolean continuesColumn(int line) {
        if (line == 0 || line + 1 == lines.size() || lines.get(line).equals(lines.get(line - 1))) {
            return false;
        }
        List<String> cells = lines.get(line);
        return IntStream.range(0, cells.size())
                .filter(column -> !cells.get(column).isEmpty())
                .anyMatch(column -> Stream.of(lines.get(line - 1), lines.get(line + 1))
                        .allMatch(other ->
                                column < other.size() && other.get(column).equals(cells.get(column))));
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
        List<String> cells = withoutNote(delimiter.cells(line, rest));
        // Concatenated files repeat their header.
        if (filled(cells) == 0 || cells.equals(names)) {
            return null;
        }
        if (names.size() > 1 && cells.containsAll(names)) {
            throw new InvalidLineException(number, COLUMNS_CHANGE);
        }
        return cells;
    }

    /** Removes a note, which follows an empty cell or stands in the columns that the first line leaves empty. */
    private List<String> withoutNote(List<String> cells) {
        List<String> top = lines.get(first);
        boolean hasNote = cells.size() > width()
                && (cells.get(width()).isEmpty()
                        || (trimmed(cells, 0).size() <= top.size()
                                && trimmed(top, 0).size() <= width()));
        return hasNote ? cells.subList(0, width()) : cells;
    }

    /** Rejects a line that is as wide as the table, unless it has only words and the rows have numbers. */
    private void rejectRowAboveHeader(int line) throws InvalidLineException {
        List<String> cells = withoutNote(lines.get(line));
        if (line < first
                && isContent(line)
                && !sample.lines().get(line).startsWith("#")
                && filled(cells) == width()
                && (hasNumber(cells) || (width() > 1 && isTrueOfMost(firstRows(), row -> !hasNumber(row))))) {
            throw new InvalidLineException(
                    line + 1L,
                    "this looks like a row, but the header is on line " + firstLine() + "; put a header on the"
                            + " first line, or start a title with '# '");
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
