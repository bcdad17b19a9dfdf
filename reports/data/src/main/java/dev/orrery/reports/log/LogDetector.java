package dev.orrery.reports.log;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Sample;
import dev.orrery.reports.input.TextStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that tell a request log from other files, by its first lines. */
public final class LogDetector {
    /** The advice for a file in an unknown format. */
    public static final String FORMAT_ADVICE =
            "give its nginx or Apache format with --log-format 'STRING' or --log-format @nginx.conf, or name the"
                    + " fields of a CSV or JSON file, as in --log-format start=ts,duration=took:ms. Orrery detects "
                    + String.join(", ", Dialect.tools());

    private static final Pattern K6_SUMMARY =
            Pattern.compile("\\s*\\{\\s*\"(?:metrics|root_group|options|state|setup_data)\"\\s*:");

    private static final Pattern PERCENTILE =
            Pattern.compile("(?i)(?<![a-z\\d])(?:p\\(?9[059]+(?![\\da-f])|9[059](?:%|th))");

    private LogDetector() {}

    /** Returns whether a file has statistics of requests instead of single requests. */
    public static boolean isSummary(TextStream input) throws IOException {
        Columns columns = find(input, LogOptions.DETECT);
        return columns != null && isSummary(columns);
    }

    private static boolean isSummary(Columns columns) {
        return columns.dialect == Dialect.OTHER
                && !isHistory(columns)
                && columns.values(LogField.STATUS).noneMatch(Outcomes::isHttp)
                && columns.rows.names().stream()
                        .filter(PERCENTILE.asPredicate())
                        .anyMatch(name -> 2 * columns.values(name).count() > columns.sampleSize());
    }

    /** Returns whether a file has one request per row, unlike a list of keys or a history of events. */
    public static boolean isRequestLog(TextStream input, LogOptions options) throws IOException {
        if (conversion(input) != null) {
            return true;
        }
        Columns columns = input.whyNotText() == null ? find(input, options) : null;
        if (columns == null || isHistory(columns)) {
            return false;
        }
        return columns.rows.isAccessLog()
                || columns.hasOnlyDurations()
                || columns.dialect != Dialect.OTHER
                || (columns.has(LogField.START) && columns.has(LogField.END))
                || (Stream.of(LogField.START, LogField.TIME, LogField.END).anyMatch(columns::has)
                        && Stream.of(LogField.DURATION, LogField.URL, LogField.REQUEST)
                                .anyMatch(columns::has));
    }

    /** Returns whether a file is a request log in text or JSON. Unlike the rows of a table, its lines never stand for several requests. */
    public static boolean isTextOrJsonLog(TextStream input, LogOptions options) throws IOException {
        Columns columns = input.whyNotText() == null ? find(input, options) : null;
        return columns != null
                && (columns.rows.isAccessLog() || (columns.rows instanceof JsonRows && isRequestLog(input, options)));
    }

    /**
     * Returns the fields of a log.
     *
     * @throws InvalidLineException if the format is unknown, or is not the format that the user named
     */
    static Columns columns(TextStream input, LogOptions options) throws IOException {
        String notText = conversion(input) != null ? conversion(input) : input.whyNotText();
        if (notText != null) {
            throw new InvalidLineException(1, notText);
        }
        Columns columns = find(input, options);
        if (columns == null) {
            throw new InvalidLineException(1, "this is not a request log in a known format; " + advice(options));
        }
        if (options.format() == null && isSummary(columns)) {
            throw new InvalidLineException(
                    1,
                    "this is a summary with percentiles; use a file with one row per request. If each row is"
                            + " a request, name its duration with --log-format duration=NAME");
        }
        String named = String.valueOf(options.format());
        boolean isCommon =
                columns.rows.isAccessLog() && columns.dialect == Dialect.OTHER && named.matches("nginx|apache");
        if (Dialect.tools().contains(named) && !columns.dialect.tool.endsWith(named) && !isCommon) {
            throw new InvalidLineException(1, "this is not the default format of " + named + "; " + FORMAT_ADVICE);
        }
        return columns;
    }

    /** Returns whether a file is a table in which no column has a known name for a duration or an end. */
    public static boolean lacksLatencies(TextStream input) throws IOException {
        Columns columns = find(input, LogOptions.DETECT);
        return columns != null
                && columns.rows instanceof TableRows
                && columns.rows.names().size() > 1
                && columns.sampleSize() > 0
                && !isHistory(columns)
                && Stream.of(LogField.DURATION, LogField.END).noneMatch(columns::has);
    }

    /** Returns how to describe a file that was not detected as a log. */
    public static String advice(TextStream input) throws IOException {
        Columns columns = find(input, LogOptions.DETECT);
        return columns != null && columns.rows instanceof TableRows && columns.sampleSize() > 0
                ? "name the column with the latencies and its unit, as in --log-format duration=NAME:ms. Its columns are "
                        + columns.listed()
                : FORMAT_ADVICE;
    }

    /** Returns how to describe a log that could not be read with some options. */
    static String advice(LogOptions options) {
        return String.valueOf(options.format()).contains("log-format ")
                ? "Orrery does not read HAProxy's log-format. Use option httplog, or write the format with nginx's variables"
                : FORMAT_ADVICE;
    }

    private static @Nullable Columns find(TextStream input, LogOptions options) throws IOException {
        String head = JsonLineStream.isNeeded(input)
                ? TextStream.open(new JsonLineStream(
                                new ByteArrayInputStream(input.head().getBytes(StandardCharsets.ISO_8859_1))))
                        .head()
                : input.head();
        Sample sample = Sample.of(head);
        String format = Objects.requireNonNullElse(options.format(), "");
        Rows rows = LogFormats.detect(sample, format);
        return rows == null ? null : new Columns(rows, sample, LogFormats.isFieldList(format) ? format : "");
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
        if (K6_SUMMARY.matcher(input.head()).lookingAt() && input.head().contains("\"p(9")) {
            return "this is k6's summary, which has no single requests; record them with k6 run --out json=FILE";
        }
        return input.whyNotText() != null && input.head().contains("BytesOut")
                ? "this is vegeta's binary format; convert it with vegeta encode"
                : null;
    }
}
