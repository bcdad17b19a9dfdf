package dev.orrery.scenarios.source;

import dev.orrery.reports.input.Lines;
import dev.orrery.reports.text.Format;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The size of a recorded history, estimated from the beginning of its file.
 *
 * @param operations the number of operations; 0 if it is unknown
 * @param neededBytes the minimum memory to read and check them
 */
public record HistorySize(long operations, long neededBytes) {
    /** The unknown size of standard input. */
    static final HistorySize UNKNOWN = new HistorySize(0, 0);

    private static final int SAMPLE_BYTES = 1 << 16;

    /** The memory for both events of an operation while the text is read, and for the operation itself. */
    private static final long BYTES_PER_OPERATION = 250;

    private static final String INVOCATION = "invoke";
    private static final double GIGA = 1 << 30;

    /** Returns the size of a file. In a format without invocations, a line counts as an operation. */
    static HistorySize of(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            // A sample from a pipe would be missing from the history.
            return UNKNOWN;
        }
        long size = Files.size(file);
        try (InputStream in = Files.newInputStream(file)) {
            String sample = new String(in.readNBytes(SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
            // A JSON or EDN document needs no line breaks.
            if (size > Lines.MAX_BYTES && !sample.matches("(?s)[^\\w]*[\\[{(].*")) {
                new Lines(
                                new SequenceInputStream(
                                        new ByteArrayInputStream(sample.getBytes(StandardCharsets.ISO_8859_1)), in),
                                true,
                                Lines.MAX_BYTES)
                        .next();
            }
            long found = count(sample, INVOCATION);
            long operations = (found > 0 ? found : count(sample, "\n")) * size / Math.max(1, sample.length());
            return new HistorySize(operations, size + BYTES_PER_OPERATION * operations);
        }
    }

    private static long count(String text, String word) {
        long count = 0;
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            count++;
        }
        return count;
    }

    /** Returns whether this much memory is certainly too little. */
    boolean exceeds(long heapBytes) {
        return neededBytes > heapBytes;
    }

    /** Returns the message for a heap that is too small: {@code some 1,000,000 operations need about 0.5 GB of memory, …}. */
    public String tooLargeFor(long heapBytes) {
        long least = Math.max(neededBytes + neededBytes / 4, heapBytes + heapBytes / 2);
        String what = operations == 0
                ? "this history needs"
                : "roughly " + Format.count(rounded(operations)) + " operations need";
        return what + " about " + size(least) + " of memory, but the JVM heap is limited to "
                + size(heapBytes)
                + "; increase it, for example with JAVA_TOOL_OPTIONS=-Xmx" + (long) Math.ceil(least / GIGA)
                + "g, or check only some of the keys";
    }

    /** Rounds to two digits; the others are not known. */
    private static long rounded(long count) {
        long unit = 1;
        while (count / unit >= 100) {
            unit *= 10;
        }
        return (count + unit / 2) / unit * unit;
    }

    private static String size(long bytes) {
        return bytes < GIGA / 10 ? (bytes >> 20) + " MB" : String.format(Locale.ROOT, "%.1f GB", bytes / GIGA);
    }
}
