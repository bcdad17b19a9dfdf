package dev.orrery.sim.history;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a load test's log, which has one row for each request: a duration instead of an end, and an HTTP status or a flag instead
 * of an outcome. They are read only for latencies. A consistency check must not conclude from a status 500 that a write had no effect.
 */
final class RequestLog {
    /** The field that {@link #durations} adds to each row, in nanoseconds. */
    static final String NANOS = "duration in nanoseconds";

    private static final String K6_METRIC = "metric_name";
    private static final String K6_VALUE = "metric_value";
    private static final List<String> SUCCESSES = List.of("pass", "passed", "done");
    private static final List<String> FAILURES = List.of("error", "err", "ko");

    /** The names that may also have another meaning, so that they count only if all their values are outcomes. */
    private static final List<String> AMBIGUOUS = List.of("result", "state", "code");

    private static final Keyword OK = new Keyword("ok");
    private static final Keyword FAIL = new Keyword("fail");

    private RequestLog() {}

    /** Returns the rows that are requests. The CSV output of k6 also has rows for its other metrics. */
    static List<RecordedEvent> requests(List<RecordedEvent> rows) {
        boolean isOfK6 =
                !rows.isEmpty() && rows.get(0).has(K6_METRIC) && rows.get(0).has(K6_VALUE);
        return isOfK6
                ? rows.stream()
                        .filter(row -> "http_req_duration".equals(row.get(K6_METRIC)))
                        .toList()
                : rows;
    }

    /** Rejects a last row in which a spreadsheet has added up the times, because it would count as a very slow request. */
    static void rejectTotal(HistoryText text, List<RecordedEvent> rows, String column)
            throws UnreadableHistoryException {
        RecordedEvent last = rows.get(rows.size() - 1);
        boolean isLabelled = last.names().stream()
                .anyMatch(name -> last.get(name) instanceof String word && word.matches("(?i)(grand )?totals?:?|sum"));
        if (rows.size() > 2 && isLabelled && last.get(column) instanceof Number total) {
            BigDecimal sum = rows.subList(0, rows.size() - 1).stream()
                    .map(row ->
                            row.get(column) instanceof Number time ? new BigDecimal(time.toString()) : BigDecimal.ZERO)
                    .reduce(BigDecimal.ZERO, BigDecimal::add);
            if (sum.signum() > 0 && EventOrder.compare(sum, total) == 0) {
                throw text.error(last.place(), "this row is the total of the rows above, not a request; remove it");
            }
        }
    }

    /** Adds {@link #NANOS} to all rows, and returns the column that it came from; null if there is none. */
    static @Nullable String durations(HistoryText text, List<RecordedEvent> rows, Collection<String> columns)
            throws UnreadableHistoryException {
        List<String> found = columns.contains(K6_METRIC) && columns.contains(K6_VALUE)
                ? List.of(K6_VALUE)
                : FieldRole.DURATION.among(columns);
        if (found.isEmpty()) {
            return null;
        }
        String column = found.get(0);
        boolean isOfJMeter = column.equals("elapsed") && columns.contains("timeStamp");
        String unit = isOfJMeter || column.equals(K6_VALUE) ? "ms" : FieldRole.unit(column);
        for (RecordedEvent row : rows) {
            Object value = row.get(column);
            if (unit.isEmpty()) {
                throw text.error(
                        row.placeOf(column),
                        "the unit of '" + column + "' is unknown; add it to the column's name, as in " + column
                                + "_ms");
            }
            Long nanos = value instanceof Long || value instanceof BigDecimal
                    ? EventTimes.nanos((Number) value, unit)
                    : null;
            if (nanos == null || nanos < 0) {
                throw text.error(
                        row.placeOf(column),
                        "'" + column + "' must be a duration of at least 0 " + unit + " and at most 292 years");
            }
            row.set(NANOS, nanos);
        }
        return column;
    }

    /** Replaces the values in the column of outcomes with Jepsen's types, and returns that column; null if there is none. */
    static @Nullable String outcomes(HistoryText text, List<RecordedEvent> rows, Collection<String> columns)
            throws UnreadableHistoryException {
        for (String column : FieldRole.STATUS.among(columns)) {
            String name = column.toLowerCase(Locale.ROOT);
            // Load generators write the status 0 if there was no response, but in gRPC it means success.
            boolean isHttp = rows.stream().anyMatch(row -> row.get(column) instanceof Long code && code >= 100);
            RecordedEvent other = rows.stream()
                    .filter(row -> row.get(column) != null && outcome(row.get(column), name, isHttp) == null)
                    .findFirst()
                    .orElse(null);
            if (other == null) {
                rows.forEach(row -> row.set(column, outcome(row.get(column), name, isHttp)));
                return column;
            }
            if (!AMBIGUOUS.contains(name)) {
                throw text.error(
                        other.placeOf(column),
                        "this " + column
                                + " is not a known outcome; use ok, fail, timeout, true, false or an HTTP status,"
                                + " or rename the column to ignore it");
            }
        }
        return null;
    }

    private static @Nullable Keyword outcome(@Nullable Object value, String column, boolean isHttp) {
        if (value instanceof String || value instanceof Keyword) {
            String word = EdnWriter.plainText(value).toLowerCase(Locale.ROOT);
            return SUCCESSES.contains(word) ? OK : FAILURES.contains(word) ? FAIL : EventFields.type(word);
        }
        if (column.equals("result")) {
            // A number or a flag in this column is the value that the operation returned.
            return null;
        }
        if (value instanceof Long code && FieldRole.SUCCESS.rank(column) >= 0) {
            return code == 1 ? OK : code == 0 ? FAIL : null;
        }
        if (value instanceof Long code && isHttp && (code == 0 || (code >= 100 && code < 600))) {
            return code > 0 && code < 400 ? OK : FAIL;
        }
        return value instanceof Boolean succeeded ? (succeeded ? OK : FAIL) : null;
    }
}
