package dev.orrery.maelstrom;

import dev.orrery.sim.workload.shared.Kafka;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The offsets of one client in the logs of the workload {@code kafka}, and its requests about these logs. */
final class LogReader {
    /** By log, the offset of the next message. */
    private final Map<String, Long> next = new TreeMap<>();

    /** Returns the request of an operation on logs. */
    ObjectNode request(String f, Object value) {
        return switch (f) {
            case Kafka.SEND -> {
                List<?> step = (List<?>) ((List<?>) value).get(0);
                yield Line.body(f).put("key", String.valueOf(step.get(1))).set("msg", JsonTrees.of(step.get(2)));
            }
            case Kafka.POLL -> Line.body(f).set("offsets", JsonTrees.of(next));
            default -> Line.body("list_committed_offsets").set("keys", JsonTrees.of(value));
        };
    }

    /** Returns the result of an operation from the answer to its request. */
    @Nullable
    Object result(String f, Object value, JsonNode body) {
        return switch (f) {
            case Kafka.SEND -> {
                List<?> step = (List<?>) ((List<?>) value).get(0);
                yield List.of(
                        List.of(f, step.get(1), List.of(body.path("offset").asLong(), step.get(2))));
            }
            case Kafka.POLL -> {
                read(body).forEach((log, offset) -> next.merge(log, offset + 1, Math::max));
                Map<String, List<Object>> found = new TreeMap<>();
                body.path("msgs").properties().forEach(log -> found.put(log.getKey(), messages(log.getValue())));
                yield List.of(List.of(f, found));
            }
            default -> {
                next.keySet().retainAll((List<?>) value);
                for (Object log : (List<?>) value) {
                    String name = String.valueOf(log);
                    next.putIfAbsent(name, body.path("offsets").path(name).asLong(0));
                }
                yield value;
            }
        };
    }

    private static List<Object> messages(JsonNode log) {
        List<Object> messages = new ArrayList<>();
        log.forEach(message -> messages.add(List.of(
                message.path(0).asLong(), Objects.requireNonNullElse(ProtocolClient.value(message.path(1)), "null"))));
        return messages;
    }

    /** Returns the request that follows a poll and tells the server what was read; null if nothing was found. */
    static @Nullable ObjectNode commit(JsonNode body) {
        Map<String, Long> read = read(body);
        return read.isEmpty() ? null : Line.body("commit_offsets").set("offsets", JsonTrees.of(read));
    }

    /** Returns the highest offset that a poll has found in each log. */
    private static Map<String, Long> read(JsonNode body) {
        Map<String, Long> read = new TreeMap<>();
        body.path("msgs")
                .properties()
                .forEach(log -> log.getValue()
                        .forEach(message ->
                                read.merge(log.getKey(), message.path(0).asLong(), Math::max)));
        return read;
    }
}
