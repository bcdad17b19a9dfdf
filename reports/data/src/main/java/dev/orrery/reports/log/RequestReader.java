package dev.orrery.reports.log;

import dev.orrery.reports.input.Anomalies;
import dev.orrery.reports.input.Cells;
import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.TextStream;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.request.Request.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream of the requests in a log, in the order of its lines. The caller closes the file. */
public final class RequestReader {
    /** A comment, a line with a log level, or a change of HAProxy's state. Any other skipped line may have been a request. */
    private static final Pattern DIAGNOSTIC = Pattern.compile(
            "^#|\\b[IWE]\\d{4} \\d|\\blevel=\\w+ msg=|\\b(?:INF|WRN|ERR)\\b|: (?:Proxy|Server|Stopping|Health check|backend) "
                    + "|(?i:[\\[:](?:debug|info|notice|warn|warning|error|crit|alert|emerg)]|\t(?:info|warn|warning|error)\t)");

    private static final String NOT_A_REQUEST =
            "this row is a total or a statistic of the rows above, not a request; remove it";

    /** With fewer rows, a duration can be the sum of the others by chance. */
    private static final int MIN_ROWS_OF_A_SUM = 5;

    private final Anomalies anomalies = new Anomalies();
    private final List<String> steps;
    private final Lines lines;
    private final Columns columns;
    private final String formatAdvice;
    private final LogClock clock;
    private final LogPeriod period;
    private final RowParts parts;
    private final Map<String, LongSummaryStatistics> proxyEvents = new TreeMap<>();
    private final RowFilter filter;
    private final RowFields fields;
    private final RowOutcome outcomes;
    private boolean needsTimes;
    private long rows;
    private long unreadable;
    private long unrecognized;
    private long requests;
    private long totalDuration;

    /** The first of the latest rows that look like a spreadsheet's statistics; 0 if there is none. */
    private long footer;

    private boolean wasLabelled;

    /** Whether requests have labels such as {@code max}, because other rows follow them. */
    private boolean hasStatisticNames;

    private RequestReader(TextStream input, Columns columns, LogOptions options) throws InvalidLineException {
        this.columns = columns;
        steps = input.steps();
        formatAdvice = LogDetector.advice(options);
        lines = new Lines(
                JsonLineStream.isNeeded(input) ? new JsonLineStream(input.content()) : input.content(),
                true,
                Lines.MAX_BYTES);
        clock = new LogClock(columns, options);
        if (options.hasPeriod() && !clock.hasStarts()) {
            throw new InvalidLineException(1, "--from and --until need a log with timestamps");
        }
        needsTimes = options.hasPeriod();
        period = new LogPeriod(options, clock);
        parts = new RowParts(columns.rows);
        filter = new RowFilter(columns, anomalies, clock, period);
        fields = new RowFields(columns, anomalies);
        outcomes = new RowOutcome(columns, anomalies);
        if (columns.ignoredTimes != null && !clock.hasStarts()) {
            anomalies.add(columns.ignoredTimes);
        }
        if (clock.assumesStart()) {
            String name = columns.name(LogField.TIME);
            anomalies.add("assumed that '" + name
                    + "' is the start of a request; if it is the end, add --log-format end=" + name);
        }
        if (columns.dialect == Dialect.HAPROXY && !columns.has(LogField.STATUS)) {
            anomalies.add("option tcplog logs connections, so each counts as one request with its whole lifetime");
        }
        if (columns.dialect == Dialect.HEY) {
            anomalies.add("hey does not log requests that got no response, such as timeouts");
        }
    }

    /**
     * Detects the format of a log, and prepares to read its requests.
     *
     * @throws InvalidLineException if the format or a unit is unknown
     */
    public static RequestReader open(InputStream file, LogOptions options) throws IOException {
        return open(TextStream.open(file), options);
    }

    /** Prepares to read the requests of a file that is already decoded. */
    public static RequestReader open(TextStream input, LogOptions options) throws IOException {
        return new RequestReader(input, LogDetector.columns(input, options), options);
    }

    /**
     * Returns the next request, or null after the last request. Lines in another format are skipped and counted.
     *
     * @throws InvalidLineException if a row of a CSV or JSON file has an invalid value
     */
    public @Nullable LoggedRequest next() throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            long number = lines.number();

            Rows.Line kind = line.isBlank() ? Rows.Line.HEADER : columns.rows.read(line, lines);
            columns.findFailureFields();
            rows += kind == Rows.Line.ROW ? 1 : 0;
            if (kind == Rows.Line.ROW && filter.accepts(number)) {
                readTimes(number);
                if (period.contains(clock.start(), clock.duration(), number)) {
                    return current(number);
                }
            }
            if (kind == Rows.Line.MESSAGE) {
                unrecognized += DIAGNOSTIC.matcher(line).find() ? 0 : 1;
                anomalies.add("skipped %s in another format", number);
            } else if (kind == Rows.Line.UNREADABLE) {
                unreadable++;
                anomalies.add("skipped %s with missing, extra or malformed fields", number);
            }
        }
        if (unreadable > rows && columns.rows instanceof TableRows) {
            throw new InvalidLineException(
                    1,
                    "most rows have more or fewer cells than this table has columns; name every column in the header, and quote cells that contain the separator");
        }
        if (footer > 0) {
            throw new InvalidLineException(footer, NOT_A_REQUEST);
        }
        if (clock.rounding() != null && (needsTimes || clock.subtractsTimes())) {
            throw new InvalidLineException(1, String.valueOf(clock.rounding()));
        }
        return null;
    }

    /** Makes the end of the log an error if its timestamps have been {@linkplain LogClock#rounding rounded}. */
    public void requireExactTimes() {
        needsTimes = true;
    }

    private void readTimes(long line) throws InvalidLineException {
        String problem = clock.read();
        if (problem != null && !columns.rows.isAccessLog()) {
            throw new InvalidLineException(line, problem);
        }
        if (problem != null) {
            anomalies.add("could not read the time or the duration in %s; check --log-format and --time-unit", line);
        }
        watchForFooter(line);
    }

    private LoggedRequest current(long line) throws InvalidLineException {
        fields.read(line);
        boolean isFinished = clock.duration() != LoggedRequest.UNKNOWN || !clock.hasDurations();
        RowOutcome.Result result = outcomes.read(isFinished, filter.isGrpc, line);
        String server = fields.server();
        RequestKind kind = kind(result, server);
        String event =
                kind == RequestKind.REJECTED ? "failed in the proxy without reaching a server" : fields.proxyEvent();
        if (event != null && clock.start() != LoggedRequest.UNKNOWN) {
            proxyEvents
                    .computeIfAbsent(event, first -> new LongSummaryStatistics())
                    .accept(clock.start());
        }
        return new LoggedRequest(
                clock.start(),
                isUnmeasured(result) ? LoggedRequest.UNKNOWN : clock.duration(),
                fields.label(),
                result.status(),
                result.outcome(),
                result.message(),
                fields.key(),
                Lines.decoded(columns.get(LogField.POOL)),
                Lines.decoded(server),
                Lines.decoded(fields.retriedAfter()),
                kind);
    }

    /** A load generator logs only the handshake of a connection. Traefik logs 0 instead of 101. */
    private RequestKind kind(RowOutcome.Result result, String server) {
        boolean isUpgraded = result.status().equals("101")
                ? result.outcome() == Outcome.OK && !isLoadTest()
                : result.status().equals("0") && columns.dialect.tool.equals("traefik");
        if (isUpgraded) {
            return RequestKind.CONNECTION;
        }
        return !server.isEmpty() || fields.mayHaveReachedServer()
                ? RequestKind.SERVED
                : RequestKind.withoutServer(result);
    }

    /** Returns whether k6 got no connection. Its durations exclude connecting, so it logs 0 however long it waited. */
    private boolean isUnmeasured(RowOutcome.Result result) {
        return clock.duration() == 0
                && (columns.dialect == Dialect.K6_CSV || columns.dialect == Dialect.K6_JSON)
                && (result.status().equals("0") || (result.status().isEmpty() && result.outcome() != Outcome.OK));
    }

    /** Detects a spreadsheet's total or mean below the table, which would count as a request. Most such rows have no valid timestamp. */
    private void watchForFooter(long line) throws InvalidLineException {
        boolean isSum = requests++ > 1 && clock.duration() == totalDuration && totalDuration > 0;
        totalDuration += Math.max(0, clock.duration());
        if (isSum && hasCell(Cells.TOTAL)) {
            throw new InvalidLineException(line, NOT_A_REQUEST);
        }
        if (!clock.hasStarts()) {
            boolean isLabelled = requests > 2 && !hasStatisticNames && hasCell(Cells.STATISTIC);
            hasStatisticNames |= wasLabelled && !isLabelled;
            wasLabelled = isLabelled;
            if (!isLabelled && !(isSum && requests > MIN_ROWS_OF_A_SUM)) {
                footer = 0;
            } else if (footer == 0) {
                footer = line;
            }
        }
    }

    private boolean hasCell(Pattern content) {
        return IntStream.range(0, columns.rows.names().size())
                .mapToObj(columns.rows::get)
                .anyMatch(content.asMatchPredicate());
    }

    /** Visits the name and the nanoseconds of each logged part of the current request's duration. */
    public void parts(ObjLongConsumer<String> visitor) {
        parts.forEach(visitor);
    }

    /** Returns the starts of the requests so far for each predicate, such as {@code had to be retried}. */
    public Map<String, LongSummaryStatistics> proxyEvents() {
        return proxyEvents;
    }

    /** Returns the pool of the current request as far as the log shows it, or an empty string. */
    public String pool() {
        return Lines.decoded(fields.pool());
    }

    /** Returns the selected part of the log. */
    public LogPeriod period() {
        return period;
    }

    /** Returns whether the requests have durations, but no timestamps. */
    public boolean hasOnlyDurations() {
        return columns.hasOnlyDurations();
    }

    /** Returns the size of the current response; 0 if the log lacks it. */
    public long bytes() {
        return fields.bytes();
    }

    /** Returns a field of the current request: an empty string if it has no value, or null if the log has no such field. */
    public @Nullable String field(String name) {
        return fields.field(name);
    }

    /** Returns a request header that HAProxy captured, by its position from 0. It is empty if the current request has none. */
    public String captured(int position) {
        return fields.captured(position);
    }

    /** Returns whether the URLs were rebuilt from a decoded path, such as nginx's {@code $uri}. */
    public boolean hasDecodedUrls() {
        return fields.hasDecodedUrls;
    }

    /** Returns the names that {@link #field} accepts. */
    public List<String> fieldNames() {
        return fields.names();
    }

    /** Returns whether the log has a value, or the fields from which it follows. */
    public boolean has(LogField field) {
        return switch (field) {
            case START -> clock.hasStarts();
            case DURATION -> clock.hasDurations();
            case URL -> fields.hasUrls();
            case KEY -> columns.has(field) || has(LogField.URL);
            case STATUS ->
                columns.has(field)
                        || columns.has(LogField.SUCCESS)
                        || columns.has(LogField.GRPC)
                        || columns.dialect == Dialect.HAPROXY
                        || (columns.has(LogField.ERROR) && columns.rows instanceof TableRows);
            default -> columns.has(field);
        };
    }

    /** Returns whether the log has every request that failed. */
    public boolean hasAllFailures() {
        return has(LogField.STATUS) && !omitsTimeouts() && !filter.hasPartialDurations;
    }

    /** Returns whether the log lacks the requests that got no response. */
    public boolean omitsTimeouts() {
        return columns.dialect == Dialect.HEY;
    }

    /** Returns the meaning of the log's times. */
    public LogClock clock() {
        return clock;
    }

    /** Returns the number of the last line that was read, from 1. */
    public long line() {
        return lines.number();
    }

    /** The number of k6's checks, which do not decide whether a request succeeded, and the name with the most failures. */
    public record Checks(long total, long failed, String mostFailed) {}

    /** Returns the checks so far. */
    public Checks checks() {
        return filter.checks();
    }

    /** Returns whether a load generator wrote the log. */
    public boolean isLoadTest() {
        return List.of("k6", "jmeter", "vegeta", "hey").contains(columns.dialect.tool);
    }

    /** Returns whether the tool appends each run to the same file by default. */
    public boolean appendsRuns() {
        return columns.dialect == Dialect.JMETER;
    }

    /** Returns the number of iterations so far that k6 could not start. */
    public long dropped() {
        return filter.dropped;
    }

    /** Returns the number of lines so far that seem to be requests, but could not be read. */
    public long unreadable() {
        return unreadable + unrecognized + emptyTransactions();
    }

    /** Returns the number of JMeter's transactions that were skipped, although their samples are not in the log. */
    public long emptyTransactions() {
        return filter.jmeter.withoutSamples();
    }

    /** Returns the fraction of the lines with a request that could not be read. */
    public double malformedFraction() {
        return unreadable / (double) Math.max(1, unreadable + requests);
    }

    /** Returns why a number of kept requests may not be the log's load, with a fix; empty if few lines were unreadable. */
    public List<String> doubts(long kept) {
        return Anomalies.areTooMany(unreadable, kept)
                ? List.of("the load omits " + Counted.of(unreadable, "unreadable line")
                        + "; correct or remove them, or check the log format (--log-format in a command)")
                : List.of();
    }

    /** Returns the unused fields of a CSV or JSON file from an unknown tool. */
    public List<String> ignoredFields() {
        return columns.dialect == Dialect.OTHER && !columns.rows.isAccessLog() ? columns.ignored() : List.of();
    }

    /** Returns why the durations may not be the whole latencies, or null. */
    public @Nullable String durationDoubt() {
        if (clock.isUpstreamTime && columns.dialect == Dialect.NGINX_UPSTREAM) {
            return "$upstream_response_time omits the time in nginx and the transfer to the client; log $request_time";
        }
        return filter.hasPartialDurations ? RowFilter.LOGASAP : columns.ambiguity(LogField.DURATION);
    }

    /** Returns why the statuses may not be those that the clients got, or null. */
    public @Nullable String statusDoubt() {
        return columns.ambiguity(LogField.STATUS);
    }

    /** Returns the detected format, such as {@code nginx access log}. */
    public String format() {
        return (columns.dialect.tool + " " + columns.rows.syntax()).trim();
    }

    /** Returns what was undone before the lines were read, such as {@code gzip}. */
    public List<String> steps() {
        return steps;
    }

    /** Returns what was detected, such as {@code nginx access log (gzip)}. */
    public String description() {
        return format() + (steps.isEmpty() ? "" : " (" + String.join(", ", steps) + ")");
    }

    /** Returns the assumptions, and the number of lines that were skipped for each reason. */
    public List<String> warnings() {
        return Stream.concat(period.note(), anomalies.warnings().stream()).toList();
    }

    /** Returns how to describe the log if its fields were not found. */
    public String formatAdvice() {
        return formatAdvice;
    }
}
