package dev.orrery.scenarios.history.format;

import dev.orrery.scenarios.history.format.IntervalHistory.Interval;
import dev.orrery.sim.check.model.EtcdResponse;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Porcupine's {@code []Operation} in the JSON of Go's encoding/json, one operation per line.
 *
 * <pre>{@code
 * [{"ClientId":0,"Input":{"f":"write","key":"x","value":3},"Call":0,"Output":{"value":null},"Return":1},
 * {"ClientId":1,"Input":{"f":"cas","key":"x","value":[3,4]},"Call":2,"Output":{"unknown":true},"Return":4}]
 * }</pre>
 *
 * <p>The requests and responses of etcd's robustness tests are read too ({@link EtcdJson}).
 *
 * <p>Call and return are positions in the order of all events, so no two are equal. An operation with an unknown
 * outcome returns after all others. Failed operations are left out, because they had no effect. {@code "Client"} is the
 * name of the client, which Porcupine ignores: the client keeps it when it continues as another process after an
 * unknown outcome. It also ignores {@code "Place"}, the {@linkplain History#placeOf place} that spares Orrery a search.
 */
final class PorcupineJson {
    /** The operations that are known to have ended only with an output. In Go, a missing one is null. */
    private static final List<String> RETURNING_VALUE =
            List.of("read", "get", "contains", "cas", "dequeue", "pop", "poll", "peek", "txn");

    private static final List<String> FUNCTION = List.of("f", "op", "operation");
    private static final List<String> KEY = List.of("key");
    private static final List<String> VALUE = List.of("value");

    /** The number of characters in which the format is recognized. */
    private static final int HEAD = 2_000;

    private PorcupineJson() {}

    static boolean recognizes(String text) {
        return text.substring(0, Math.min(text.length(), HEAD)).contains("\"ClientId\"");
    }

    static History read(HistoryText text) throws UnreadableHistoryException {
        Collector collector = new Collector(text);
        JsonEvents.read(collector.source, collector);
        return collector.intervals.history();
    }

    private static final class Collector extends JsonEvents.WholeObjects {
        private final HistoryText source;
        private final IntervalHistory intervals = new IntervalHistory();

        Collector(HistoryText source) {
            this.source = source;
        }

        @Override
        public void end() throws UnreadableHistoryException {
            if (fields.get("Input") instanceof Map<?, ?> request && EtcdJson.isRequest(request)) {
                EtcdJson etcd = new EtcdJson(source, place);
                EtcdResponse response = etcd.response(output());
                intervals.add(new Interval(
                        defaultName(fields.get("ClientId")),
                        etcd.name(request),
                        null,
                        etcd.request(request),
                        response,
                        time("Call"),
                        response == null ? IntervalHistory.NEVER : time("Return")));
                return;
            }
            if (!(fields.get("Input") instanceof Map<?, ?> input) || !(field(input, FUNCTION) instanceof String name)) {
                throw source.error(
                        place,
                        "an operation needs an \"Input\" with a function, such as {\"f\":\"write\",\"value\":1}");
            }
            if (fields.get("Place") instanceof Long reported && reported >= 0) {
                intervals.placeNext(reported);
            }
            String f = name.toLowerCase(Locale.ROOT);
            Map<?, ?> output = output();
            long call = time("Call");
            boolean unknown = Boolean.TRUE.equals(output.get("unknown"))
                    || (fields.get("Output") == null && RETURNING_VALUE.contains(f));
            long end = unknown ? IntervalHistory.NEVER : time("Return");
            if (end < call) {
                throw source.error(place, "the operation returns before it is called");
            }
            intervals.add(new Interval(
                    fields.get("Client") instanceof String client ? client : defaultName(fields.get("ClientId")),
                    f,
                    field(input, KEY),
                    input(f, field(input, VALUE)),
                    ElleJson.parts(field(output, VALUE)),
                    call,
                    end));
        }

        /** Returns the first field with one of these names; null if there is none. Go begins the names of exported fields with a capital. */
        private static @Nullable Object field(Map<?, ?> fields, List<String> names) {
            for (String name : names) {
                for (Map.Entry<?, ?> field : fields.entrySet()) {
                    if (name.equalsIgnoreCase(String.valueOf(field.getKey()))) {
                        return field.getValue();
                    }
                }
            }
            return null;
        }

        private Map<?, ?> output() throws UnreadableHistoryException {
            Object output = fields.get("Output");
            if (output == null) {
                return Map.of();
            }
            if (output instanceof Map<?, ?> known) {
                return known;
            }
            throw source.error(place, "an \"Output\" must be an object with the result, such as {\"value\":1}");
        }

        private static @Nullable Object input(String f, @Nullable Object value) {
            return f.equals("cas") && value instanceof List<?> pair && pair.size() == 2
                    ? new CompareAndSet(pair.get(0), pair.get(1))
                    : ElleJson.parts(value);
        }

        private long time(String name) throws UnreadableHistoryException {
            if (fields.get(name) instanceof Long time && time >= 0) {
                return time;
            }
            throw source.error(place, "an operation needs a \"" + name + "\" of at least 0");
        }
    }

    /** Returns the name of a client that has none in the text. */
    private static String defaultName(@Nullable Object process) {
        return "client " + process;
    }

    static void write(History history, Appendable out) throws IOException {
        List<History.Event> events = history.events();
        long[] positions = IntervalHistory.positions(history, 0);
        String separator = "[";
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Outcome.FAIL) {
                boolean known = operation.outcome() == Outcome.OK;
                long end = known ? positions[2 * operation.index() + 1] : events.size() + operation.index();
                long call = positions[2 * operation.index()];
                out.append(separator).append(line(operation, call, known, end, history.placeOf(operation.index())));
                separator = ",\n";
            }
        }
        out.append(separator.equals("[") ? "[]\n" : "]\n");
    }

    private static String line(Operation operation, long call, boolean known, long end, long place) {
        Map<String, @Nullable Object> input = new LinkedHashMap<>();
        input.put("f", operation.f());
        if (operation.key() != null) {
            input.put("key", operation.key());
        }
        input.put("value", operation.input());
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("ClientId", operation.process());
        if (!operation.client().equals(defaultName(operation.process()))) {
            json.put("Client", operation.client());
        }
        json.put("Input", input);
        json.put("Call", call);
        json.put("Output", known ? Collections.singletonMap("value", operation.output()) : Map.of("unknown", true));
        json.put("Return", end);
        if (place != History.NOWHERE) {
            json.put("Place", place);
        }
        return JsonValues.line(json);
    }
}
