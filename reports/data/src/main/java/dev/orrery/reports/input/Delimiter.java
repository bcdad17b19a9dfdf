package dev.orrery.reports.input;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The separator of a table's cells. */
public enum Delimiter {
    TAB('\t', "TSV"),
    SEMICOLON(';', "CSV with semicolons"),
    COMMA(',', "CSV"),
    PIPE('|', "table separated by |"),
    /** Any number of spaces, as in the output of {@code uniq -c}. */
    SPACES(' ', "table separated by spaces");

    private final char separator;
    private final String format;

    Delimiter(char separator, String format) {
        this.separator = separator;
        this.format = format;
    }

    /** Returns the delimiter that splits most lines, preferring one that splits them evenly; null if none does. */
    public static @Nullable Delimiter detect(Sample sample) {
        if (sample.fieldsDirective() >= 0) {
            return sample.mostly(line -> line.indexOf('\t') >= 0) ? TAB : SPACES;
        }
        Delimiter best = null;
        long bestLines = 0;
        boolean isClear = false;
        for (Delimiter delimiter : values()) {
            if (sample.lines().stream()
                    .limit(1)
                    .anyMatch(line -> Sample.namesSeparator(line) && line.contains("=" + delimiter.separator))) {
                return delimiter;
            }
            if (delimiter == SPACES && isClear) {
                break;
            }
            List<Integer> widths = delimiter.widths(sample);
            int lines = Collections.frequency(widths, mostFrequent(widths));
            long split = widths.stream().filter(cells -> cells > 1).count();
            if (lines > bestLines && 2 * split > widths.size()) {
                best = delimiter;
                bestLines = lines;
                isClear = 2 * lines >= widths.size() || split == widths.size();
            }
        }
        return best;
    }

    /** Returns the most frequent number of cells in a line, not counting single cells; 1 if there are only those. */
    int width(Sample sample) {
        return mostFrequent(widths(sample));
    }

    private static int mostFrequent(List<Integer> widths) {
        Map<Integer, Integer> lines = new TreeMap<>();
        widths.stream().filter(cells -> cells > 1).forEach(cells -> lines.merge(cells, 1, Integer::sum));
        return lines.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(1);
    }

    /** Returns, for each line, the number of cells in the row that it belongs to; 0 if its quote is never closed. */
    private List<Integer> widths(Sample sample) {
        List<String> lines = sample.content();
        List<Integer> widths = new ArrayList<>();
        while (widths.size() < lines.size()) {
            int next = widths.size();
            CsvRow row = row(lines.get(next++));
            while (row.isOpen() && next < lines.size()) {
                row.append("\n" + lines.get(next++));
            }
            widths.addAll(
                    row.isOpen()
                            ? List.of(0)
                            : Collections.nCopies(
                                    next - widths.size(), row.cells().size()));
        }
        return widths;
    }

    /** Returns the cells of a line, or no cells if a quoted cell continues on the next line. */
    List<String> split(String line) {
        CsvRow row = row(line);
        return row.isOpen() ? List.of() : row.texts();
    }

    /** Returns the character between cells. */
    public char separator() {
        return separator;
    }

    /** Returns the cells of the row that starts with a line. A quoted cell may continue on the following lines. */
    List<String> cells(String line, Lines rest) throws IOException {
        long start = rest.number();
        CsvRow row = row(line);
        int length = line.length();
        while (row.isOpen()) {
            String next = rest.next();
            if (next == null || length > rest.maxBytes()) {
                throw new InvalidLineException(start, CsvRow.NEVER_CLOSED);
            }
            row.append("\n" + next);
            length += 1 + next.length();
        }
        return row.texts();
    }

    private CsvRow row(String line) {
        return new CsvRow(line, separator);
    }

    @Override
    public String toString() {
        return format;
    }
}
