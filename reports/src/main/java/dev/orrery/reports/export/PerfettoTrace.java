package dev.orrery.reports.export;

import static dev.orrery.reports.document.JsonText.object;

import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.trace.Json;
import dev.orrery.reports.trace.TraceEvent;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/**
 * A trace in the JSON Trace Event Format of ui.perfetto.dev and Chrome's about:tracing. Each node is a process with a track for
 * messages and one for roles. Messages are arrows, operations are spans of their client, and faults and violations are marks
 * across all tracks.
 */
public final class PerfettoTrace {
    private static final int CLUSTER = 0;
    private static final int MESSAGES = 1;
    private static final int ROLE = 2;

    /** The number of messages up to a place that the tool shows well. */
    private static final int WINDOW_MESSAGES = 10_000;

    /** Writes one entry after the other. The text between them is written raw, so that each entry has a line. */
    private static final JsonFactory LINES = JsonFactory.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .rootValueSeparator("")
            .build();

    private PerfettoTrace() {}

    /** Writes the last part of the trace up to a place, or else the whole trace. */
    public static void write(TraceReader trace, Window.@Nullable Place place, Writer out) throws IOException {
        Window window = place == null ? Window.ALL : Window.before(trace, place, WINDOW_MESSAGES);
        try (JsonGenerator json = LINES.createGenerator(ObjectWriteContext.empty(), out)) {
            new Writing(trace, json).write(window);
        } catch (JacksonIOException failed) {
            throw failed.getCause();
        }
    }

    /** A document that is being written. */
    private static final class Writing {
        private final TraceReader trace;
        private final JsonGenerator out;
        private final Map<String, Integer> processes = new LinkedHashMap<>();
        private final Map<String, TraceEvent> roles = new TreeMap<>();
        private final Map<Long, String> types = new LinkedHashMap<>();
        private final Set<Long> invoked = new TreeSet<>();
        private String separator = "\n";
        private long end;

        Writing(TraceReader trace, JsonGenerator out) {
            this.trace = trace;
            this.out = out;
        }

        void write(Window window) throws IOException {
            out.writeRaw("{\"displayTimeUnit\":\"ns\",\"metadata\":"
                    + Json.of(object("scenario", trace.scenario(), "seed", trace.seed())) + ",\"traceEvents\":[");
            process(CLUSTER, "the run");
            for (String node : trace.nodes()) {
                of(node);
            }
            trace.read(window, this::event);
            for (TraceEvent role : List.copyOf(roles.values())) {
                endRole(role, end);
            }
            out.writeRaw("\n]}\n");
        }

        private void event(TraceEvent event) throws IOException {
            end = event.time();
            switch (event.kind()) {
                case "send" -> {
                    types.put(event.id(), event.text("type"));
                    message(event, "send ", "flow_out", event.text("type"));
                }
                case "recv" -> {
                    // A message that was sent before the window has no arrow.
                    String type = types.get(event.number("m"));
                    message(
                            event,
                            "receive ",
                            type == null ? "" : "flow_in",
                            type == null ? "an earlier message" : type);
                }
                case "state" -> state(event);
                case "crash" -> {
                    TraceEvent role = roles.remove(event.node());
                    if (role != null) {
                        endRole(role, event.time());
                    }
                    mark(event, of(event.node()), "p", "crash");
                }
                case "restart" -> mark(event, of(event.node()), "p", "restart");
                case "op.invoke", "op.ok", "op.fail", "op.info" -> operation(event);
                case "fault" -> mark(event, CLUSTER, "g", "FAULT " + event.text("id") + " " + event.text("what"));
                case "heal" -> mark(event, CLUSTER, "g", "ended " + event.text("id"));
                case "violation" ->
                    mark(event, CLUSTER, "g", "VIOLATION " + event.text("prop") + ": " + event.text("msg"));
                default -> {}
            }
        }

        private void message(TraceEvent event, String verb, String flow, String type) throws IOException {
            Map<String, Object> keys = entry("X", event, MESSAGES);
            keys.putAll(object("dur", "0.001", "name", verb + type, "cat", "message"));
            if (!flow.isEmpty()) {
                keys.put("bind_id", "0x" + Long.toHexString(event.number("m")));
                keys.put(flow, true);
            }
            Map<String, Object> more = position(event);
            if (event.value("body") != null) {
                more.put("body", event.value("body"));
            }
            keys.put("args", more);
            add(keys);
        }

        private void state(TraceEvent event) throws IOException {
            if (!event.text("role").isEmpty()) {
                TraceEvent before = roles.put(event.node(), event);
                if (before != null) {
                    endRole(before, event.time());
                }
            } else if (event.value("d") instanceof Map<?, ?> numbers) {
                for (Map.Entry<?, ?> number : numbers.entrySet()) {
                    Map<String, Object> keys = entry("C", event, 0);
                    keys.putAll(object("name", number.getKey(), "args", object("value", number.getValue())));
                    add(keys);
                }
            }
        }

        private void endRole(TraceEvent role, long until) throws IOException {
            Map<String, Object> keys = entry("X", role, ROLE);
            keys.putAll(object("dur", time(until - role.time()), "name", role.text("role"), "cat", "role"));
            add(keys);
        }

        /** Starts an entry at the time of an event, on a track of its node. */
        private Map<String, Object> entry(String phase, TraceEvent event, int track) throws IOException {
            return object("ph", phase, "pid", of(event.node()), "tid", track, "ts", time(event.time()));
        }

        /** Writes the begin or end of an operation as an asynchronous span. */
        private void operation(TraceEvent event) throws IOException {
            boolean begins = event.kind().equals("op.invoke");
            if (begins ? !invoked.add(event.number("op")) : !invoked.remove(event.number("op"))) {
                return;
            }
            Object key = event.value("key");
            Map<String, Object> keys = object(
                    "ph",
                    begins ? "b" : "e",
                    "pid",
                    of(event.node()),
                    "tid",
                    MESSAGES,
                    "cat",
                    "operation",
                    "id",
                    "0x" + Long.toHexString(event.number("op")),
                    "name",
                    event.text("f") + (key == null ? "" : " " + key),
                    "ts",
                    time(event.time()));
            Map<String, Object> more = position(event);
            more.put(
                    begins ? "invoked" : event.kind().substring(3),
                    event.value(begins || event.is("op.ok") ? "value" : "why"));
            keys.put("args", more);
            add(keys);
        }

        private static Map<String, Object> position(TraceEvent event) {
            return event.step() == 0 ? object("event", event.id()) : object("event", event.id(), "step", event.step());
        }

        private void mark(TraceEvent event, int process, String scope, String name) throws IOException {
            add(object("ph", "i", "s", scope, "pid", process, "tid", 0, "ts", time(event.time()), "name", name));
        }

        private int of(String node) throws IOException {
            Integer known = processes.get(node);
            if (known != null) {
                return known;
            }
            int number = processes.size() + 1;
            processes.put(node, number);
            process(number, node);
            return number;
        }

        private void process(int number, String name) throws IOException {
            metadata(number, 0, "process_name", object("name", name));
            metadata(number, 0, "process_sort_index", object("sort_index", number));
            if (number != CLUSTER) {
                metadata(number, MESSAGES, "thread_name", object("name", "messages"));
                metadata(number, ROLE, "thread_name", object("name", "role"));
            }
        }

        private void metadata(int process, int track, String name, Map<String, Object> arguments) throws IOException {
            add(object("ph", "M", "pid", process, "tid", track, "name", name, "args", arguments));
        }

        private void add(Map<String, Object> keys) throws IOException {
            out.writeRaw(separator);
            JsonText.write(keys, out);
            separator = ",\n";
        }

        /** Formats a time in microseconds, the unit of the format, without losing nanoseconds as a double would. */
        private static String time(long nanos) {
            return nanos / 1000 + "." + Long.toString(1000 + nanos % 1000).substring(1);
        }
    }
}
