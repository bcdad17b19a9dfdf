package dev.orrery.scenarios.keys;

import dev.orrery.scenarios.input.Anomalies;
import dev.orrery.scenarios.input.Lines;
import dev.orrery.scenarios.input.TextStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The keys in the lines of a list or a table. */
record LineKeys(Lines lines, KeyFormat format, boolean startsAsText) implements KeySource {
    @Override
    public KeyFormat.@Nullable Entry next(Anomalies anomalies) throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            KeyFormat.Entry parsed = format.parse(withoutTracesOfJoining(line, anomalies), lines, anomalies);
            if (parsed != null) {
                return parsed;
            }
        }
        return null;
    }

    /** Handles the start of a second file that was appended to the first, perhaps in another encoding. */
    private String withoutTracesOfJoining(String line, Anomalies anomalies) {
        if (line.indexOf(0) >= 0 && startsAsText) {
            anomalies.add("found NUL bytes, which suggest mixed encodings, in %s", lines.number());
        }
        if (!line.startsWith(TextStream.UTF_8_MARK)) {
            return line;
        }
        anomalies.add("removed a byte-order mark from %s", lines.number());
        return line.substring(TextStream.UTF_8_MARK.length());
    }

    @Override
    public long line() {
        return lines.number();
    }

    @Override
    public boolean hasBytes() {
        return format.hasBytes();
    }

    @Override
    public String description() {
        return format.description();
    }
}
