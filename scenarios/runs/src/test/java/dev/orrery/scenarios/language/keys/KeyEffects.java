package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.ProblemReport;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Creates two complete scenarios for each key of the language, which differ only in the value of the key: its first two
 * examples. They are small, so that all of them can be run.
 */
public final class KeyEffects {

    /** The other keys of the scenarios. */
    private static final Map<String, String> BASE = new LinkedHashMap<>();

    /**
     * The keys without effect on Raft, for which the witness system is used: clocks, disk reads, transfers of
     * leadership.
     */
    private static final Pattern UNSEEN_BY_RAFT =
            Pattern.compile("clock\\..*|(fault\\.)?clock-.*|(fault\\.)?disk-.*|(fault\\.)?transfer-leadership.*");

    /** The kill after which a torn or an ignored write becomes visible. */
    private static final String POWER_FAILURE =
            ", {kill: {target: {mode: all}, restart-after: 100ms, moment: unsynced-write}, at: 1500ms}]";

    static {
        BASE.put("name", "effect");
        BASE.put("system", "{name: raft-kv, nodes: [{name: n1, zone: a}, {name: n2, zone: b}, {name: n3, zone: b}]}");
        BASE.put("seed", "7");
        BASE.put("duration", "3s");
        BASE.put("workload", "{name: register, clients: 2, rate: 100/s, timeout: 300ms, keys: {count: 2}}");
    }

    /**
     * A key with two scenarios.
     *
     * @param key the path of the key, such as {@code partition.shape}
     * @param one a scenario
     * @param other the same scenario with another value of the key
     */
    public record Effect(String key, String one, String other) {
        @Override
        public String toString() {
            return key;
        }
    }

    private KeyEffects() {}

    /** Reads a scenario that may refer to the data files of the examples, in the resources of the module that is being tested. */
    public static ScenarioReader.Reading read(String text) {
        Path files = Path.of("src/test/resources/dev/orrery/scenarios/language/keys/data");
        return ScenarioReader.read(
                "effect.yaml", text.getBytes(StandardCharsets.UTF_8), Overrides.NONE, Catalog.onClassPath(), files);
    }

    /** Returns the scenarios for each key of the language. */
    public static List<Effect> all() {
        List<Effect> effects = new ArrayList<>();
        for (Shape<?> shape : KeyTable.shapes()) {
            for (Key<?, ?> key : KeyTable.keys(shape)) {
                if (!isFixed(key)) {
                    List<String> examples = key.examples();
                    effects.add(new Effect(
                            shape.name() + "." + key.name(),
                            scenario(shape, key, examples.get(0)),
                            scenario(shape, key, examples.get(1))));
                }
            }
        }
        return effects;
    }

    /** Returns the scenarios with the distinct examples of each key that only another kind of scenario has, by the key's path. */
    public static Map<String, List<String>> examplesOfKinds() {
        Map<String, List<String>> examples = new LinkedHashMap<>();
        for (Shape<?> shape : KeyTable.shapesOfKinds()) {
            for (Key<?, ?> key : KeyTable.keys(shape)) {
                if (!ScenarioKeys.SHAPE.keys().contains(key)) {
                    examples.put(
                            shape.name() + "." + key.name(),
                            key.examples().stream()
                                    .distinct()
                                    .map(example -> scenario(shape, key, example))
                                    .toList());
                }
            }
        }
        return examples;
    }

    /** Returns whether a key selects the kind of its mapping, or has only one possible value. */
    static boolean isFixed(Key<?, ?> key) {
        return key.examples().isEmpty()
                || key.examples().get(0).equals(key.examples().get(1));
    }

    /** Returns a scenario in which a key has a value, with all other keys that its mapping needs. */
    static String scenario(Shape<?> shape, Key<?, ?> key, String value) {
        Map<String, String> keys = new LinkedHashMap<>(BASE);
        for (String line : fragment(shape, key, value).split("\n", -1)) {
            int colon = line.indexOf(": ");
            keys.put(line.substring(0, colon), line.substring(colon + 2));
        }
        String where = shape.name() + "." + key.name();
        if (KeyTable.shapesOfKinds().contains(shape)) {
            keys.keySet().removeAll(List.of("system", "workload"));
            keys.putIfAbsent("services", "{cache: {redis: []}}");
            keys.putIfAbsent("test", "./test.sh");
        }
        if (UNSEEN_BY_RAFT.matcher(where).matches()) {
            keys.computeIfPresent("system", (name, system) -> system.replace("raft-kv", "witness"));
        }
        if (where.matches("(fault\\.)?errors.*")) {
            keys.put("system", "{name: load-balancer, nodes: 3}");
            keys.computeIfPresent("faults", (name, faults) -> faults.replace("leader", "backend"));
            keys.put("workload", "{name: requests, clients: 2, rate: 100/s}");
        }
        if (where.matches("(fault\\.)?reset.*")) {
            keys.put("system", "{name: real-redis, nodes: [n1, n2]}");
            keys.computeIfPresent("faults", (name, faults) -> faults.replace("leader", "primary"));
        }
        if (where.contains("disk-torn") || where.contains("disk-ignored-sync")) {
            keys.computeIfPresent("faults", (name, faults) -> faults.replaceFirst("]$", POWER_FAILURE));
        }
        StringBuilder text = new StringBuilder();
        keys.forEach((name, written) ->
                text.append(name).append(": ").append(written).append('\n'));
        return text.toString();
    }

    /** Returns the examples of each key by its path. Each example is YAML, with the keys around it that it needs. */
    public static Map<String, List<String>> fragments() {
        Map<String, List<String>> fragments = new LinkedHashMap<>();
        for (Shape<?> shape : KeyTable.shapes()) {
            for (Key<?, ?> key : KeyTable.keys(shape)) {
                if (!key.examples().isEmpty()) {
                    fragments.put(
                            shape.name() + "." + key.name(),
                            key.examples().stream()
                                    .map(value -> fragment(shape, key, value))
                                    .toList());
                }
            }
        }
        return fragments;
    }

    private static String fragment(Shape<?> shape, Key<?, ?> key, String value) {
        String entry = shape.keys().contains(key) ? key.name() + ": " + value : value.substring(1, value.length() - 1);
        String frame = key.exampleFrame() == null ? shape.frame() : key.exampleFrame();
        String separator = frame.equals("…") ? "\n" : ", ";
        return frame.replace("…", key.exampleSiblings().isEmpty() ? entry : key.exampleSiblings() + separator + entry);
    }

    /** Reads a scenario that must be valid. */
    public static Scenario meaning(String text) {
        ScenarioReader.Reading reading = read(text);
        String report = new ProblemReport(List.of(reading.source()), reading.problems()).text();
        assertNotNull(reading.scenario(), () -> text + report);
        return reading.scenario();
    }
}
