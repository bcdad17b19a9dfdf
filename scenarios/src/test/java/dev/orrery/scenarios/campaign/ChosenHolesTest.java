package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.DriverKeys;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.FaultFamily;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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

    private static boolean isExample(Object provider) {
        return EXAMPLES.stream().anyMatch(provider.getClass().getName()::startsWith);
    }

    private static List<Scenario> scenarios(MutantFamily family) {
        return family.scenarios().stream()
                .map(name -> Campaign.subject(name, Mutants.NONE).scenario())
                .toList();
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
        all().forEach(scenario -> {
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
}
