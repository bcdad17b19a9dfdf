package dev.orrery.reports.input;

import dev.orrery.sim.check.Counted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The lines of a file that were skipped or look suspicious, counted by kind. */
public final class Anomalies {
    /** A result is in doubt if more than one in this many requests is missing or may belong elsewhere. */
    public static final int REQUESTS_PER_STRAY = 100;

    private final List<String> general = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private final Map<String, Occurrences> kinds = new LinkedHashMap<>();

    private static final class Occurrences {
        private final long firstLine;
        private long count;
        private long omittedRequests;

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

    /** Adds a warning about the whole file, which is also a {@linkplain #doubts doubt}. */
    public void doubt(String warning) {
        add(warning);
        doubts.add(warning);
    }

    /** Counts a skipped line that has no key, with the number of requests that it stands for. */
    public void omit(String kind, long line, long requests) {
        add(kind, line);
        kinds.computeIfAbsent(kind, first -> new Occurrences(line)).omittedRequests += requests;
    }

    /** Returns whether too many requests were omitted for a pass. One is tolerated, because the last line of a live log may be incomplete. */
    public static boolean areTooMany(long omitted, long kept) {
        return omitted > Math.max(1, kept / REQUESTS_PER_STRAY);
    }

    /** Returns the reasons why a number of kept requests may not be the file's load, each with a fix. */
    public List<String> doubts(long kept) {
        List<String> all = new ArrayList<>(doubts);
        long omitted = kinds.values().stream()
                .mapToLong(lines -> lines.omittedRequests)
                .sum();
        if (areTooMany(omitted, kept)) {
            all.add("the load omits " + Counted.of(omitted, "request")
                    + " without a key; add the missing keys, or remove those lines");
        }
        return all;
    }

    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(general);
        kinds.forEach((kind, lines) -> warnings.add(kind.replace("%s", Counted.of(lines.count, "line"))
                + (lines.count == 1 ? " (line " : " (first: line ") + lines.firstLine + ")"));
        return warnings;
    }
}
