package dev.orrery.scenarios.log;

import dev.orrery.scenarios.input.Anomalies;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules by which a dialect's requests differ from its other rows. */
final class RowFilter {
    private final Columns columns;
    private final Anomalies anomalies;

    /** The field that says what a row is, or -1. */
    private final int kind;

    final JMeterSamples jmeter;
    private long dropped;

    RowFilter(Columns columns, Anomalies anomalies) {
        this.columns = columns;
        this.anomalies = anomalies;
        List<String> names = columns.rows.names();
        kind = switch (columns.dialect) {
            case K6_CSV -> names.indexOf("metric_name");
            case K6_JSON -> names.indexOf("metric");
            case JMETER -> names.indexOf("responseMessage");
            case CADDY -> names.indexOf("logger");
            default -> -1;
        };
        jmeter = new JMeterSamples(columns, anomalies);
    }

    /** Returns whether the current row is a request, and otherwise counts it as skipped. */
    boolean accepts(long line) {
        String value = kind < 0 ? "" : columns.rows.get(kind);
        String skipped = switch (columns.dialect) {
            case K6_CSV, K6_JSON -> ofK6(value);
            case JMETER -> jmeter.skipped(value, line);
            // The error log repeats the request, its duration and its status.
            case CADDY -> value.startsWith("http.log.access") ? null : "skipped %s from other loggers";
            case HAPROXY -> {
                if (columns.get(LogField.DURATION).startsWith("+")) {
                    anomalies.add("option logasap omits the transfer of the response from the duration in %s", line);
                }
                yield null;
            }
            case ENVOY ->
                columns.get(LogField.REQUEST).equals("- - -")
                                || (columns.has(LogField.METHOD)
                                        && columns.get(LogField.METHOD).isEmpty()
                                        && columns.get(LogField.STATUS).equals("0"))
                        ? "skipped %s with a TCP connection"
                        : null;
            default ->
                columns.rows instanceof JsonRows
                                && columns.has(LogField.DURATION)
                                && Stream.of(
                                                LogField.DURATION,
                                                LogField.STATUS,
                                                LogField.SUCCESS,
                                                LogField.ERROR,
                                                LogField.URL,
                                                LogField.START)
                                        .allMatch(field -> columns.get(field).isEmpty())
                        ? "skipped %s without a request"
                        : null;
        };
        if (skipped != null) {
            anomalies.add(skipped, line);
        }
        return skipped == null;
    }

    private @Nullable String ofK6(String metric) {
        String value = columns.rows.number(columns.indices(LogField.DURATION)[0]);
        if (metric.equals("dropped_iterations") && value.matches("\\d{1,15}(\\.0*)?")) {
            dropped += new BigDecimal(value).longValue();
            return "found %s with dropped iterations, which were never sent";
        }
        return metric.equals("http_req_duration") && !value.isEmpty()
                ? null
                : "skipped %s with other metrics than http_req_duration";
    }

    long dropped() {
        return dropped;
    }
}
