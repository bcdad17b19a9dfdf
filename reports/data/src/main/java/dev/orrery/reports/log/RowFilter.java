package dev.orrery.reports.log;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Lines;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules by which a dialect's requests differ from its other rows. */
final class RowFilter {
    static final String LOGASAP = "option logasap omits the transfer of the response from the durations and the errors";

    private static final Pattern TROUBLE = Pattern.compile("(?i)time[d ]*out|abort|cancel|error|fail");

    private final Columns columns;
    private final Anomalies anomalies;

    /** The field that says what a row is, or -1. */
    private final int kind;

    final JMeterSamples jmeter;
    private final int checkName;
    private final LogClock clock;
    private final LogPeriod period;
    private final Map<String, Long> failedChecks = new TreeMap<>();
    private long checks;
    long dropped;
    boolean hasPartialDurations;

    /** Whether the current row is a gRPC call by k6. */
    boolean isGrpc;

    RowFilter(Columns columns, Anomalies anomalies, LogClock clock, LogPeriod period) {
        checkName = columns.rows.indexOf("check");
        this.clock = clock;
        this.period = period;
        this.columns = columns;
        this.anomalies = anomalies;
        kind = switch (columns.dialect) {
            case K6_CSV -> columns.rows.indexOf("metric_name");
            case K6_JSON -> columns.rows.indexOf("metric");
            case JMETER -> columns.rows.indexOf("responseMessage");
            case CADDY -> columns.rows.indexOf("logger");
            default -> Math.max(columns.rows.indexOf("msg"), columns.rows.indexOf("message"));
        };
        jmeter = new JMeterSamples(columns, anomalies);
    }

    /** Returns whether the current row is a request, and otherwise counts it as skipped. */
    boolean accepts(long line) throws InvalidLineException {
        String value = columns.get(kind);
        String skipped = switch (columns.dialect) {
            case K6_CSV, K6_JSON -> ofK6(value, line);
            case JMETER -> jmeter.skipped(value, line);
            // The error log repeats the request, its duration and its status.
            case CADDY -> value.startsWith("http.log.access") ? null : "skipped %s from other loggers";
            case HAPROXY -> {
                if (columns.get(LogField.DURATION).startsWith("+")) {
                    hasPartialDurations = true;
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
            default -> isOtherMessage(value) ? "skipped %s without a request" : null;
        };
        if (skipped != null) {
            anomalies.add(skipped, line);
        }
        return skipped == null;
    }

    /** Returns whether a row of an application's log is not a request's result. A message may mention a URL, unless it reports trouble. */
    private boolean isOtherMessage(String message) {
        return columns.rows instanceof JsonRows
                && columns.has(LogField.DURATION)
                && columns.get(LogField.DURATION).isEmpty()
                && Stream.of(LogField.STATUS, LogField.GRPC, LogField.SUCCESS, LogField.START)
                        .allMatch(field -> columns.get(field).isEmpty())
                && (columns.dialect != Dialect.OTHER
                        || columns.get(LogField.ERROR).isEmpty())
                && (columns.get(LogField.URL).isEmpty()
                        || !(message.isEmpty() || TROUBLE.matcher(message).find()));
    }

    private @Nullable String ofK6(String metric, long line) throws InvalidLineException {
        String value = columns.rows.number(columns.indices(LogField.DURATION)[0]);
        if (metric.equals("dropped_iterations") && value.matches("\\d{1,15}(\\.0*)?") && isInPeriod(line)) {
            dropped += new BigDecimal(value).longValue();
            return "found %s with dropped iterations, which were never sent";
        }
        if (metric.equals("checks") && !value.isEmpty() && isInPeriod(line)) {
            checks++;
            if (value.startsWith("0")) {
                failedChecks.merge(Lines.decoded(columns.get(checkName)), 1L, Long::sum);
            }
        }
        isGrpc = metric.equals("grpc_req_duration");
        return (isGrpc || metric.equals("http_req_duration")) && !value.isEmpty()
                ? null
                : "skipped %s with other metrics than the duration of a request";
    }

    private boolean isInPeriod(long line) throws InvalidLineException {
        return period.contains(clock.timestamp(), 0, line);
    }

    RequestReader.Checks checks() {
        return new RequestReader.Checks(
                checks,
                failedChecks.values().stream().reduce(0L, Long::sum),
                failedChecks.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse(""));
    }
}
