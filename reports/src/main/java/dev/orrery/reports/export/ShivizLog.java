package dev.orrery.reports.export;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.trace.Json;
import dev.orrery.reports.trace.TraceEvent;
import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A log with vector clocks (Fidge, Mattern) for ShiViz: first the regular expression to parse it, then two lines for each event.
 * Clocks begin at 1 with a node's first event in the window.
 */
public final class ShivizLog {
    /** The maximum number of characters shown of a message's content. */
    private static final int MAX_BODY_CHARACTERS = 160;

    private static final String HEAD = """
            (?<event>.*)\\n(?<host>\\S*) (?<clock>\\{.*\\})
            ^=== (?<trace>.*) ===$
            """;

    /** The number of messages up to a place that the tool shows well. */
    private static final int WINDOW_MESSAGES = 500;

    private ShivizLog() {}

    /** Writes the trace up to a place, or else up to its first violation or its end. */
    public static void write(TraceReader trace, Window.@Nullable Place place, Writer out) throws IOException {
        Window window = Window.before(trace, place, WINDOW_MESSAGES);
        out.write(HEAD);
        out.write("=== " + trace.scenario() + " seed " + trace.seed() + " ===\n");
        Map<String, Map<String, Object>> clocks = new HashMap<>();
        Map<Long, Sent> sent = new HashMap<>();
        trace.read(window, event -> {
            String words = words(event, sent);
            if (event.node().isEmpty() || words.isEmpty()) {
                return;
            }
            Map<String, Object> clock = clocks.computeIfAbsent(event.node(), node -> new LinkedHashMap<>());
            clock.merge(event.node(), 1L, (before, one) -> (Long) before + 1);
            if (event.kind().equals("send")) {
                sent.put(event.id(), new Sent(event.text("type"), new LinkedHashMap<>(clock)));
            } else if (event.kind().equals("recv")) {
                Sent message = sent.get(event.number("m"));
                if (message != null) {
                    message.clock()
                            .forEach((node, count) ->
                                    clock.merge(node, count, (one, other) -> Math.max((Long) one, (Long) other)));
                }
            }
            out.write(Format.time(event.time()) + " " + words
                    + (event.step() == 0 ? "" : " (step " + event.step() + ")") + "\n" + event.node() + " "
                    + Json.of(clock) + "\n");
        });
    }

    private static String cut(String body) {
        return body.length() <= MAX_BODY_CHARACTERS ? body : body.substring(0, MAX_BODY_CHARACTERS) + "…";
    }

    /** A message that was sent, with the vector clock of its sender. */
    private record Sent(String type, Map<String, Object> clock) {}

    /** Describes an event; empty for events that the log leaves out. */
    private static String words(TraceEvent event, Map<Long, Sent> sent) {
        return switch (event.kind()) {
            case "send" ->
                "sends " + event.text("type") + " to " + event.text("to") + " " + cut(Json.of(event.value("body")));
            case "recv" -> {
                Sent message = sent.get(event.number("m"));
                yield "receives " + (message == null ? "an earlier message" : message.type()) + " from "
                        + event.text("from");
            }
            case "timer.fire" -> "timer " + event.text("timer");
            case "state" -> event.text("role").isEmpty() ? "" : "is " + event.text("role");
            case "note" -> (event.text("disk").isEmpty() ? "notes " : "") + event.text("event");
            case "crash" -> "crashes";
            case "restart" -> "restarts";
            case "op.invoke" -> "invokes " + event.text("f") + " " + Json.of(event.value("value"));
            case "op.ok", "op.fail", "op.info" ->
                event.text("f") + " completes: " + event.kind().substring(3);
            default -> "";
        };
    }
}
