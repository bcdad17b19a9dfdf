package dev.orrery.scenarios.log;

import dev.orrery.scenarios.input.Anomalies;
import dev.orrery.scenarios.input.InvalidLineException;
import dev.orrery.scenarios.input.Lines;
import dev.orrery.scenarios.input.Sample;
import dev.orrery.scenarios.input.TextStream;
import dev.orrery.sim.request.Request.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream of the requests in a log, in the order of its lines. The caller closes the file. */
public final class RequestReader {
    /** The advice for a file in an unknown format. */
    public static final String FORMAT_ADVICE =
            "give its nginx or Apache format with --log-format 'STRING' or --log-format @nginx.conf, or name the"
                    + " fields of a CSV or JSON file, as in --log-format start=ts,duration=took:ms. Orrery detects "
                    + String.join(", ", Dialect.tools());

    // vegeta logs whole response bodies.
    private static final int MAX_LINE_BYTES = 1 << 24;
    private static final Pattern TOTAL = Pattern.compile("(?i)(?:grand )?totals?:?|sum");

    /** A comment, a line with a log level, or a change of HAProxy's state. Any other skipped line may have been a request. */
    private static final Pattern DIAGNOSTIC = Pattern.compile(
            "^#|\\b[IWE]\\d{4} \\d|: (?:Proxy|Server|Stopping|Health check|backend) "
                    + "|(?i:[\\[:](?:debug|info|notice|warn|warning|error|crit|alert|emerg)]|\t(?:info|warn|warning|error)\t)");

    private final Anomalies anomalies = new Anomalies();
    private final Map<String, Integer> fieldIndices = new LinkedHashMap<>();
    private final List<String> steps;
    private final Lines lines;
    private final Columns columns;
    private final LogClock clock;
    private final RowFilter filter;
    private final AbortFlags abortFlags;
    private final boolean isAccessLog;
    private final boolean isHttp;
    private final boolean hasHosts;

    /** The field with the query of the URL, or -1. */
    private final int query;

    private RequestLine request = RequestLine.INVALID;
    private long unreadable;
    private long unrecognized;
    private long requests;
    private long totalDuration;

    private RequestReader(TextStream input, Columns columns, LogOptions options) throws InvalidLineException {
        this.columns = columns;
        steps = input.steps();
        lines = new Lines(
                isJsonDocument(input) ? new JsonLineStream(input.content()) : input.content(), true, MAX_LINE_BYTES);
        clock = new LogClock(columns, options.timeUnit());
        filter = new RowFilter(columns, anomalies);
        abortFlags = new AbortFlags(columns);
        isAccessLog = isAccessLog(columns);
        isHttp = isAccessLog
                || columns.dialect != Dialect.OTHER
                || columns.values(LogField.STATUS).anyMatch(Outcomes::isHttp);
        hasHosts = columns.has(LogField.HOST)
                || columns.values(LogField.URL).anyMatch(url -> url.startsWith("http"))
                || 2
                                * columns.values(LogField.REQUEST)
                                        .filter(line -> !RequestLine.parse(line)
                                                .authority()
                                                .isEmpty())
                                        .count()
                        > columns.sampleSize();
        query = Math.max(
                columns.rows.names().indexOf("args"), columns.rows.names().indexOf("query_string"));
        addAssumptions();
    }

    private void addAssumptions() {
        if ((isAccessLog || columns.dialect == Dialect.NGINX)
                && query < 0
                && !columns.has(LogField.REQUEST)
                && columns.name(LogField.URL).equals("uri")) {
            anomalies.add("the field uri may lack the query of the URL");
        }
        if (clock.assumesStart()) {
            String name = columns.name(LogField.TIME);
            anomalies.add("assumed that '" + name
                    + "' is the start of a request; if it is the end, add --log-format end=" + name);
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
        String notText = conversion(input) != null ? conversion(input) : input.whyNotText();
        if (notText != null) {
            throw new InvalidLineException(1, notText);
        }
        Columns columns = columns(input, options);
        if (columns == null) {
            throw new InvalidLineException(1, "this is not a request log in a known format; " + FORMAT_ADVICE);
        }
        RequestReader reader = new RequestReader(input, columns, options);
        String named = String.valueOf(options.format());
        boolean isCommon = reader.isAccessLog && columns.dialect == Dialect.OTHER && named.matches("nginx|apache");
        if (Dialect.tools().contains(named) && !columns.dialect.tool.endsWith(named) && !isCommon) {
            throw new InvalidLineException(1, "this is not the default format of " + named + "; " + FORMAT_ADVICE);
        }
        return reader;
    }

    /** Returns whether a file has one request per row, unlike a list of keys or a history of events. Reads only its head. */
    public static boolean recognizes(TextStream input, LogOptions options) throws IOException {
        Columns columns = input.whyNotText() == null ? columns(input, options) : null;
        if (conversion(input) != null) {
            return true;
        }
        if (columns == null || isHistory(columns)) {
            return false;
        }
        return isAccessLog(columns)
                || columns.dialect != Dialect.OTHER
                || (columns.has(LogField.START) && columns.has(LogField.END))
                || (Stream.of(LogField.START, LogField.TIME, LogField.END).anyMatch(columns::has)
                        && Stream.of(LogField.DURATION, LogField.URL, LogField.REQUEST)
                                .anyMatch(columns::has));
    }

    /** Returns whether the rows are Porcupine's operations, or separate events for invocations and responses. */
    private static boolean isHistory(Columns columns) {
        return columns.rows.names().containsAll(List.of("Call", "Return"))
                || Stream.of("type", "event", "phase")
                        .flatMap(columns::values)
                        .anyMatch(type -> type.matches("(?i):?invoke|invocation|call"));
    }

    /** Returns how to convert a known tool's log that cannot be read, or null for any other file. */
    private static @Nullable String conversion(TextStream input) {
        if (input.head().startsWith("<") && input.head().contains("<testResults")) {
            return "this is JMeter's XML format; run JMeter with -Jjmeter.save.saveservice.output_format=csv";
        }
        return input.whyNotText() != null && input.head().contains("BytesOut")
                ? "this is vegeta's binary format; convert it with vegeta encode"
                : null;
    }

    /** Returns whether a file is the text log of a web server or a load balancer. Reads only its head. */
    public static boolean isAccessLog(Sample sample) throws IOException {
        Rows rows = LogFormats.detect(sample, "");
        return rows instanceof PatternRows || rows instanceof RequestLineRows;
    }

    private static boolean isAccessLog(Columns columns) {
        return columns.rows instanceof PatternRows || columns.rows instanceof RequestLineRows;
    }

    private static boolean isJsonDocument(TextStream input) {
        return JsonLineStream.NEEDED.matcher(input.head()).lookingAt();
    }

    private static @Nullable Columns columns(TextStream input, LogOptions options) throws IOException {
        String head = isJsonDocument(input)
                ? TextStream.open(new JsonLineStream(
                                new ByteArrayInputStream(input.head().getBytes(StandardCharsets.ISO_8859_1))))
                        .head()
                : input.head();
        Sample sample = Sample.of(head);
        String format = Objects.requireNonNullElse(options.format(), "");
        Rows rows = LogFormats.detect(sample, format);
        return rows == null ? null : new Columns(rows, sample, LogFormats.isFieldList(format) ? format : "");
    }

    /**
     * Returns the next request, or null after the last request. Lines in another format are skipped and counted.
     *
     * @throws InvalidLineException if a row of a CSV or JSON file has an invalid value
     */
    public @Nullable LoggedRequest next() throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            long number = lines.number();
            // A file that was appended to another keeps its byte-order mark.
            String text =
                    line.startsWith(TextStream.UTF_8_MARK) ? line.substring(TextStream.UTF_8_MARK.length()) : line;
            Rows.Line kind = text.isBlank() ? Rows.Line.HEADER : columns.rows.read(text, lines);
            if (kind == Rows.Line.ROW && filter.accepts(number)) {
                return current(number);
            }
            if (kind == Rows.Line.MESSAGE) {
                unrecognized += DIAGNOSTIC.matcher(text).find() ? 0 : 1;
                anomalies.add("skipped %s in another format", number);
            } else if (kind == Rows.Line.UNREADABLE) {
                unreadable++;
                anomalies.add("skipped %s with missing, extra or malformed fields", number);
            }
        }
        return null;
    }

    private LoggedRequest current(long line) throws InvalidLineException {
        String problem = clock.read();
        if (problem != null && !isAccessLog) {
            throw new InvalidLineException(line, problem);
        }
        if (problem != null) {
            anomalies.add("could not read the time or the duration in %s; check --log-format and --time-unit", line);
        }
        rejectTotal(line);
        request = columns.has(LogField.REQUEST)
                ? RequestLine.parse(columns.get(LogField.REQUEST))
                : new RequestLine(columns.get(LogField.METHOD), target(), "");
        String status = integer(LogField.STATUS);
        String abort = abortFlags.despite(status);
        return new LoggedRequest(
                clock.start(),
                clock.duration(),
                Lines.decoded(label()),
                Lines.decoded(abort.isEmpty() ? status : status + " " + abort),
                abort.isEmpty() ? outcome(status, line) : Outcome.FAILED,
                columns.has(LogField.KEY) ? columns.get(LogField.KEY) : request.url(),
                client(),
                Lines.decoded(columns.get(LogField.POOL)),
                Lines.decoded(server(line)),
                bytes());
    }

    /** Rejects a row in which a spreadsheet has added up the times, because it would count as a very slow request. */
    private void rejectTotal(long line) throws InvalidLineException {
        if (requests++ > 1
                && clock.duration() == totalDuration
                && totalDuration > 0
                && IntStream.range(0, columns.rows.names().size())
                        .mapToObj(columns.rows::get)
                        .anyMatch(TOTAL.asMatchPredicate())) {
            throw new InvalidLineException(line, "this row is the total of the rows above, not a request; remove it");
        }
        totalDuration += Math.max(0, clock.duration());
    }

    private String target() {
        String url = columns.get(LogField.URL);
        String arguments = query < 0 || url.contains("?") ? "" : columns.rows.get(query);
        return arguments.isEmpty() || arguments.startsWith("?") ? url + arguments : url + "?" + arguments;
    }

    private String label() {
        String label = columns.get(LogField.LABEL);
        // k6 names a request after its URL by default.
        if (label.isEmpty() || label.equals(request.target())) {
            label = request.path();
        }
        if (label.isEmpty() && request.method().isEmpty()) {
            return columns.has(LogField.REQUEST) ? "(invalid request)" : "request";
        }
        return request.method().isEmpty() || label.startsWith(request.method())
                ? label
                : (request.method() + " " + label).trim();
    }

    private Outcome outcome(String status, long line) throws InvalidLineException {
        String flag = columns.get(LogField.SUCCESS);
        Outcome outcome;
        if (!flag.isEmpty()) {
            outcome = Outcomes.ofFlag(flag);
        } else if (columns.dialect == Dialect.CADDY && status.equals("0")) {
            // No handler wrote a response: the client got an empty response, or was already gone.
            outcome = Outcome.UNKNOWN;
        } else if (!status.isEmpty()) {
            outcome = Outcomes.ofStatus(status, isHttp);
        } else {
            boolean finished = clock.duration() != LoggedRequest.UNKNOWN || !clock.hasDurations();
            outcome = finished && !columns.has(LogField.STATUS) && !columns.has(LogField.SUCCESS)
                    ? Outcome.OK
                    : Outcome.UNKNOWN;
        }
        if (outcome == null && !isAccessLog) {
            throw new InvalidLineException(
                    line,
                    "this " + columns.name(flag.isEmpty() ? LogField.STATUS : LogField.SUCCESS)
                            + " is not a known outcome; use ok, fail, timeout, true, false or an HTTP status,"
                            + " or rename the column to ignore it");
        }
        return outcome == null
                        || (outcome == Outcome.OK && flag.isEmpty() && Outcomes.isError(columns.get(LogField.ERROR)))
                ? Outcome.FAILED
                : outcome;
    }

    private String client() {
        String address = columns.get(LogField.CLIENT);
        if (address.startsWith("[") && address.contains("]")) {
            return address.substring(1, address.indexOf(']'));
        }
        int first = address.indexOf(':');
        int colon = first < 0 ? first : address.lastIndexOf(':');
        boolean alwaysHasPort = columns.dialect == Dialect.HAPROXY || columns.dialect == Dialect.ALB;
        return colon > 0 && (alwaysHasPort || colon == first) ? address.substring(0, colon) : address;
    }

    private String server(long line) {
        String server = columns.get(LogField.SERVER);
        if (server.indexOf(' ') > 0 && (server.contains(", ") || server.contains(" : "))) {
            anomalies.add("counted %s with several attempts for the last server, with the time of all attempts", line);
            server = server.substring(server.lastIndexOf(' ') + 1);
        }
        // HAProxy writes <NOSRV> or <STATS> if it responded itself.
        return server.equals("-") || (columns.dialect == Dialect.HAPROXY && server.startsWith("<")) ? "" : server;
    }

    /** Returns a field that may be an integer, which a data frame writes as 200.0. */
    private String integer(LogField field) {
        String value = columns.get(field);
        return value.endsWith(".0") ? value.substring(0, value.length() - 2) : value;
    }

    private long bytes() {
        String size = integer(LogField.BYTES);
        try {
            return size.isEmpty() ? 0 : Math.max(0, Long.parseLong(size));
        } catch (NumberFormatException invalid) {
            return 0;
        }
    }

    /** Returns a field of the current request: an empty string if it has no value, or null if the log has no such field. */
    public @Nullable String field(String name) {
        String part = has(LogField.URL) ? partOfRequest(name) : null;
        if (part != null) {
            return part;
        }
        if (name.equals("client") && has(LogField.CLIENT)) {
            return requests == 0 ? "" : client();
        }
        int index = fieldIndices.computeIfAbsent(name, this::indexOf);
        return index < 0 ? null : requests == 0 ? "" : columns.rows.get(index);
    }

    private @Nullable String partOfRequest(String name) {
        return switch (name) {
            case "url" -> request.url();
            case "path" -> request.path();
            case "target" -> request.target();
            case "method" -> request.method();
            case "protocol" -> columns.has(LogField.REQUEST) ? request.protocol() : null;
            case "host" -> hasHosts ? host() : null;
            case "host-url" -> !hasHosts ? null : host().isEmpty() ? "" : host() + request.url();
            default -> null;
        };
    }

    /** Returns the host as nginx's {@code $host} has it. */
    private String host() {
        String host = request.authority().isEmpty() && requests > 0 ? columns.get(LogField.HOST) : request.authority();
        int colon = host.lastIndexOf(':');
        return (colon > host.lastIndexOf(']') ? host.substring(0, colon) : host).toLowerCase(Locale.ROOT);
    }

    private int indexOf(String name) {
        List<String> names = columns.rows.names().stream().map(LogField::plain).toList();
        return Stream.of("", "http", "remote")
                .mapToInt(prefix -> names.indexOf(prefix + LogField.plain(Lines.encoded(name))))
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** Returns the names that {@link #field} accepts. */
    public List<String> fieldNames() {
        Stream<String> derived = Stream.of(
                        "url",
                        "path",
                        "target",
                        "host",
                        "host-url",
                        "method",
                        "protocol",
                        "client",
                        "user",
                        "referer",
                        "user-agent")
                .filter(name -> field(name) != null);
        return Stream.concat(
                        derived,
                        columns.rows.names().stream()
                                .filter(name -> !name.equals("_"))
                                .map(Lines::shown))
                .distinct()
                .toList();
    }

    /** Returns whether the log has a value, or the fields from which it follows. */
    public boolean has(LogField field) {
        return switch (field) {
            case START -> clock.hasStarts();
            case DURATION -> clock.hasDurations();
            case URL -> columns.has(field) || columns.has(LogField.REQUEST);
            case KEY -> columns.has(field) || has(LogField.URL);
            case STATUS ->
                columns.has(field)
                        || columns.has(LogField.SUCCESS)
                        || (columns.has(LogField.ERROR) && columns.rows instanceof TableRows);
            default -> columns.has(field);
        };
    }

    /** Returns whether the log has every request that failed. */
    public boolean hasAllFailures() {
        return has(LogField.STATUS) && columns.dialect != Dialect.HEY;
    }

    /** Returns the meaning of the log's times. */
    public LogClock clock() {
        return clock;
    }

    /** Returns the nanoseconds between two possible timestamps, such as a second for nginx's {@code $time_local}. */
    public long resolution() {
        return clock.resolution();
    }

    /** Returns the number of the last line that was read, from 1. */
    public long line() {
        return lines.number();
    }

    /** Returns the number of iterations so far that k6 could not start. */
    public long dropped() {
        return filter.dropped();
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

    /** Returns the unused fields of a CSV or JSON file from an unknown tool. */
    public List<String> ignoredFields() {
        return columns.dialect == Dialect.OTHER && !isAccessLog ? columns.ignored() : List.of();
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
        return anomalies.warnings();
    }
}
