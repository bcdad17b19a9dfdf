package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.DriverKeys;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.FaultFamily;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Observer;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The scenarios of the campaigns use each system, workload, operation, option, key of the driver and kind of fault, except where {@code chosen-holes.txt} gives a reason. So
 * what is new is tried from the first day on.
 */
@Tag("long")
final class ChosenHolesTest {
    /** The packages of the examples and of the systems for tests, which no campaign needs. */
    private static final List<String> EXAMPLES = List.of("com.example.", "dev.orrery.scenarios.");

    /** The number of seeds of each scenario in the first three rounds of a campaign. */
    private static final int FIRST_SEEDS = 20;

    private static final Map<MutantFamily, Map<String, Scenario>> PARSED = new ConcurrentHashMap<>();

    private static boolean isExample(Object provider) {
        return EXAMPLES.stream().anyMatch(provider.getClass().getName()::startsWith);
    }

    private static List<Scenario> scenarios(MutantFamily family) {
        return List.copyOf(scenariosByName(family).values());
    }

    private static Map<String, Scenario> scenariosByName(MutantFamily family) {
        return new LinkedHashMap<>(PARSED.computeIfAbsent(family, Campaign::scenarios));
    }

    private static List<Scenario> all() {
        return Stream.of(MutantFamily.values())
                .flatMap(family -> scenarios(family).stream())
                .toList();
    }

    @Test
    void eachSystemAndWorkloadHasACampaign() {
        Set<String> unused = new TreeSet<>();
        Catalog.onClassPath().systems().values().stream()
                .filter(system -> !isExample(system))
                .forEach(system -> unused.add(system.name()));
        Catalog.onClassPath().workloads().values().stream()
                .filter(workload -> !isExample(workload))
                .forEach(workload -> unused.add(workload.name()));
        Stream.of(MutantFamily.values())
                .flatMap(family -> PlainScenarios.of(family).values().stream())
                .forEach(scenario -> {
                    unused.remove(scenario.system().provider().name());
                    unused.remove(scenario.workload().provider().name());
                });
        unused.removeIf(name -> ChosenHoles.isChosen(MutantFamily.RAFT, "systems", name));
        assertEquals(Set.of(), unused, "no scenario of a campaign uses them");
    }

    @Test
    void eachOperationAndOptionOfAWorkloadIsTried() {
        Set<String> known = new TreeSet<>();
        Set<String> tried = new TreeSet<>();
        for (Scenario scenario : all()) {
            WorkloadSpec workload = scenario.workload();
            known.addAll(workload.provider().mix().parts().keySet());
            workload.mix().parts().forEach((operation, weight) -> {
                if (weight > 0) {
                    tried.add(operation);
                }
            });
            for (Option<?> option : workload.provider().options()) {
                known.add(option.name());
                if (!workload.options().get(option).equals(option.initialValue())) {
                    tried.add(option.name());
                }
            }
        }
        known.removeIf(name -> tried.contains(name) || ChosenHoles.isChosen(MutantFamily.RAFT, "workloads", name));

        assertEquals(Set.of(), known, "no scenario of a campaign tries them");
    }

    @Test
    void eachKeyOfTheDriverIsSetInACampaign() {
        Set<String> unset = new TreeSet<>();
        all().forEach(scenario ->
                unset.addAll(DriverKeys.supportedBy(scenario.system().provider())));
        all().stream()
                .map(ScenarioWriter::write)
                .forEach(text ->
                        unset.removeIf(name -> text.contains(" " + name + ": ") || text.contains("{" + name + ": ")));
        unset.removeIf(name -> ChosenHoles.isChosen(MutantFamily.RAFT, "driver", name));

        assertEquals(Set.of(), unset, "no scenario of a campaign sets them");
    }

    @ParameterizedTest
    @EnumSource(MutantFamily.class)
    void eachOptionIsChangedInACampaign(MutantFamily family) {
        Map<String, Set<String>> constant = new TreeMap<>();
        scenarios(family).forEach(scenario -> {
            SystemProvider system = scenario.system().provider();
            system.options()
                    .forEach(option -> constant.computeIfAbsent(
                                    option.name(),
                                    name -> new TreeSet<>(Set.of(String.valueOf(
                                            Options.initial(List.of(option)).get(option)))))
                            .add(String.valueOf(scenario.system().options().get(option))));
        });
        constant.values().removeIf(values -> values.size() > 1);
        constant.keySet().removeIf(name -> ChosenHoles.isChosen(family, "changed options", name));
        constant.keySet().removeIf(name -> ChosenHoles.isChosen(family, "written options", name));
        assertEquals(Set.of(), constant.keySet(), "no scenario of a campaign changes them");
    }

    @ParameterizedTest
    @EnumSource(MutantFamily.class)
    void eachKindOfFaultOccursInACampaign(MutantFamily family) {
        Set<String> missing = new TreeSet<>();
        scenarios(family).forEach(scenario -> missing.addAll(Coverage.possibleFaults(scenario)));
        for (Scenario scenario : scenarios(family)) {
            scenario.faults()
                    .faults()
                    .forEach(planned -> missing.remove(planned.fault().kind()));
            Nemesis nemesis = scenario.faults().nemesis();
            if (nemesis != null) {
                missing.removeAll(Nemesis.kinds(nemesis.profile()));
            }
        }
        missing.removeIf(
                kind -> ChosenHoles.isChosen(family, FaultFamily.of(kind).words(), kind));
        assertEquals(Set.of(), missing, "no scenario of the campaign has them");
    }

    @ParameterizedTest
    @EnumSource(MutantFamily.class)
    void variationsChangeTheOptionsThatNoScenarioWrites(MutantFamily family) {
        Set<String> constant = new TreeSet<>();
        Set<String> changed = new TreeSet<>();
        for (SystemProvider system : systems(family)) {
            List<Option<?>> unwritten = system.options().stream()
                    .filter(option -> ChosenHoles.isChosen(family, "written options", option.name()))
                    .toList();
            unwritten.forEach(option -> constant.add(option.name()));
            Iterator<Run> runs = firstRuns(family, system).iterator();
            while (!changed.containsAll(constant) && runs.hasNext()) {
                Options options = runs.next().scenario().system().options();
                unwritten.stream()
                        .filter(option -> !options.get(option).equals(option.initialValue()))
                        .forEach(option -> changed.add(option.name()));
            }
        }
        assertEquals(constant, changed);
    }

    /** Checks each system separately, because systems that share an option use it in different code. */
    @ParameterizedTest
    @EnumSource(names = {"RAFT", "LOCK", "STORAGE"})
    void eachOptionOfEachSystemTakesSeveralValues(MutantFamily family) {
        Set<String> constant = new TreeSet<>();
        for (SystemProvider system : systems(family)) {
            Map<Option<?>, Set<Object>> open = new HashMap<>();
            system.options().stream()
                    .filter(option -> !ChosenHoles.isChosen(family, "changed options", option.name()))
                    .forEach(option -> open.put(option, new HashSet<>()));
            Iterator<Run> runs = firstRuns(family, system).iterator();
            while (!open.isEmpty() && runs.hasNext()) {
                Options options = runs.next().scenario().system().options();
                open.forEach((option, values) -> {
                    if (option.ignoredBecauseOf(options).isEmpty()) {
                        values.add(options.get(option));
                    }
                });
                open.entrySet().removeIf(entry -> isVaried(entry.getKey(), entry.getValue()));
            }
            open.forEach((option, values) -> constant.add(option + " of " + system.name() + " is only " + values));
        }

        assertEquals(
                Set.of(), constant, "set another value in a campaign scenario, or give a reason in chosen-holes.txt");
    }

    private static boolean isVaried(Option<?> option, Set<Object> values) {
        return option.form() instanceof Option.Form.Choice choice
                ? values.containsAll(choice.words())
                : values.size() > 1;
    }

    /** Executes the runs, because a planned crash tests nothing if its event does not occur before the heal. */
    @ParameterizedTest
    @EnumSource(names = {"RAFT", "LOCK", "STORAGE"})
    void reporterCrashesImmediatelyAfterEachEvent(MutantFamily family) {
        Set<String> missing = new TreeSet<>();
        for (SystemProvider system : systems(family)) {
            Set<String> open = new TreeSet<>();
            system.events().forEach(event -> open.add(event.name()));
            open.removeIf(event -> needsNoCrash(family, system, event));
            Iterator<Run> runs = firstRuns(family, system).iterator();
            while (!open.isEmpty() && runs.hasNext()) {
                Run run = runs.next();
                Set<String> planned = eventsThatTriggerKills(run.scenario());
                if (!Collections.disjoint(planned, open)) {
                    eventsBeforeCrashes(run).stream().filter(planned::contains).forEach(open::remove);
                }
            }
            open.forEach(event -> missing.add(event + " of " + system.name()));
        }

        assertEquals(
                Set.of(),
                missing,
                "kill the reporter in a campaign scenario that reaches the event, or give a reason in chosen-holes.txt");
    }

    private static Set<String> eventsThatTriggerKills(Scenario scenario) {
        Set<String> events = new TreeSet<>();
        for (PlannedFault planned : scenario.faults().faults()) {
            if (planned.fault().kind().equals("kill")
                    && planned.timing() instanceof Timing.When when
                    && when.trigger().source() == Trigger.Source.EVENT) {
                events.add(when.trigger().name());
            }
        }
        return events;
    }

    /** Executes a run, which must not fail, and returns the events whose reporter was killed 1 ns later, the earliest possible time. */
    private static Set<String> eventsBeforeCrashes(Run run) {
        record Report(NodeId node, long at) {}
        Map<Report, Set<String>> reported = new HashMap<>();
        Observer observer = new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                reported.computeIfAbsent(new Report(node, at), report -> new HashSet<>())
                        .add(event);
            }
        };
        FinishedRun finished = Runs.run(
                Campaign.subject(run.scenario(), Mutants.NONE), run.seed(), RunOptions.LEAN.observer(observer));
        assertEquals(Optional.empty(), Signature.of(finished.result()), run::toString);

        Set<String> events = new TreeSet<>();
        for (ExecutedFault fault : finished.faults()) {
            if (fault.planned().fault().kind().equals("kill")) {
                fault.nodes()
                        .forEach(node ->
                                events.addAll(reported.getOrDefault(new Report(node, fault.at() - 1), Set.of())));
            }
        }
        return events;
    }

    private static boolean needsNoCrash(MutantFamily family, SystemProvider system, String event) {
        return Stream.of(event, event + " of " + system.name())
                .anyMatch(name -> ChosenHoles.isChosen(family, "crashes after events", name));
    }

    private static Collection<SystemProvider> systems(MutantFamily family) {
        Map<String, SystemProvider> systems = new TreeMap<>();
        scenarios(family).stream()
                .map(scenario -> scenario.system().provider())
                .forEach(system -> systems.put(system.name(), system));
        return systems.values();
    }

    /** A run of a campaign. Its variation is generated on demand, because the tests need only a few variations. */
    private record Run(Scenario written, Seed seed) {
        Scenario scenario() {
            return Variation.of(written, seed);
        }

        @Override
        public String toString() {
            return written.name() + ", seed " + seed.brief() + (written.hunt() ? ", variation" : "");
        }
    }

    /** Returns a system's runs in the first rounds of its campaign, with the variations last. */
    private static List<Run> firstRuns(MutantFamily family, SystemProvider system) {
        Map<String, Scenario> scenarios = scenariosByName(family);
        scenarios
                .values()
                .removeIf(scenario -> !scenario.system().provider().name().equals(system.name()));
        List<Run> runs = new ArrayList<>();
        for (int seed = 0; seed < FIRST_SEEDS; seed++) {
            for (Search.Turn turn : Search.MIXED.turns(scenarios.keySet())) {
                Scenario scenario = Objects.requireNonNull(scenarios.get(turn.scenario()));
                runs.add(new Run(scenario.withHunt(turn.varied()), new Seed(seed)));
            }
        }
        runs.sort(Comparator.comparing(run -> run.written().hunt()));
        return runs;
    }
}
