package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.file.HistoryAssembler;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.JepsenEvent;
import dev.orrery.sim.history.file.RecordedEvent;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Jepsen's events as JSON, in the format of elle-cli: an array with one event per line.
 *
 * <pre>{@code
 * [{"index":0,"time":5,"type":"invoke","process":0,"f":"txn","value":[["append",7,1],["r",7,null]]},
 * {"index":1,"time":9,"type":"ok","process":0,"f":"txn","value":[["append",7,1],["r",7,[1]]]}]
 * }</pre>
 *
 * <p>JSON has no keywords, so the first string of each micro-operation, such as {@code "append"}, is read as one.
 */
final class ElleJson {

    private ElleJson() {}

    static History read(HistoryText source) throws UnreadableHistoryException {
        Collector collector = new Collector(source);
        JsonEvents.read(source, collector);
        return HistoryAssembler.assemble(source, collector.events);
    }

    private static final class Collector implements JsonEvents.Listener {
        private final HistoryText source;
        private final List<RecordedEvent> events = new ArrayList<>();
        private RecordedEvent latest = new RecordedEvent(0);

        Collector(HistoryText source) {
            this.source = source;
        }

        @Override
        public void begin(int place) {
            latest = new RecordedEvent(place, latest);
            events.add(latest);
        }

        @Override
        public void field(String name, @Nullable Object value, int place) throws UnreadableHistoryException {
            if (!latest.add(name, parts(value), place)) {
                throw source.error(place, "the event has \"" + name + "\" twice");
            }
        }

        @Override
        public void end() {}
    }

    /**
     * Converts the value of a transaction, which may be a pair with an independent key: the first string of each
     * micro-operation becomes a keyword.
     */
    static @Nullable Object parts(@Nullable Object value) {
        if (value instanceof List<?> pair && pair.size() == 2 && !(pair.get(0) instanceof List)) {
            return Arrays.asList(pair.get(0), parts(pair.get(1)));
        }
        if (!(value instanceof List<?> parts)
                || parts.isEmpty()
                || !parts.stream().allMatch(ElleJson::isPart)) {
            return value;
        }
        return parts.stream().map(part -> part((List<?>) part)).toList();
    }

    private static boolean isPart(@Nullable Object part) {
        return part instanceof List<?> words && words.size() == 3 && words.get(0) instanceof String;
    }

    private static List<@Nullable Object> part(List<?> words) {
        List<@Nullable Object> part = new ArrayList<>(words);
        part.set(0, new Keyword(String.valueOf(words.get(0))));
        return part;
    }

    static void write(History history, Appendable out) throws IOException {
        try {
            String[] separator = {"["};
            JepsenEvent.forEach(history, event -> {
                write(separator[0], event, out);
                separator[0] = ",\n";
            });
            out.append(separator[0].equals("[") ? "[]\n" : "]\n");
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private static void write(String separator, JepsenEvent event, Appendable out) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("index", event.index());
        json.put("time", event.time());
        json.put("type", event.type());
        json.put("process", event.process() == null ? "nemesis" : event.process());
        json.put("f", event.f());
        json.put("value", event.value());
        if (event.client() != null) {
            json.put("client", event.client());
        }
        if (event.error() != null) {
            json.put("error", event.error());
        }
        if (event.place() != null) {
            json.put("place", event.place());
        }
        json.putAll(event.more());
        try {
            out.append(separator).append(JsonValues.line(json));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
