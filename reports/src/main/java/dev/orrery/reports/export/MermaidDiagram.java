package dev.orrery.reports.export;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.trace.TraceEvent;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A Mermaid sequence diagram, which GitHub and GitLab render in issues and pages. A message is drawn at its arrival or loss.
 *
 * <p>To be understood without knowing the run, the diagram shows only the last messages of the types that led to its end, and leaves
 * out others such as heartbeats.
 */
public final class MermaidDiagram {

    /** A placeholder for a note over all participants, which are not known until the end. */
    private static final String ACROSS_ALL = "\u0000";

    /** The maximum number of messages, which still fits on a screen. */
    private static final int MAX_MESSAGES = 40;

    /** The number of messages in the chain of causes whose types are shown. */
    private static final int CAUSES = 6;

    /** The number of messages among which the causes are searched. */
    private static final int WINDOW_MESSAGES = 4_000;

    private MermaidDiagram() {}

    /** Writes the trace up to a place, or else up to its first violation or its end. */
    public static void write(TraceReader trace, Window.@Nullable Place place, Writer out) throws IOException {
        Window window = Window.before(trace, place, WINDOW_MESSAGES);
        List<TraceEvent> events = new ArrayList<>();
        trace.read(window, events::add);
        Map<Long, TraceEvent> sent = selected(events);
        long begin = sent.keySet().stream().min(Long::compare).orElse(0L);
        Set<String> present = new LinkedHashSet<>();
        List<String> lines = new ArrayList<>();
        for (TraceEvent event : events) {
            String line = event.id() < begin ? "" : line(event, sent, present);
            if (!line.isEmpty()) {
                lines.add(line
                        + (event.step() == 0 || (event.node().isEmpty() && !event.is("violation"))
                                ? ""
                                : " (step " + event.step() + ")"));
            }
        }
        List<String> participants =
                new ArrayList<>(trace.nodes().stream().filter(present::remove).toList());
        participants.addAll(present);
        out.write("sequenceDiagram\n");
        for (String node : participants) {
            out.write("  participant " + node + "\n");
        }
        String all = participants.size() < 2
                ? String.join("", participants)
                : participants.get(0) + "," + participants.get(participants.size() - 1);
        for (String line : lines) {
            if (!participants.isEmpty()) {
                out.write("  " + line.replace(ACROSS_ALL, "Note over " + all + ": ") + "\n");
            }
        }
    }

    /** Selects the messages to show, by the numbers of the events that sent them. */
    private static Map<Long, TraceEvent> selected(List<TraceEvent> events) {
        Set<String> kinds = new HashSet<>();
        int found = 0;
        for (int at = events.size() - 1; at >= 0 && found < CAUSES; at = before(events, at)) {
            if (events.get(at).is("send")) {
                kinds.add(events.get(at).text("type"));
                found++;
            }
        }
        Map<Long, TraceEvent> sent = new HashMap<>();
        for (int at = events.size() - 1; at >= 0 && sent.size() < MAX_MESSAGES; at--) {
            TraceEvent event = events.get(at);
            if (event.is("send") && (kinds.isEmpty() || kinds.contains(event.text("type")))) {
                sent.put(event.id(), event);
            }
        }
        return sent;
    }

    /** Returns the index of an event's cause, or -1 if it is not in the list. The numbers of events have no gaps. */
    private static int before(List<TraceEvent> events, int at) {
        long first = events.get(0).id();
        long cause = events.get(at).cause();
        return cause < first ? -1 : (int) (cause - first);
    }

    private static String line(TraceEvent event, Map<Long, TraceEvent> sent, Set<String> present) {
        TraceEvent message = sent.get(event.number("m"));
        return switch (event.kind()) {
            case "recv" -> message == null ? "" : arrow(message, "-)", "", present);
            case "drop" -> message == null ? "" : arrow(message, "--x", " lost: " + reason(event), present);
            case "state" -> event.text("role").isEmpty() ? "" : note(event, event.text("role"), present);
            case "crash" -> note(event, "crashes", present);
            case "restart" -> note(event, "restarts", present);
            case "fault" -> acrossAll(event, "fault " + event.text("id") + ": " + event.text("what"));
            case "heal" -> acrossAll(event, "fault " + event.text("id") + " ends");
            case "violation" -> acrossAll(event, event.text("prop") + ": " + event.text("msg"));
            default -> "";
        };
    }

    private static String arrow(TraceEvent message, String arrow, String fate, Set<String> present) {
        String to = message.text("to");
        present.add(message.node());
        present.add(to);
        return message.node() + arrow + to + ": "
                + escaped(message.text("type") + term(message) + fate + ", sent " + Format.time(message.time()));
    }

    private static String term(TraceEvent message) {
        return message.value("body") instanceof Map<?, ?> body && body.get("term") instanceof Long term
                ? " term " + term
                : "";
    }

    /** Describes the reason of a loss, which a trace gives as {@code loss}, {@code down} or, for example, {@code partition:f2}. */
    private static String reason(TraceEvent event) {
        String[] why = event.text("why").split(":", 2);
        String words = switch (why[0]) {
            case "loss" -> "by chance";
            case "down", "refused" -> "its receiver is down";
            case "partition" -> "partition";
            default -> why[0];
        };
        return why.length == 1 ? words : words + " by " + why[1];
    }

    private static String note(TraceEvent event, String words, Set<String> present) {
        present.add(event.node());
        return "Note over " + event.node() + ": " + escaped(words);
    }

    private static String acrossAll(TraceEvent event, String words) {
        return ACROSS_ALL + escaped(Format.time(event.time()) + " " + words);
    }

    /** Escapes semicolons, which end a statement, and number signs, which begin a character code. */
    private static String escaped(String text) {
        return text.replace(";", "\u0001")
                .replace("#", "#35;")
                .replace("\u0001", "#59;")
                .replace('\n', ' ');
    }
}
