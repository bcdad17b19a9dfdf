package dev.orrery.reports.input;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of a table, with quotes as in RFC 4180. Whitespace around a cell is ignored. The caller supplies the lines,
 * because titles and comments between the rows do not follow these rules.
 */
public final class CsvRow {
    /** The message for a row that is still {@linkplain #isOpen open} at the end of the file. */
    public static final String NEVER_CLOSED = "a quoted cell starts on this line and is never closed;"
            + " add the closing quote, and write a quote inside a cell as \"\"";

    private static final Pattern QUOTED = Pattern.compile("[^\"]*+\"(?:[^\"]++|\"\")*+\"");

    /**
     * A cell.
     *
     * @param text the content, without its quotes
     * @param offset the index in the row at which the cell starts
     */
    public record Cell(String text, boolean quoted, int offset) {}

    private final char separator;
    private final List<Cell> cells = new ArrayList<>();
    private String row;

    /** The index in the row at which the next cell starts. */
    private int next;

    /** The lines that an open cell has gained; null if no further line can complete the row. */
    private @Nullable StringBuilder continuation;

    /**
     * Splits the first line of a row.
     *
     * @param line the line without its ending
     * @param separator the character between cells. A space stands for any number of spaces
     */
    public CsvRow(String line, char separator) {
        this.separator = separator;
        row = line;
        split();
    }

    /** Returns whether a quoted cell lacks its closing quote, so that the row needs the next line. */
    public boolean isOpen() {
        return next <= row.length();
    }

    /** Returns the index in an open row of the quote that is not closed. */
    public int openQuote() {
        return row.indexOf('"', next);
    }

    /** Continues an open row with a line break and the line after it. */
    public void append(String breakAndLine) {
        if (continuation == null) {
            return;
        }
        continuation.append(breakAndLine);
        if (breakAndLine.replace("\"\"", "").contains("\"")) {
            row += continuation;
            continuation = null;
            split();
        }
    }

    /** Returns the complete cells, in a list that the caller may change. */
    public List<Cell> cells() {
        return cells;
    }

    /** Returns the content of the complete cells. */
    public List<String> texts() {
        List<String> texts = new ArrayList<>(cells.size());
        for (Cell cell : cells) {
            texts.add(cell.text());
        }
        return texts;
    }

    private void split() {
        while (row.indexOf('"', next) >= 0 && !tokenizeRest()) {
            Matcher quoted = QUOTED.matcher(row).region(next, row.length());
            if (!quoted.lookingAt()) {
                continuation = new StringBuilder();
                return;
            }
            if (quoted.group().contains("\n") || (separator != ' ' && row.charAt(quoted.end() - 2) == separator)) {
                // The second quote opens a later cell, so the first quote was never closed.
                return;
            }
            // TSV files and logs do not escape quotes, so a cell such as "new york" hotels is taken literally.
            addPlain(row.substring(next, endOfCell(quoted.end())));
        }
        // Without quotes there is nothing to parse, and a parser for each row would dominate the time to read a large
        // file.
        while (next <= row.length()) {
            addPlain(row.substring(next, endOfCell(next)));
        }
    }

    /** Adds the remaining cells. Returns false at a cell that starts with a quote but does not end with a quote. */
    private boolean tokenizeRest() {
        try {
            CsvReader.builder()
                    .fieldSeparator(separator)
                    .trimWhitespacesAroundQuotes(true)
                    .allowUnclosedQuote(false)
                    .maxBufferSize(Integer.MAX_VALUE)
                    .ofSingleCsvRecord(new Collector(), row.substring(next));
            return true;
        } catch (CsvParseException invalid) {
            if (invalid.getCause() instanceof Error fatal) {
                throw fatal;
            }
            return false;
        }
    }

    private void addPlain(String raw) {
        String text = raw.strip();
        if (separator != ' ' || !text.isEmpty()) {
            cells.add(new Cell(
                    text, false, next + raw.length() - raw.stripLeading().length()));
        }
        next += raw.length() + 1;
    }

    private void addQuoted(String text) {
        int start = row.indexOf('"', next);
        cells.add(new Cell(text, true, start));
        String escaped = text.indexOf('"') < 0 ? text : text.replace("\"", "\"\"");
        next = endOfCell(start + escaped.length() + 2) + 1;
    }

    private int endOfCell(int from) {
        int end = row.indexOf(separator, from);
        return end < 0 ? row.length() : end;
    }

    /** The receiver of the library's cells. */
    private final class Collector extends AbstractBaseCsvCallbackHandler<CsvRow> {
        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            String text = new String(buffer, offset, length);
            if (quoted) {
                addQuoted(text);
            } else {
                addPlain(text);
            }
        }

        @Override
        protected CsvRow buildRecord() {
            return CsvRow.this;
        }
    }
}
