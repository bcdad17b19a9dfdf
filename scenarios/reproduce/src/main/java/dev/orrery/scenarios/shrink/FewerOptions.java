package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.run.play.Deadlines;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Resets options of the system, the workload and the clients to their defaults.
 *
 * <p>The cause of the failure must stay the same. A lock with a bug in its fencing would also fail without fencing, but
 * for another reason. Therefore an option is kept if resetting it makes another option unnecessary that was necessary
 * before.
 */
final class FewerOptions {

    private FewerOptions() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        // The time to recover after a heal was chosen for these options. With other timeouts, even a fixed system could
        // miss it.
        if (scenario.faults().heal() != null
                && Deadlines.isLiveness(scenario, oracle.wanted().check())) {
            return withFewerWorkloadOptions(scenario, oracle);
        }
        Scenario least = reduce(
                scenario.system().provider().options(),
                scenario.system().options(),
                options -> reread(scenario.withSystem(scenario.system().withOptions(options))),
                oracle::fails);
        return withoutClientSettings(withFewerWorkloadOptions(least, oracle), oracle);
    }

    private static Scenario withFewerWorkloadOptions(Scenario scenario, Oracle oracle) {
        return reduce(
                scenario.workload().provider().options(),
                scenario.workload().options(),
                options -> reread(scenario.withWorkload(scenario.workload().withOptions(options))),
                candidate ->
                        workloadChecks(candidate).containsAll(workloadChecks(scenario)) && oracle.fails(candidate));
    }

    /** Returns a scenario as its file would give it, because checks and some defaults follow from the options. */
    private static Scenario reread(Scenario scenario) {
        Scenario read = ScenarioReader.read(
                        "shrunk.yaml", ScenarioWriter.write(scenario), Overrides.NONE, Catalog.of(scenario))
                .scenario();
        return read == null ? scenario : read;
    }

    /** Returns the scenario's checks that its workload offers. A scenario file is invalid without the options that enable them. */
    private static List<String> workloadChecks(Scenario scenario) {
        List<String> chosen = scenario.checks().stream().map(Check::name).toList();
        return scenario.workload().provider().checks(scenario.workload().options()).stream()
                .map(Check::name)
                .filter(chosen::contains)
                .toList();
    }

    /** Resets the driver and the zones of the clients. */
    private static Scenario withoutClientSettings(Scenario scenario, Oracle oracle) {
        Scenario least = scenario;
        for (UnaryOperator<WorkloadSpec> reset : List.<UnaryOperator<WorkloadSpec>>of(
                workload -> workload.withDriver(DriverConfig.DEFAULT),
                workload -> workload.withZones(ClientZones.NONE))) {
            Scenario candidate = NodeRemoval.withoutEmptyZones(least.withWorkload(reset.apply(least.workload())));
            least = !candidate.equals(least) && oracle.fails(candidate) ? candidate : least;
        }
        return least;
    }

    private static Scenario reduce(
            List<Option<?>> known, Options options, Function<Options, Scenario> with, Predicate<Scenario> fails) {
        Map<String, String> texts = options.texts();
        List<String> chosen = new ArrayList<>();
        for (Option<?> option : known) {
            if (options.isChosen(option)) {
                chosen.add(option.name());
            }
        }
        Function<List<String>, Scenario> keeping = names -> {
            Map<String, String> kept = new LinkedHashMap<>();
            names.forEach(name -> kept.put(name, String.valueOf(texts.get(name))));
            return with.apply(Options.of(known, kept));
        };
        return keeping.apply(least(chosen, names -> fails.test(keeping.apply(names))));
    }

    private static List<String> least(List<String> chosen, Predicate<List<String>> fails) {
        List<String> needed = chosen.stream()
                .filter(option -> !fails.test(without(chosen, option)))
                .toList();
        List<String> kept = chosen;
        for (String option : chosen) {
            List<String> fewer = without(kept, option);
            if (!needed.contains(option)
                    && fails.test(fewer)
                    && needed.stream().noneMatch(other -> fails.test(without(fewer, other)))) {
                kept = fewer;
            }
        }
        return kept;
    }

    private static List<String> without(List<String> options, String option) {
        return options.stream().filter(other -> !other.equals(option)).toList();
    }
}
