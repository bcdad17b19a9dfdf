package dev.orrery.reports.log;

import dev.orrery.reports.input.Anomalies;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The selection of JMeter's rows that counts each request once, although transactions and sub-samples repeat it. */
final class JMeterSamples {
    private static final String TRANSACTION = "Number of samples in transaction";
    private static final Pattern SUB_SAMPLE = Pattern.compile("-\\d[-\\d]*");

    /** A sample whose sub-samples may follow. */
    private record Parent(String label, long end) {}

    private final Columns columns;
    private final Anomalies anomalies;
    private final boolean onlyTransactions;
    private final int threadField;
    private final int idleField;

    // All times are in milliseconds.
    private final Map<String, Long> lastStartByThread = new LinkedHashMap<>();
    private final Map<String, Parent> parentByThread = new LinkedHashMap<>();

    /** The transactions directly above the current row whose samples may still follow. */
    private long openTransactions;

    private String openThread = "";
    private long openUntil;
    private long withoutSamples;

    JMeterSamples(Columns columns, Anomalies anomalies) {
        this.columns = columns;
        this.anomalies = anomalies;
        threadField = columns.rows.indexOf("threadName");
        idleField = columns.rows.indexOf("IdleTime");
        onlyTransactions = columns.values("responseMessage")
                        .filter(message -> message.startsWith(TRANSACTION))
                        .count()
                == columns.sampleSize();
    }

    /** Returns why the current row is skipped, or null if it is a request. */
    @Nullable
    String skipped(String message, long line) {
        String thread = columns.get(threadField);
        long start = millis(columns.get(LogField.TIME));
        long end = start + millis(columns.get(LogField.DURATION));
        if (!thread.equals(openThread) || start > openUntil) {
            withoutSamples += openTransactions;
            openTransactions = 0;
        }
        if (message.startsWith(TRANSACTION)) {
            if (!onlyTransactions) {
                if (lastStartByThread.getOrDefault(thread, -1L) < start && !message.startsWith(TRANSACTION + " : 0,")) {
                    openTransactions++;
                    openThread = thread;
                    openUntil = end + millis(columns.get(idleField)) - 1;
                }
                return "skipped %s with a transaction, which is the sum of other requests";
            }
            anomalies.add("counted %s with a whole transaction as one request each", line);
        }
        openTransactions = 0;
        lastStartByThread.put(thread, start);
        String label = columns.get(LogField.LABEL);
        Parent parent = parentByThread.get(thread);
        if (label.equals("Debug Sampler")) {
            return "skipped %s from a Debug Sampler";
        } else if (parent != null
                && start < parent.end
                && label.startsWith(parent.label)
                && SUB_SAMPLE.matcher(label.substring(parent.label.length())).matches()) {
            return "skipped %s with a sub-sample, such as a redirect, which its parent sample includes";
        }
        parentByThread.put(thread, new Parent(label, end));
        return null;
    }

    /** Returns the number of skipped transactions whose requests are not in the log. */
    long withoutSamples() {
        return withoutSamples + openTransactions;
    }

    /** Returns 0 for a formatted date. */
    private static long millis(String value) {
        long millis = 0;
        for (int at = 0; at < value.length(); at++) {
            if (!Character.isDigit(value.charAt(at))) {
                return 0;
            }
            millis = 10 * millis + (value.charAt(at) - '0');
        }
        return millis;
    }
}
