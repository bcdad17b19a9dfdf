package dev.orrery.reports.keys;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.TextStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The keys in the lines of a list or a table. */
abstract class LineKeys implements KeySource {
    private final Lines lines;
    private final boolean startsAsText;

    LineKeys(TextStream input, boolean anyEnding, int maxLineBytes) {
        lines = new Lines(input.content(), anyEnding, maxLineBytes);
        startsAsText = input.head().indexOf(0) < 0;
    }

    /** Parses the entry that starts with a line, and may continue on the following lines. Returns null if it has no key. */
    abstract @Nullable Entry parse(String line, Lines rest, Anomalies anomalies) throws IOException;

    @Override
    public @Nullable Entry next(Anomalies anomalies) throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            if (startsAsText && line.indexOf(0) >= 0) {
                anomalies.add("kept NUL bytes as part of the key in %s", lines.number());
            }
            Entry parsed = parse(line, lines, anomalies);
            if (parsed != null) {
                return parsed;
            }
        }
        return null;
    }

    @Override
    public long line() {
        return lines.number();
    }
}
