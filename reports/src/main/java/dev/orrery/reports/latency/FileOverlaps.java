package dev.orrery.reports.latency;

import dev.orrery.reports.text.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A search for log files that start with the requests of another file, as a copy, an excerpt or a later download does. */
final class FileOverlaps {
    /** Fewer requests can be equal by chance, for example the health checks of two servers. */
    private static final int MIN_REQUESTS = 10;

    /** The requests of a file, as a range of the table. {@code until} is exclusive. */
    record Range(String name, int from, int until) {
        int size() {
            return until - from;
        }
    }

    private record Row(long start, long duration, int endpoint, int server) {}

    /**
     * The request by which a file is recognised: the first with another timestamp. The first timestamp is no evidence, because a log can
     * be rotated between equal lines.
     *
     * @param offset the request's index in the file; 0 if the file has only one timestamp
     */
    private record Anchor(Range file, int offset) {}

    private final RequestTable table;
    private final Map<Row, List<Anchor>> anchors = new HashMap<>();
    private final Map<Range, String> found = new LinkedHashMap<>();

    private FileOverlaps(RequestTable table) {
        this.table = table;
    }

    /** Returns a sentence for each file with requests that count twice. */
    static List<String> in(RequestTable table) {
        FileOverlaps search = new FileOverlaps(table);
        if (table.files.size() > 1) {
            table.files.forEach(search::addAnchor);
            table.files.forEach(search::scan);
        }
        return List.copyOf(search.found.values());
    }

    private void addAnchor(Range file) {
        int request = newTimestamps(file).skip(1).findFirst().orElse(file.from());
        anchors.computeIfAbsent(row(request), unused -> new ArrayList<>()).add(new Anchor(file, request - file.from()));
    }

    private void scan(Range original) {
        newTimestamps(original).forEach(request -> {
            for (Anchor anchor : anchors.getOrDefault(row(request), List.of())) {
                if (request - anchor.offset() >= original.from() && !found.containsKey(anchor.file())) {
                    compare(anchor, original, request - anchor.offset());
                }
            }
        });
    }

    /** Compares the start of the anchor's file with the original from a request on, until either file ends. */
    private void compare(Anchor anchor, Range original, int from) {
        Range copy = anchor.file();
        // Two files with the same start match each other, and are reported once.
        if (from == original.from() && copy.from() <= from) {
            return;
        }
        int shared = Math.min(copy.size(), original.until() - from);
        boolean isWhole = shared == copy.size() && shared == original.size();
        if ((isWhole || (anchor.offset() > 0 && shared >= MIN_REQUESTS))
                && IntStream.range(0, shared).allMatch(i -> row(from + i).equals(row(copy.from() + i)))) {
            found.put(
                    copy,
                    isWhole
                            ? copy.name() + " has the same requests as " + original.name()
                                    + ", so they count twice; omit one file"
                            : "the first " + Format.count(shared, "request") + " of " + copy.name() + " are also in "
                                    + original.name() + ", so they count twice; remove them from one file");
        }
    }

    /** Returns a file's first request, and each request with another start than the previous request. */
    private IntStream newTimestamps(Range file) {
        return IntStream.range(file.from(), file.until())
                .filter(request -> request == file.from() || table.start(request) != table.start(request - 1));
    }

    private Row row(int request) {
        return new Row(table.start(request), table.duration(request), table.endpoint(request), table.server(request));
    }
}
