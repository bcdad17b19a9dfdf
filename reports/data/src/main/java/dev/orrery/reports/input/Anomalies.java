package dev.orrery.reports.input;

import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The lines of a file that were skipped or look suspicious, counted by kind. */
public final class Anomalies {
    private final List<String> general = new ArrayList<>();
    private final Map<String, Occurrences> kinds = new LinkedHashMap<>();

    private static final class Occurrences {
        private final long firstLine;
        private long count;

        Occurrences(long firstLine) {
            this.firstLine = firstLine;
        }
    }

    /** Adds a warning about the whole file. */
    public void add(String warning) {
        general.add(warning);
    }

    /**
     * Counts a line.
     *
     * @param kind the warning, with {@code %s} where the number of lines goes
     */
    public void add(String kind, long line) {
        kinds.computeIfAbsent(kind, first -> new Occurrences(line)).count++;
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(general);
        kinds.forEach((kind, lines) -> warnings.add(kind.replace("%s", Counted.of(lines.count, "line"))
                + (lines.count == 1 ? " (line " : " (first: line ") + lines.firstLine + ")"));
        return warnings;
    }
}
