package dev.orrery.reports.text;

import dev.orrery.sim.history.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Lays out text for people: aligned fields, tables, and lines of a maximum width. */
public final class TextLayout {
    /** The indentation of everything below a heading. */
    public static final String INDENT = "  ";

    /** The column of a field's value, after the indentation. */
    private static final int FIELD_COLUMN = 12;

    /** The escape sequence of a colour or another style. */
    private static final Pattern STYLE = Pattern.compile("\u001b\\[[0-9;]*m");

    private static final Pattern WORD_START = Pattern.compile("(?<= )(?=[^ ])");

    /** A line that must not be broken: a command to copy, also as a field, or an excerpt of a file with the mark below it. */
    private static final Pattern UNBREAKABLE =
            Pattern.compile(" +(\\S+ +)?('[^']*orrery'|\\S*orrery(\\.cmd)?) [a-z-]+ \\S.*|[ 0-9]+ \\| .*");

    /** The least width of a text beside a name, in columns. */
    private static final int MIN_TEXT_COLUMNS = 20;

    private TextLayout() {}

    /** Returns a text with spaces at its end, at least as long as the width. */
    public static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /** Returns the line of a named value; the values of several fields are aligned. Control characters are escaped, so the value can have no colours. */
    public static String field(String name, String value) {
        return INDENT + padded(name, FIELD_COLUMN - 1) + " " + ControlCharacters.escapeInLines(value);
    }

    /** Adds a field with several values, each on its own line. */
    public static void addField(List<String> lines, String name, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            lines.add(field(i == 0 ? name : "", values.get(i)));
        }
    }

    /** Returns the lines of a named value that is wrapped at a width. */
    public static List<String> field(String name, String value, int width) {
        return entry(INDENT, FIELD_COLUMN, name, value, width);
    }

    /**
     * Returns a name, followed by a text that is wrapped in a column of its own.
     *
     * @param column the column of the text, after the indentation; a longer name pushes the text to the right
     * @param width the maximum width of a line; if the name leaves less than {@value #MIN_TEXT_COLUMNS} columns, the text is below it
     */
    public static List<String> entry(String indent, int column, String name, String text, int width) {
        String margin = indent + padded(name, column - 1) + " ";
        List<String> entry = new ArrayList<>();
        if (width - margin.length() < MIN_TEXT_COLUMNS) {
            entry.add(indent + name);
            margin = indent + INDENT.repeat(2);
        }
        for (String line : wrap(text, width - margin.length())) {
            entry.add(margin + line);
            margin = " ".repeat(margin.length());
        }
        return entry;
    }

    /**
     * Returns the lines of a table, the heading first. Each column is as wide as its widest cell.
     *
     * @param left the number of columns that are aligned to the left; the others are aligned to the right, as numbers are
     */
    public static List<String> table(List<String> heading, List<List<String>> body, int left) {
        List<List<String>> rows = new ArrayList<>(List.of(heading));
        rows.addAll(body);
        int[] widths = IntStream.range(0, heading.size())
                .map(column -> width(rows, column))
                .toArray();
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder(" ");
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                String space = " ".repeat(widths[column] - cell.length());
                line.append(' ')
                        .append(column < left ? cell + space : space + cell)
                        .append(' ');
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    }

    /** Returns the first line of a message, with the second one if the first one ends in a colon. */
    public static String headline(String message) {
        List<String> lines = message.lines().map(String::strip).toList();
        if (lines.isEmpty()) {
            return "";
        }
        return lines.get(0).endsWith(":") && lines.size() > 1 ? lines.get(0) + " " + lines.get(1) : lines.get(0);
    }

    /**
     * Returns a text of several lines, wrapped at a width, with LF at the end of each line. Each line keeps its indentation.
     */
    public static String wrapAll(String text, int width) {
        StringBuilder wrapped = new StringBuilder();
        for (String line : text.lines().toList()) {
            String words = line.stripLeading();
            String indent = " ".repeat(line.length() - words.length());
            for (String piece : wrap(words, width - indent.length())) {
                wrapped.append(piece.isEmpty() ? "" : indent).append(piece).append('\n');
            }
        }
        return wrapped.toString();
    }

    /**
     * Returns the lines in which a terminal of a width shows a line, broken between words. The later ones begin below the value if the line is a
     * field, and are indented otherwise. A command or an excerpt of a file stays one line.
     */
    public static List<String> fit(String line, int width) {
        if (shown(line) <= width
                || UNBREAKABLE.matcher(STYLE.matcher(line).replaceAll("")).matches()) {
            return List.of(line);
        }
        int indent = hanging(line, width);
        List<String> lines = new ArrayList<>();
        StringBuilder current = new StringBuilder();
        for (String word : WORD_START.split(line, -1)) {
            boolean isBegun = !current.toString().isBlank();
            boolean fitsBelow = indent + shown(word.stripTrailing()) <= width;
            if (isBegun && fitsBelow && shown(current + word.stripTrailing()) > width) {
                lines.add(current.toString().stripTrailing());
                current = new StringBuilder(" ".repeat(indent));
            }
            current.append(word);
        }
        lines.add(current.toString());
        return lines;
    }

    private static int hanging(String line, int width) {
        String plain = STYLE.matcher(line).replaceAll("");
        int value = INDENT.length() + FIELD_COLUMN;
        int indent = plain.length() - plain.stripLeading().length();
        boolean isField = (indent == INDENT.length() || indent == value)
                && plain.length() > value
                && plain.charAt(value - 1) == ' '
                && plain.charAt(value) != ' ';
        return Math.min(isField ? value : indent + 2 * INDENT.length(), width / 2);
    }

    /** Returns the number of characters that a terminal shows of a line, which may have colours. */
    private static int shown(String line) {
        return STYLE.matcher(line).replaceAll("").length();
    }

    /** Returns the pieces of a line, broken between words; at least one. Only a longer word exceeds the width. */
    public static List<String> wrap(String line, int width) {
        List<String> pieces = new ArrayList<>();
        String rest = line;
        while (rest.length() > width) {
            int end = rest.lastIndexOf(' ', width);
            if (end <= 0) {
                end = rest.indexOf(' ');
            }
            if (end <= 0) {
                break;
            }
            pieces.add(rest.substring(0, end).stripTrailing());
            rest = rest.substring(end).stripLeading();
        }
        pieces.add(rest);
        return pieces;
    }
}
