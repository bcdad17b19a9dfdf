package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.WorkloadSpec.Keys;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.OperationMix;
import dev.orrery.sim.workload.Rate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Simplifies the workload: fewer keys, fewer kinds of operations, and requests at one constant rate. */
final class SimplerWorkload {
    /** The numbers of keys to try. */
    private static final List<Integer> KEY_COUNTS = List.of(1, 2, 4, 8);

    private static final Probability DEFAULT_HOT_SHARE = Probability.percent(80);
    private static final Rate DEFAULT_RATE = new Rate(100, 1_000_000_000L);

    private SimplerWorkload() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        Scenario least = fewerKinds(fewerKeys(scenario, oracle), oracle);
        Stream<WorkloadSpec> workloads =
                simpler(least.workload().load()).stream().map(least.workload()::withLoad);
        return oracle.firstFailing(least, workloads.map(least::withWorkload));
    }

    private static Scenario fewerKeys(Scenario scenario, Oracle oracle) {
        Keys keys = scenario.workload().keys();
        List<Keys> fewer = new ArrayList<>();
        for (int count : KEY_COUNTS) {
            fewer.add(uniform(count));
        }
        // A failure may depend on the names of the keys, for example on their placement.
        for (int count : KEY_COUNTS) {
            if (count < keys.names().size()) {
                fewer.add(keys.first(count));
            }
        }
        fewer.removeIf(each -> each.count() >= keys.count());
        return oracle.firstFailing(
                scenario, fewer.stream().map(scenario.workload()::withKeys).map(scenario::withWorkload));
    }

    /** Returns a uniform distribution over this number of keys. */
    static Keys uniform(int count) {
        return new Keys(count, Keys.Kind.UNIFORM, 1, DEFAULT_HOT_SHARE);
    }

    private static Scenario fewerKinds(Scenario scenario, Oracle oracle) {
        Map<String, Long> parts = scenario.workload().mix().parts();
        List<String> kinds = parts.keySet().stream()
                .filter(f -> parts.getOrDefault(f, 0L) > 0)
                .toList();
        List<String> least =
                DeltaDebugging.least(kinds, some -> !some.isEmpty() && oracle.fails(withKinds(scenario, some, parts)));
        Scenario fewer = least.equals(kinds) ? scenario : withKinds(scenario, least, parts);
        Scenario equal = withKinds(fewer, least, Map.of());
        return !equal.equals(fewer) && oracle.fails(equal) ? equal : fewer;
    }

    /** Returns the scenario with only these kinds of operations, with the given frequencies or else equal ones. */
    private static Scenario withKinds(Scenario scenario, List<String> kinds, Map<String, Long> parts) {
        Map<String, Long> frequencies = new LinkedHashMap<>();
        kinds.forEach(f -> frequencies.put(f, parts.getOrDefault(f, 1L)));
        return scenario.withWorkload(scenario.workload().withMix(new OperationMix(frequencies)));
    }

    /** Returns open loads with a constant rate: the default one, or that of the last stage. */
    private static List<Load> simpler(Load load) {
        if (!(load instanceof Load.Open open)) {
            return List.of();
        }
        Load.Stage last = open.stages().get(open.stages().size() - 1);
        long unlimited = Long.MAX_VALUE;
        return Stream.of(DEFAULT_RATE, last.rate())
                .<Load>map(rate -> new Load.Open(
                        open.clients(),
                        Load.Arrival.CONSTANT,
                        List.of(new Load.Stage(rate, unlimited)),
                        false,
                        open.isShared(),
                        open.isElastic()))
                .toList();
    }
}
