package dev.orrery.reports.log;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.reports.input.Lines;
import dev.orrery.reports.input.NginxTokens;
import dev.orrery.reports.input.Sample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The choice of the syntax that fits the first lines of a log, from the user's format or the known patterns. */
final class LogFormats {
    private static final Pattern FIELD_LIST = Pattern.compile("\\w+=[^$%\n]+");
    private static final Pattern CONFIGURATION = Pattern.compile("\n|\\b(?:log_format|LogFormat|upstream \\S+) [^$]");
    private static final Pattern APACHE = Pattern.compile("%[<>!\\d,]*+(?:\\{([^}]*+)})?([a-zA-Z])");

    private LogFormats() {}

    /** Returns whether a format assigns meanings to named fields, as {@code end=ts,duration=took:ms} does. */
    static boolean isFieldList(String format) {
        return FIELD_LIST.matcher(format).matches();
    }

    /**
     * Returns the syntax of a log, or null if it is unknown.
     *
     * @param format see {@link LogOptions#format()}; empty to detect it
     */
    static @Nullable Rows detect(Sample sample, String format) throws IOException {
        List<String> lines = sample.content();
        if (lines.isEmpty()) {
            return null;
        }
        Rows given = given(format, lines);
        if (given != null) {
            return given;
        }
        long objects =
                lines.stream().filter(line -> JsonRows.startOfObject(line) >= 0).count();
        if (2 * objects > lines.size()) {
            return new JsonRows(lines);
        }
        List<PatternRows> known = Dialect.PATTERNS.stream()
                .map(pattern -> new PatternRows(pattern, lines))
                .toList();
        int most = known.stream().mapToInt(PatternRows::fittingLines).max().orElse(0);
        long requests = lines.stream().filter(PatternRows.REQUEST.asPredicate()).count();
        for (PatternRows rows : known) {
            if (2L * rows.fittingLines() > Math.max(most, requests)) {
                return rows;
            }
        }
        if (sample.mostly(RequestLineRows.QUOTED.asPredicate())) {
            return new RequestLineRows();
        }
        Rows table = new TableRows(sample, Lines.encoded(format));
        return table.names().size() > 1 || !durations(table).isEmpty()
                ? table
                : objects > 0 ? new JsonRows(lines) : null;
    }

    /** Returns the user's pattern that fits best. A configuration may have none, because the default needs none. */
    private static @Nullable Rows given(String format, List<String> lines) throws InvalidLineException {
        if (format.isEmpty() || isFieldList(format) || Dialect.tools().contains(format)) {
            return null;
        }
        boolean isConfiguration = CONFIGURATION.matcher(format).find();
        List<String> patterns = isConfiguration
                ? patternsOf(format)
                : List.of(format.contains("$") ? format : ofApache(unescaped(format)));
        PatternRows best = best(patterns, lines);
        if (best == null && !isConfiguration) {
            throw new InvalidLineException(
                    1,
                    "the lines do not match --log-format; give the complete format string that wrote this log,"
                            + " @FILE with the configuration, or one of " + String.join(", ", Dialect.tools()));
        }
        return best;
    }

    /** Returns the pattern that matches the most whole lines, and then has the most fields; null if none fits. */
    private static @Nullable PatternRows best(List<String> patterns, List<String> lines) throws InvalidLineException {
        ToLongFunction<PatternRows> fitting =
                rows -> lines.stream().filter(rows::matchesToEnd).count();
        Comparator<PatternRows> quality = Comparator.comparingLong(fitting)
                .thenComparingInt(rows -> rows.names().size());
        long requests = lines.stream().filter(PatternRows.REQUEST.asPredicate()).count();
        List<PatternRows> ranked = patterns.stream()
                .map(pattern -> new PatternRows(joinQuery(Lines.encoded(pattern.strip())), lines))
                .filter(rows -> 2 * fitting.applyAsLong(rows) > requests)
                .sorted(quality.reversed())
                .toList();
        if (ranked.size() > 1
                && quality.compare(ranked.get(0), ranked.get(1)) == 0
                && !durations(ranked.get(0)).equals(durations(ranked.get(1)))) {
            throw new InvalidLineException(
                    1,
                    "several formats in the configuration match this log; give the right format string with --log-format");
        }
        return ranked.isEmpty() ? null : ranked.get(0);
    }

    /** Returns the positions and names of the fields with a duration. */
    private static List<String> durations(Rows rows) {
        return LogField.DURATION.among(rows.names()).stream()
                .map(name -> rows.indexOf(name) + name)
                .toList();
    }

    /** Joins variables that have no separator between them. */
    private static String joinQuery(String pattern) {
        return pattern.replace("$uri$is_args$args", "$decoded_uri").replace("${uri}${args}", "${decoded_uri}");
    }

    /** Returns the patterns of all {@code log_format} and {@code LogFormat} directives. */
    private static List<String> patternsOf(String configuration) {
        List<String> tokens = NginxTokens.of(configuration).stream()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("escape="))
                .toList();
        List<String> patterns = new ArrayList<>();
        for (int at = 0; at + 1 < tokens.size(); at++) {
            if (tokens.get(at).equals("LogFormat")) {
                patterns.add(ofApache(unquoted(tokens.get(at + 1))));
            } else if (tokens.get(at).equals("log_format")) {
                patterns.add(tokens.stream()
                        .skip(at + 2L)
                        .takeWhile(token -> !token.equals(";"))
                        .map(LogFormats::unquoted)
                        .collect(Collectors.joining()));
            }
        }
        return patterns;
    }

    private static String unquoted(String token) {
        return unescaped(token.matches(NginxTokens.STRING) ? token.substring(1, token.length() - 1) : token);
    }

    private static String unescaped(String string) {
        return string.replace("\\t", "\t").replace("\\n", "\n").replaceAll("\\\\([\"'\\\\])", "$1");
    }

    /** Translates the directives of Apache's mod_log_config to variables. */
    private static String ofApache(String format) {
        return APACHE.matcher(format).replaceAll(found -> {
            String argument = found.group(1) == null
                    ? ""
                    : found.group(1).toLowerCase(Locale.ROOT).replaceAll("\\W", "_");
            String variable = "\\${" + apacheVariable(found.group(2).charAt(0), argument) + "}";
            return found.group().equals("%t") ? "[" + variable + "]" : variable;
        });
    }

    private static String apacheVariable(char directive, String argument) {
        return switch (directive) {
            case 'h', 'a' -> "remote_addr";
            case 'u' -> "remote_user";
            case 't' -> argument.endsWith("_frac") ? "_" : argument.startsWith("end_") ? "end" : "time_received";
            case 'r' -> "request";
            case 'm' -> "request_method";
            case 'U' -> "uri";
            case 'q' -> "args";
            case 's' -> "status";
            case 'b', 'B', 'O' -> "bytes_sent";
            case 'D' -> "duration_us";
            // Whole seconds have a less preferred name, because many formats have both %T and %D.
            case 'T' -> argument.length() < 2 ? "elapsed_s" : "duration_" + argument;
            case 'v', 'V' -> "host";
            case 'i' -> "http_" + argument;
            case 'C' -> "cookie_" + argument;
            case 'e' ->
                argument.equals("balancer_worker_name") ? "server" : argument.equals("balancer_name") ? "pool" : "_";
            default -> "_";
        };
    }
}
