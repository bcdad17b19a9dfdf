package dev.orrery.reports.keys;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.TextStream;
import org.jspecify.annotations.Nullable;

/** A file with one key per line. */
final class PlainList extends LineKeys {
    private final boolean keepsEmptyLines;

    PlainList(TextStream input, boolean anyEnding, boolean keepsEmptyLines) {
        super(input, anyEnding, keepsEmptyLines ? Lines.MAX_BYTES : KeyReader.MAX_LINE_BYTES);
        this.keepsEmptyLines = keepsEmptyLines;
    }

    @Override
    public @Nullable Entry parse(String line, Lines rest, Anomalies anomalies) {
        if (!keepsEmptyLines && line.isBlank()) {
            anomalies.add("skipped %s without a key", rest.number());
            return null;
        } else if (line.isEmpty()) {
            anomalies.add("read the empty key from %s with no text", rest.number());
        } else if (line.indexOf('\r') >= 0) {
            anomalies.add(
                    "kept a carriage return as part of the key in %s, because line endings are mixed", rest.number());
        } else if (isSpace(line.charAt(0)) || isSpace(line.charAt(line.length() - 1))) {
            anomalies.add("kept leading or trailing whitespace as part of the key in %s", rest.number());
        } else if (line.startsWith("# ")) {
            anomalies.add("read what looks like a comment as a key in %s", rest.number());
        }
        return new Entry(line, 1, 0);
    }

    private static boolean isSpace(char unit) {
        return unit == ' ' || unit == '\t';
    }

    @Override
    public String description() {
        return "one key per line";
    }
}
