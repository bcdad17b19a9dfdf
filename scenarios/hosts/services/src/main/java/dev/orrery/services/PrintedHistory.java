package dev.orrery.services;

import dev.orrery.reports.document.JsonReader;
import dev.orrery.reports.document.JsonText;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.history.HistoryFile;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.scenarios.run.observe.ProgramOutput.Down;
import dev.orrery.scenarios.run.observe.ProgramOutput.Entry;
import dev.orrery.sim.service.ServiceHost;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** The history events in the output of all programs. Unlike a file, the output survives a power cut, and no clock fault distorts its times. */
final class PrintedHistory {
    private static final Pattern TYPE = Pattern.compile("\"type\" *:");
    private static final Pattern OPERATION = Pattern.compile("\"f\" *:");

    private static final int MAX_QUOTED = 200;

    private final StringBuilder text = new StringBuilder();
    private final List<Entry> sources = new ArrayList<>();
    private final Map<String, Integer> boots = new TreeMap<>();

    /** By node, the clients of its current boot. */
    private final Map<String, Map<String, Client>> clients = new TreeMap<>();

    private long latest = -1;
    private @Nullable Entry unreadable;

    private static final class Client {
        /** The request that has no response yet; empty if there is none. */
        Map<Object, Object> pending = new LinkedHashMap<>();

        /** The requests that acquired the locks which the client holds. */
        final List<Map<Object, Object>> held = new ArrayList<>();

        void follow(Map<Object, Object> event) {
            Object type = event.get("type");
            String operation = HistoryFile.standardName(String.valueOf(event.get("f")));
            boolean mayHaveEffect =
                    !"invoke".equals(type) && !"fail".equals(type) && !Boolean.FALSE.equals(event.get("value"));
            if (mayHaveEffect && operation.equals("acquire") && "ok".equals(type)) {
                held.add(pending);
            } else if (mayHaveEffect && operation.equals("release")) {
                held.stream()
                        .filter(lock -> Objects.equals(lock.get("key"), pending.get("key")))
                        .findFirst()
                        .ifPresent(held::remove);
            }
            pending = "invoke".equals(type) ? event : new LinkedHashMap<>();
        }
    }

    /** Reads the events from the original lines, because the filter for secrets may have replaced a number or a name. */
    PrintedHistory(ProgramOutput output, UnaryOperator<String> originals) {
        Deque<Down> downs = new ArrayDeque<>(output.downs());
        for (int i = 0; i < output.lines().size(); i++) {
            while (!downs.isEmpty() && downs.element().linesBefore() <= i) {
                Down down = downs.remove();
                endClients(new Entry(down.at(), down.node(), "nothing more"));
            }
            Entry line = output.lines().get(i);
            String original = originals.apply(line.text());
            if (OPERATION.matcher(original).find() && TYPE.matcher(original).find()) {
                read(line, original);
            }
        }
    }

    /** Returns the events as JSON Lines. Their times are virtual times, in nanoseconds since 1970. */
    String text() {
        return text.toString();
    }

    /** Returns why the events cannot be checked; null if they can. Skipping a line could hide a wrong response. */
    @Nullable
    String problem() {
        if (unreadable != null) {
            return unreadable.source() + " printed an event that is not one JSON object on a line of at most 16 KiB: "
                    + unreadable.text().substring(0, Math.min(unreadable.text().length(), MAX_QUOTED));
        }
        return sources.isEmpty() ? "no program printed an event such as {\"type\": \"invoke\", \"f\": \"read\"}" : null;
    }

    /** Describes the output from which a line of the text comes. */
    String source(int line) {
        Entry source = sources.get(Math.max(0, Math.min(line, sources.size()) - 1));
        return source.source() + " printed " + source.text();
    }

    /** Returns whether a client of the history belongs to the test, rather than to a service. */
    static boolean isOfTest(String client) {
        return (client + "/").startsWith(SystemSpec.TEST_NODE + "/");
    }

    private void read(Entry line, String original) {
        Map<Object, Object> event = parse(original);
        if (event.isEmpty()) {
            unreadable = unreadable == null ? line : unreadable;
            return;
        }
        int boot = boots.getOrDefault(line.source(), 1);
        String name = line.source()
                + (event.get("process") == null ? "" : "/" + event.get("process"))
                + (boot == 1 || line.source().equals(SystemSpec.TEST_NODE) ? "" : " (boot " + boot + ")");
        event.put("process", name);
        Client client = clients.computeIfAbsent(line.source(), node -> new TreeMap<>())
                .computeIfAbsent(name, first -> new Client());
        add(client, event, line);
    }

    private static Map<Object, Object> parse(String line) {
        try {
            return line.endsWith("}") && JsonReader.read(line) instanceof Map<?, ?> fields
                    ? new LinkedHashMap<>(fields)
                    : new LinkedHashMap<>();
        } catch (JacksonException malformed) {
            return new LinkedHashMap<>();
        }
    }

    /** Ends the clients of a node that went down. Their locks may expire at any later time, so each gets a release with an unknown outcome. */
    private void endClients(Entry down) {
        boots.put(down.source(), boots.getOrDefault(down.source(), 1) + 1);
        for (Client client :
                clients.getOrDefault(down.source(), new TreeMap<>()).values()) {
            if (!client.pending.isEmpty()) {
                add(client, with(client.pending, "type", "info"), down);
            }
            for (Map<Object, Object> acquisition : List.copyOf(client.held)) {
                Map<Object, Object> release = with(acquisition, "f", "release");
                add(client, release, down);
                add(client, with(release, "type", "info"), down);
            }
        }
        clients.remove(down.source());
    }

    private static Map<Object, Object> with(Map<Object, Object> event, String field, String value) {
        Map<Object, Object> changed = new LinkedHashMap<>(event);
        changed.put(field, value);
        return changed;
    }

    private void add(Client client, Map<Object, Object> event, Entry source) {
        client.follow(event);
        // Equal times would count as concurrent, although the order of the lines is known.
        latest = Math.max(latest + 1, source.at());
        event.put("time", ServiceHost.START_NANOS + latest);
        sources.add(source);
        text.append(JsonText.line(event)).append('\n');
    }
}
