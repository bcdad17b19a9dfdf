package dev.orrery.reports.log;

import dev.orrery.reports.input.Lines;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lines that follow a pattern with variables, as in nginx's {@code log_format}. Words before the pattern, such as a
 * syslog header, are ignored unless it starts with {@code ^}. The part after a line break is optional, and {@code $_}
 * has no name. Pairs such as {@code rt=0.012} after the pattern are fields too.
 */
final class PatternRows implements Rows {
    /** A sign of a request in any layout. nginx's error log only repeats the requests of its access log. */
    static final Pattern REQUEST = Pattern.compile("(?<!request: \")\\b(?:GET|HEAD|POST|PUT|PATCH|DELETE)\\b");

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern PAIR = Pattern.compile("\"[^\"]*+\"| (\\w+)=(\"[^\"]*+\"|\\S*+)");
    private static final Pattern SECONDS = Pattern.compile(" rt=\"?\\d+\\.\\d{3}\"?");
    private static final Pattern ADDRESS = Pattern.compile(" ua=\"?(?:unix:|[\\w.:\\[\\]-]+:\\d+\\b).*");
    private static final int MAX_PREFIX = 256;

    /** The rule for where a value ends, and for what it may contain. */
    private enum Shape {
        WORD,
        NUMBER,
        STATUS,
        DATE,
        TEXT,
        /** One value for each attempt, as in {@code a, b : c}. */
        LIST;

        static Shape of(String variable) {
            return switch (variable) {
                case "status", "elb_status_code" -> STATUS;
                case "body_bytes_sent",
                        "bytes_sent",
                        "bytes_received",
                        "request_length",
                        "request_time",
                        "request_processing_time",
                        "target_processing_time",
                        "response_processing_time",
                        "Ta",
                        "duration" -> NUMBER;
                case "time_local" -> DATE;
                case "request", "http_user_agent" -> TEXT;
                default -> variable.startsWith("upstream_") || variable.endsWith("forwarded_for") ? LIST : WORD;
            };
        }
    }

    private final List<String> names = new ArrayList<>();
    private final List<String> pairs = new ArrayList<>();
    private final boolean anchored;
    private final int required;
    private final Shape[] shapes;

    /** The request at the end of HAProxy's lines, which it cuts at 1,024 bytes by default; -1 in other patterns. */
    private final int cuttable;

    /** The text before each variable, and after the last variable. */
    private final String[] literals;

    /** The text at which each variable ends. */
    private final String[] delimiters;

    private final int[] starts;
    private final int[] ends;
    private String line = "";
    private boolean hasEscapes;
    private int matched;
    private int tail;
    private int fittingLines;

    PatternRows(String pattern, List<String> sample) {
        anchored = pattern.startsWith("^");
        VARIABLE.matcher(pattern).results().forEach(found -> names.add(found.group(found.group(1) == null ? 2 : 1)));
        required = (int) VARIABLE.matcher(pattern.split("\n", -1)[0]).results().count();
        literals = VARIABLE.split(pattern.substring(anchored ? 1 : 0).replace("\n", ""), -1);
        shapes = names.stream().map(Shape::of).toArray(Shape[]::new);
        cuttable = names.contains("connections") ? names.indexOf("request") : -1;
        delimiters = Arrays.copyOfRange(literals, 1, literals.length);
        for (int i = 1; i < names.size(); i++) {
            // As in $host$request_uri.
            if (literals[i].isEmpty() && names.get(i).endsWith("uri")) {
                delimiters[i - 1] = "/";
            }
        }
        starts = new int[shapes.length];
        ends = new int[shapes.length];
        for (String each : sample) {
            if (matches(each)) {
                fittingLines++;
                addPairs(name -> true);
            }
        }
    }

    private void addPairs(Predicate<String> wanted) {
        PAIR.matcher(line)
                .region(tail, line.length())
                .results()
                .filter(pair -> pair.group(1) != null && wanted.test(pair.group(1)))
                .forEach(this::addPair);
    }

    /** Returns whether the line may have a pair with a new name. This is much faster than splitting it into pairs. */
    private boolean hasNewPair() {
        for (int at = line.indexOf('=', tail); at >= 0; at = line.indexOf('=', at + 1)) {
            if (!pairs.contains(line.substring(Math.max(0, line.lastIndexOf(' ', at)), at + 1))) {
                return true;
            }
        }
        return false;
    }

    /** Adds a field. The abbreviations from nginx's guides count only if their values look as nginx writes them. */
    private void addPair(MatchResult pair) {
        String name = SECONDS.matcher(pair.group()).matches()
                ? "request_time"
                : ADDRESS.matcher(pair.group()).matches() ? "upstream_addr" : pair.group(1);
        if (!names.contains(name)) {
            names.add(name);
            pairs.add(" " + pair.group(1) + "=");
        }
    }

    /** Returns the number of lines in the sample that follow the pattern. */
    int fittingLines() {
        return fittingLines;
    }

    /** Returns whether a line follows the pattern and has nothing after it. */
    boolean matchesToEnd(String text) {
        return matches(text) && text.substring(tail).isBlank();
    }

    @Override
    public Line read(String text, Lines rest) {
        if (matches(text)) {
            if (hasNewPair()) {
                addPairs(LogField::mayReportFailure);
            }
            return Line.ROW;
        }
        return REQUEST.matcher(text).find()
                        || Stream.of("request", "request_method", "termination_state")
                                .noneMatch(names::contains)
                ? Line.UNREADABLE
                : Line.MESSAGE;
    }

    private boolean matches(String text) {
        line = text;
        // HAProxy has other escapes, and logs a backslash as it is.
        hasEscapes = cuttable < 0 && text.indexOf('\\') >= 0;
        int from = 0;
        while (!matchesFrom(from)) {
            from = line.indexOf(' ', from) + 1;
            if (anchored || from == 0 || from > MAX_PREFIX) {
                return false;
            }
        }
        return true;
    }

    private boolean matchesFrom(int from) {
        tail = from;
        for (matched = 0; matched < shapes.length; matched++) {
            int start = tail + literals[matched].length();
            int end = isAt(literals[matched], tail) ? end(start, shapes[matched], delimiters[matched]) : -1;
            if (end < 0 && matched == cuttable && isAt(literals[matched], tail)) {
                starts[matched] = start;
                tail = line.length();
                ends[matched++] = tail;
                return true;
            }
            if (end < 0 || !isValid(shapes[matched], start, end)) {
                return matched >= required;
            }
            starts[matched] = start;
            ends[matched] = end;
            tail = end;
        }
        boolean complete = line.startsWith(literals[matched], tail);
        tail += complete ? literals[matched].length() : 0;
        return complete;
    }

    /** Returns the end of a value that is followed by a literal, or -1. */
    private int end(int start, Shape shape, String next) {
        if (shape == Shape.TEXT && next.isEmpty()) {
            return line.length();
        }
        if (next.isEmpty() || (next.charAt(0) == ' ' && shape != Shape.TEXT)) {
            int end = endOfWord(start);
            while (shape == Shape.LIST && end < line.length() && continuesList(end)) {
                end = endOfWord(end + 1);
            }
            return shape == Shape.DATE ? endOfWord(end + 1) : end;
        }
        // Searching for one character is much faster than searching for a string.
        char first = next.charAt(0);
        int end = line.indexOf(first, start);
        while (end >= 0 && (!isAt(next, end) || (first == '"' && isEscaped(end)))) {
            end = line.indexOf(first, end + 1);
        }
        return end;
    }

    /** Most literals have one or two characters, for which this is faster than {@code startsWith}. */
    private boolean isAt(String literal, int at) {
        int length = literal.length();
        if (length == 0 || length > 2) {
            return line.startsWith(literal, at);
        }
        return at >= 0
                && at + length <= line.length()
                && line.charAt(at) == literal.charAt(0)
                && line.charAt(at + length - 1) == literal.charAt(length - 1);
    }

    private boolean continuesList(int space) {
        return isAt(", ", space - 1) || line.startsWith(" : ", space) || line.startsWith(" : ", space - 2);
    }

    private int endOfWord(int from) {
        int space = line.indexOf(' ', from);
        return space < 0 ? line.length() : space;
    }

    private boolean isEscaped(int quote) {
        int at = quote;
        while (at > 0 && line.charAt(at - 1) == '\\') {
            at--;
        }
        return (quote - at) % 2 == 1;
    }

    private boolean isValid(Shape shape, int start, int end) {
        if (shape != Shape.NUMBER && shape != Shape.STATUS) {
            return true;
        }
        for (int at = start; at < end; at++) {
            char c = line.charAt(at);
            if ((c < '0' || c > '9') && c != '.' && c != '-' && c != '+') {
                return false;
            }
        }
        return end > start && (shape == Shape.NUMBER || end - start <= 3);
    }

    @Override
    public String get(int field) {
        String value = field >= shapes.length
                ? pair(pairs.get(field - shapes.length))
                : field < matched ? line.substring(starts[field], ends[field]) : "";
        return value.equals("-") ? "" : hasEscapes ? unescaped(value) : value;
    }

    private String pair(String prefix) {
        int at = line.indexOf(prefix, tail);
        if (at < 0) {
            return "";
        }
        boolean quoted = isAt("\"", at + prefix.length());
        int start = at + prefix.length() + (quoted ? 1 : 0);
        return line.substring(start, Math.max(start, end(start, Shape.LIST, quoted ? "\"" : "")));
    }

    /** Restores the bytes that the server escaped when it wrote the log. */
    private static String unescaped(String logged) {
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < logged.length()) {
            if (logged.startsWith("\\x", at) && isHex(logged, at + 2)) {
                text.append((char) HexFormat.fromHexDigits(logged, at + 2, at + 4));
                at += 4;
            } else {
                at += logged.startsWith("\\\\", at) || logged.startsWith("\\\"", at) ? 1 : 0;
                text.append(logged.charAt(at++));
            }
        }
        return text.toString();
    }

    private static boolean isHex(String text, int at) {
        return at + 1 < text.length()
                && HexFormat.isHexDigit(text.charAt(at))
                && HexFormat.isHexDigit(text.charAt(at + 1));
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public boolean isAccessLog() {
        return true;
    }

    @Override
    public String syntax() {
        return "access log";
    }
}
