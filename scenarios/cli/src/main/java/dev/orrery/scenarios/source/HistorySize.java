package dev.orrery.scenarios.source;

import dev.orrery.reports.text.Format;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The size of a recorded history, estimated from its decompressed start.
 *
 * @param operations the number of operations; 0 if it is unknown
 * @param neededBytes the minimum memory to read and check them
 */
public record HistorySize(long operations, long neededBytes) {
    /** The unknown size of standard input. */
    static final HistorySize UNKNOWN = new HistorySize(0, 0);

    /** The memory for both events of an operation while the text is read, and for the operation itself. */
    private static final long BYTES_PER_OPERATION = 250;

    private static final String INVOCATION = "invoke";
    private static final double GIGA = 1 << 30;

    /** Returns the size of a text in bytes, given its start. In a format without invocations, a line counts as an operation. */
    static HistorySize of(String sample, long size) {
        long found = count(sample, INVOCATION);
        long operations = (found > 0 ? found : count(sample, "\n")) * size / Math.max(1, sample.length());
        return new HistorySize(operations, size + BYTES_PER_OPERATION * operations);
    }

    private static long count(String text, String word) {
        return Pattern.compile(word).matcher(text).results().count();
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
