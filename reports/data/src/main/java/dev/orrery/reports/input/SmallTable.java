package dev.orrery.reports.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A whole {@link TextTable} in memory, with decoded cells.
 *
 * @param header a row without cells if the table has no header
 */
public record SmallTable(TextTable layout, Row header, List<Row> rows) {

    /** A row of decoded cells, and the number of its line from 1. */
    public record Row(int line, List<String> cells) {
        /** Returns a cell, or an empty string if the row has no such column. */
        public String cell(int column) {
            return column >= 0 && column < cells.size() ? cells.get(column) : "";
        }
    }

    /** Reads a table, in which each line that starts with # is a comment. */
    public static SmallTable read(String text, Predicate<String> isName) throws InvalidLineException {
        // Markdown emphasizes names, and web pages have no-break spaces.
        byte[] bytes = text.replace("**", "").replaceAll("[\\h&&[^\\t]]", " ").getBytes(UTF_8);
        Sample sample = Sample.of(new String(bytes, ISO_8859_1));
        TextTable table =
                new TextTable(sample, Objects.requireNonNullElse(Delimiter.detect(sample), Delimiter.COMMA), isName);
        Lines lines = new Lines(new ByteArrayInputStream(bytes), true, Lines.MAX_BYTES);
        List<Row> rows = new ArrayList<>();
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                long number = lines.number();
                List<String> cells = line.strip().startsWith("#") ? null : table.row(line, lines);
                if (cells != null) {
                    rows.add(decoded(number, cells));
                }
            }
        } catch (InvalidLineException invalid) {
            throw invalid;
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new SmallTable(table, decoded(table.firstLine(), table.names()), rows);
    }

    private static Row decoded(long line, List<String> cells) {
        return new Row(
                (int) line,
                cells.stream()
                        .map(cell -> Lines.decoded(cell).replace('\n', ' ').strip())
                        .toList());
    }
}
