package dev.orrery.reports.trace;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.scenarios.migration.Migration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * An event of a trace: one line of {@code trace.jsonl}. The order of its fields is fixed, so that the common ones are found
 * without parsing the line as JSON; the others are parsed when first needed.
 */
public final class TraceEvent {
    private static final String CAUSE = ",\"cause\":";
    private static final String STEP = ",\"s\":";

    private final long id;
    private final long time;
    private final String node;
    private final String kind;
    private final long cause;
    private final long step;
    private final String rest;
    private @Nullable Map<?, ?> keys;

    private TraceEvent(long id, long time, String node, String kind, long cause, long step, String rest) {
        this.step = step;
        this.id = id;
        this.time = time;
        this.node = node;
        this.kind = kind;
        this.cause = cause;
        this.rest = rest;
    }

    /** Parses a line; returns null if it is not an event, or truncated. */
    public static @Nullable TraceEvent parse(String line) {
        int time = line.indexOf(",\"t\":");
        if (!line.startsWith("{\"i\":") || !line.endsWith("}") || time < 0) {
            return null;
        }
        int afterTime = line.indexOf(',', time + 1);
        int node = afterTime;
        String name = "null";
        if (line.startsWith(",\"n\":", node)) {
            node = endOfText(line, node + 5);
            name = line.substring(afterTime + 5, node);
        }
        if (node < 0 || !line.startsWith(",\"k\":", node)) {
            return null;
        }
        int kind = endOfText(line, node + 5);
        int cause = line.lastIndexOf(CAUSE);
        int end = cause < kind ? line.length() - 1 : cause;
        int digits = end;
        while (Character.isDigit(line.charAt(digits - 1))) {
            digits--;
        }
        int rest = line.startsWith(STEP, digits - STEP.length()) ? digits - STEP.length() : end;
        try {
            return new TraceEvent(
                    Long.parseLong(line, 5, time, 10),
                    Long.parseLong(line, time + 5, afterTime, 10),
                    name,
                    line.substring(node + 5, kind),
                    cause < kind ? 0 : Long.parseLong(line, cause + CAUSE.length(), line.length() - 1, 10),
                    rest == end ? 0 : Long.parseLong(line, digits, end, 10),
                    fields(line, node + 5, kind, rest));
        } catch (NumberFormatException broken) {
            return null;
        }
    }

    /** Returns the fields between the kind, which starts at {@code kind} and ends before {@code from}, and {@code to}. */
    private static String fields(String line, int kind, int from, int to) {
        String fields = from == to ? "" : line.substring(from + 1, to);
        return line.startsWith("\"violation\"", kind) ? Migration.violation(fields) : fields;
    }

    /** Returns this event without private values. */
    TraceEvent redacted(UnaryOperator<String> redaction) {
        return new TraceEvent(id, time, node, kind, cause, step, redaction.apply(rest));
    }

    /** Returns the index after the JSON string that begins at {@code quote}. */
    private static int endOfText(String line, int quote) {
        int end = quote + 1;
        while (end < line.length() && line.charAt(end) != '"') {
            end += line.charAt(end) == '\\' ? 2 : 1;
        }
        return end + 1;
    }

    /** Returns the event's number; numbers have no gaps. */
    public long id() {
        return id;
    }

    /** Returns the virtual time in nanoseconds. */
    public long time() {
        return time;
    }

    /** Returns the node; empty for an event without one. */
    public String node() {
        if (node.indexOf('\\') < 0) {
            return node.equals("null") ? "" : node.substring(1, node.length() - 1);
        }
        return JsonReader.read(node) instanceof String name ? name : "";
    }

    /** Returns the kind of event, such as {@code send}, {@code recv} or {@code crash}. */
    public String kind() {
        return kind.substring(1, kind.length() - 1);
    }

    /** Returns whether the event is of this kind. */
    public boolean is(String word) {
        return kind.length() == word.length() + 2 && kind.startsWith(word, 1);
    }

    /** Returns the number of the event that caused this one; 0 if there is none. */
    public long cause() {
        return cause;
    }

    /** Returns the number of the event's step; 0 in a trace without steps. */
    public long step() {
        return step;
    }

    /** Returns a number by the name of its field; 0 if there is none. */
    public long number(String key) {
        return value(key) instanceof Long number ? number : 0;
    }

    /** Returns a text by the name of its field; empty if there is none. */
    public String text(String key) {
        return value(key) instanceof String text ? text : "";
    }

    /** Returns a value by the name of its field; null if there is none. */
    public @Nullable Object value(String key) {
        return keys().get(key);
    }

    /** Returns all fields except number, time, node, kind, step and cause. */
    Map<?, ?> keys() {
        if (keys == null) {
            keys = read();
        }
        return keys;
    }

    private Map<?, ?> read() {
        try {
            return JsonReader.read("{" + rest + "}") instanceof Map<?, ?> map ? map : Map.of();
        } catch (JacksonException damaged) {
            return Map.of();
        }
    }

    /** Returns the node as JSON. */
    String nodeJson() {
        return node;
    }

    /** Returns the kind as JSON. */
    String kindJson() {
        return kind;
    }

    /** Returns the same fields as {@link #keys} as JSON without braces; may be empty. */
    String rest() {
        return rest;
    }
}
