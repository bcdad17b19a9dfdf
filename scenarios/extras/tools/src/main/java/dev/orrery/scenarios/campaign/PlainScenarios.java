package dev.orrery.scenarios.campaign;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scenario for each built-in system with each of its workloads. These scenarios have no faults and set few options, so that their
 * variations can choose nearly everything. The file {@code safe-systems.txt} has a safe configuration of each system.
 */
final class PlainScenarios {
    private static final String PREFIX = "plain-";

    private static final String COMMON = """
        duration: 14s
        network: {latency: 1ms..5ms}
        disk: {sync: 500us..3ms}
        heal: {at: 6s, converge-within: 4s}
        """;

    private PlainScenarios() {}

    /** Returns whether a name belongs to such a scenario, of which only variations are worth running. */
    static boolean isPlain(String name) {
        return name.startsWith(PREFIX);
    }

    /**
     * Returns a scenario's relative number of seeds among some scenarios. A written scenario has 1 in each of its two forms. The plain
     * scenarios share twice their total, in proportion to the pairs of options that their variations can combine.
     */
    static int weight(String name, Map<String, Scenario> scenarios) {
        long all = scenarios.keySet().stream()
                .mapToLong(each -> pairs(each, scenarios))
                .sum();
        long written =
                scenarios.keySet().stream().filter(each -> !isPlain(each)).count();
        return (int) Math.max(1, 4 * written * pairs(name, scenarios) / Math.max(1, all));
    }

    private static long pairs(String name, Map<String, Scenario> scenarios) {
        Scenario scenario = Objects.requireNonNull(scenarios.get(name));
        long varied = Stream.concat(
                        scenario.system().provider().options().stream(),
                        scenario.workload().provider().options().stream())
                .filter(option ->
                        option.anyDuration() != null || !option.variations().isEmpty())
                .count();
        return isPlain(name) ? varied * (varied - 1) / 2 : 0;
    }

    /** Returns the scenarios of a family by name. */
    static Map<String, Scenario> of(MutantFamily family) {
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        TextFile.resource(PlainScenarios.class, "safe-systems.txt")
                .lines()
                .map(line -> line.split(" \\| ", -1))
                .filter(cells -> cells[0].equals(family.toString()))
                .forEach(cells -> add(family, cells[1], cells[2], scenarios));
        return scenarios;
    }

    private static void add(MutantFamily family, String system, String settings, Map<String, Scenario> scenarios) {
        List<String> supported = Objects.requireNonNull(
                        Catalog.onClassPath().systems().get(system))
                .operations();
        for (WorkloadProvider workload : Catalog.onClassPath().workloads().values()) {
            Map<String, Long> mix = new LinkedHashMap<>(workload.mix().parts());
            mix.entrySet().removeIf(part -> part.getValue() == 0 && !supported.contains(part.getKey()));
            if (supported.containsAll(mix.keySet()) && !ChosenHoles.isChosen(family, "systems", workload.name())) {
                String name = PREFIX + system + "-" + workload.name();
                String text = "name: " + name + "\nsystem: {name: " + system + ", " + settings + "}\nworkload: {name: "
                        + workload.name() + load(workload, mix) + "}\n" + COMMON;
                // A workload on the class path that is not built in may need further keys.
                Optional.ofNullable(ScenarioReader.read(name, text).scenario())
                        .ifPresent(valid -> scenarios.put(name, Campaign.withOpenDurations(valid)));
            }
        }
    }

    /** Returns the keys for a light load with every operation, including those that the default mix omits. */
    private static String load(WorkloadProvider workload, Map<String, Long> mix) {
        // With more clients that start simultaneously, the votes of Redlock can split in every period by chance.
        String keys = (WorkloadHooks.of(workload).setsOwnPace()
                        ? ", clients: 2"
                        : ", clients: 4, think: 20ms..200ms, timeout: 1s")
                + (WorkloadHooks.of(workload).ignoredKeys().contains("keys") ? "" : ", keys: 100");
        return mix.containsValue(0L) ? keys + ", mix: {" + String.join(": 1, ", mix.keySet()) + ": 1}" : keys;
    }
}
