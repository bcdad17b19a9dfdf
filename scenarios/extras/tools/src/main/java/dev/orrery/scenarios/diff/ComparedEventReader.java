package dev.orrery.scenarios.diff;

import dev.orrery.scenarios.migration.Migration;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads one event from each line of a trace, and gives each an identity: messages are numbered by link and kind, other events by
 * node and name.
 */
final class ComparedEventReader {
    /** The number of messages and of causes that are remembered. */
    private static final int MAX_REMEMBERED = 1 << 14;

    private static final String EARLIER = "an earlier message";

    private final Map<String, Integer> counts = new HashMap<>();

    /** The identities of messages, by their numbers in the trace. */
    private final Map<Long, String> messages = recent();

    /** The contents and senders of messages, by the same numbers. */
    private final Map<Long, String> contents = recent();

    /** The descriptions of events that may be the cause of others, by their numbers in the trace. */
    private final Map<Long, String> causes = recent();

    private final List<ComparedEvent> events = new ArrayList<>();
    private long currentStep;
    private long firstOfStep;
    private final Iterator<JsonNode> lines;
    private @Nullable JsonNode next;

    ComparedEventReader(Stream<String> trace) {
        lines = trace.map(JsonMapper.shared()::readTree).iterator();
        next = lines.hasNext() ? lines.next() : null;
    }

    private static Map<Long, String> recent() {
        return new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<Long, String> eldest) {
                return size() > MAX_REMEMBERED;
            }
        };
    }

    /** Returns the time of the next event in virtual nanoseconds; {@link Long#MAX_VALUE} at the end. */
    long nextTime() {
        return next == null ? Long.MAX_VALUE : next.path("t").asLong(0);
    }

    /** Reads and returns the next events, up to a virtual time in nanoseconds. */
    List<ComparedEvent> until(long time) {
        events.clear();
        for (; next != null && nextTime() <= time; next = lines.hasNext() ? lines.next() : null) {
            read(next);
        }
        return List.copyOf(events);
    }

    private void read(JsonNode line) {
        String kind = line.path("k").asString("");
        String node = line.path("n").asString("");
        switch (kind) {
            case "", "end" -> {}
            case "send" -> {
                String type = line.path("type").asString();
                String link = " to " + line.path("to").asString();
                String name = type + " " + count("send " + node + link + " " + type) + link;
                messages.put(line.path("m").asLong(), name + " of " + node);
                contents.put(line.path("m").asLong(), type + " " + text(line, "body") + " from " + node);
                add(line, node, node + " sends " + name, text(line, "body"));
            }
            case "recv" -> {
                causes.put(
                        line.path("i").asLong(),
                        node + " receives "
                                + contents.getOrDefault(line.path("m").asLong(), EARLIER));
                add(line, node, numbered(node + " receives " + message(line)), "");
            }
            case "drop" -> add(line, "", numbered(message(line) + " is lost"), text(line, "why"));
            case "dup" -> add(line, "", numbered(message(line) + " is duplicated"), "");
            case "timer.set" ->
                add(
                        line,
                        node,
                        numbered(node + " sets timer " + line.path("timer").asString()),
                        "due at " + Durations.format(line.path("at").asLong()));
            case "timer.fire" ->
                add(line, node, numbered(node + "'s timer " + line.path("timer").asString() + " fires"), "");
            case "state" -> state(line, node);
            case "shows" -> add(line, node, numbered(node + "'s state is updated"), text(line, "d"));
            case "note" ->
                add(
                        line,
                        node,
                        numbered(node
                                + (line.has("disk") ? " " : " notes ")
                                + line.path("event").asString()),
                        text(line, "d"));
            case "fault" -> add(line, "", "fault " + line.path("id").asString() + " starts", text(line, "what"));
            case "heal" -> add(line, "", "fault " + line.path("id").asString() + " ends", "");
            case "violation" ->
                add(line, "", Migration.check(line.path("prop").asString()) + " is violated", text(line, "msg"));
            default -> add(line, node, numbered(node + " " + kind), rest(line));
        }
    }

    private void state(JsonNode line, String node) {
        if (line.has("role")) {
            add(line, node, numbered(node + " takes a role"), text(line, "role"));
        } else {
            String name = line.has("term")
                    ? "term"
                    : line.path("d").propertyNames().iterator().next();
            String value = line.has("term")
                    ? text(line, "term")
                    : line.path("d").path(name).toString();
            add(line, node, numbered(node + "'s " + name + " changes"), value);
        }
    }

    /** Returns the details of an operation or a crash, without its numbers in the trace and in the history. */
    private static String rest(JsonNode line) {
        List<String> parts = new ArrayList<>();
        for (String key : List.of("f", "key", "value", "why", "how")) {
            if (line.has(key)) {
                parts.add(text(line, key));
            }
        }
        return String.join(" ", parts);
    }

    private static String text(JsonNode line, String key) {
        JsonNode value = line.path(key);
        return value.isString() ? value.asString() : value.isMissingNode() ? "" : value.toString();
    }

    private String message(JsonNode line) {
        return messages.getOrDefault(line.path("m").asLong(), EARLIER);
    }

    private String numbered(String what) {
        int count = count(what);
        return count == 1 ? what : what + " (#" + count + ")";
    }

    private int count(String what) {
        return counts.merge(what, 1, Integer::sum);
    }

    private void add(JsonNode line, String node, String identity, String content) {
        causes.putIfAbsent(line.path("i").asLong(), identity);
        String during = causes.getOrDefault(line.path("cause").asLong(), "");
        long step = line.path("s").asLong(0);
        if (step != currentStep) {
            currentStep = step;
            firstOfStep = line.path("i").asLong();
        }
        if (step > 0 && line.path("cause").asLong() < firstOfStep) {
            // The cause belongs to an earlier step, such as the one that started a disk operation.
            during = "";
        }
        String kind = line.path("k").asString("");
        events.add(new ComparedEvent(
                kind,
                identity,
                node,
                line.path("t").asLong(),
                content,
                during,
                step,
                line.has("disk") || kind.equals("shows")));
    }
}
