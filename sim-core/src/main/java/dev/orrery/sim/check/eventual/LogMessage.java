package dev.orrery.sim.check.eventual;

import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message that an operation sent to a log or polled from it.
 *
 * @param log the key of the log, as text, since JSON turns the keys of maps into texts
 * @param offset the place in the log; null if the client did not learn it
 */
record LogMessage(String log, @Nullable Long offset, Object value, Operation operation) {
    private static final String SEND = "send";
    private static final String POLL = "poll";

    /** The messages that an operation sent, or may have sent. */
    static List<LogMessage> sent(Operation operation) {
        List<LogMessage> messages = new ArrayList<>();
        Object parts = operation.output() == null ? operation.input() : operation.output();
        for (List<?> part : parts(parts, SEND, operation)) {
            if (part.size() != 3 || part.get(1) == null || part.get(2) == null) {
                throw wrong(operation, "a step is not [:send key message]");
            }
            Object sent = part.get(2);
            boolean hasOffset = operation.output() != null && sent instanceof List<?> pair && pair.size() == 2;
            messages.add(message(operation, part.get(1), hasOffset ? (List<?>) sent : Arrays.asList(null, sent)));
        }
        return messages;
    }

    /** The messages that an answered operation polled, in order. */
    static List<LogMessage> polled(Operation operation) {
        List<LogMessage> messages = new ArrayList<>();
        for (List<?> part : parts(operation.output(), POLL, operation)) {
            Object logs = part.size() < 2 ? null : part.get(1);
            if (logs == null) {
                continue;
            }
            if (!(logs instanceof Map<?, ?> byLog)) {
                throw wrong(operation, "a step is not [:poll {key [[offset message] …]}]");
            }
            for (Map.Entry<?, ?> log : byLog.entrySet()) {
                for (Object pair : log.getValue() instanceof Collection<?> pairs ? pairs : List.of()) {
                    if (!(pair instanceof List<?> two) || two.size() != 2) {
                        throw wrong(operation, "a polled message is not [offset message]");
                    }
                    messages.add(message(operation, log.getKey(), two));
                }
            }
        }
        return messages;
    }

    private static LogMessage message(Operation operation, @Nullable Object log, List<?> pair) {
        Object value = pair.get(1);
        if (value == null || !(pair.get(0) == null || pair.get(0) instanceof Long)) {
            throw wrong(operation, "a message must have a numeric offset and a value");
        }
        return new LogMessage(Keyword.nameOf(log), (Long) pair.get(0), value, operation);
    }

    /** The keys that an operation names to read from them only. */
    static List<String> assigned(Operation operation) {
        return operation.input() instanceof Collection<?> keys
                ? keys.stream().map(Keyword::nameOf).toList()
                : List.of();
    }

    private static List<List<?>> parts(@Nullable Object value, String word, Operation operation) {
        List<List<?>> parts = new ArrayList<>();
        for (Object part : value instanceof List<?> all ? all : List.of()) {
            if (!(part instanceof List<?> words) || words.isEmpty()) {
                throw wrong(operation, "its value is not a list of [:send key message] and [:poll]");
            }
            if (Keyword.nameOf(words.get(0)).equals(word)) {
                parts.add(words);
            }
        }
        return parts;
    }

    private static IllegalArgumentException wrong(Operation operation, String why) {
        return new IllegalArgumentException("operation " + operation.index() + ", " + operation.f() + ": " + why);
    }
}
