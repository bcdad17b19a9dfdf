package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec.Node;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A reduction to three servers, to partitions that isolate one server, and to a network without random deliveries. Each of these changes
 * alters who wins a race, so it is tried together with other seeds.
 */
final class SimplerShapes {
    private static final int FEW_SERVERS = 3;
    private static final int MAX_SEEDS = 60;

    /** The limit on the events of the case times the number of seeds, which keeps the search short for a long case. */
    private static final long MAX_EVENTS = 100_000;

    private SimplerShapes() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        if (scenario.system().isExternal()) {
            return scenario;
        }
        long seeds = Math.min(
                MAX_SEEDS,
                MAX_EVENTS / Math.max(1, oracle.run(scenario).result().extent().events()));
        List<BiFunction<Scenario, Integer, Scenario>> changes =
                List.of(SimplerShapes::withFewServers, SimplerShapes::withIsolations, SimplerShapes::withFixedNetwork);
        for (BiFunction<Scenario, Integer, Scenario> change : changes) {
            for (int seed = 1; seed <= seeds; seed++) {
                Scenario simpler = change.apply(scenario, seed);
                if (simpler.equals(scenario)) {
                    break;
                }
                // With another seed, the same failure may occur later and need other operations.
                Scenario candidate = simpler.withSeed(new Seed(seed)).withDuration(oracle.doubled(scenario.duration()));
                if (seed > seeds / 2) {
                    candidate = candidate.withWorkload(candidate.workload().withOnly(List.of()));
                }
                if (oracle.fails(candidate)) {
                    return ShorterRun.reduce(candidate, oracle);
                }
            }
        }
        return scenario;
    }

    /** Returns the scenario with three servers, which the number of the attempt selects. */
    private static Scenario withFewServers(Scenario scenario, int attempt) {
        List<Node> nodes = new ArrayList<>(scenario.system().nodes());
        int servers = scenario.system().serverCount();
        if (servers <= FEW_SERVERS) {
            return scenario;
        }
        // The protected resource of a lock is the last node, and stays.
        for (int left = servers; left > FEW_SERVERS; left--) {
            nodes.remove(left - 1 - attempt % left);
        }
        return withIsolations(NodeRemoval.withServers(scenario, nodes), attempt);
    }

    private static Scenario withIsolations(Scenario scenario, int attempt) {
        List<PlannedFault> faults = new ArrayList<>();
        int choices = attempt;
        int servers = Math.max(1, scenario.system().serverCount());
        for (PlannedFault planned : scenario.faults().faults()) {
            if (planned.fault() instanceof Partition partition && isComplex(partition)) {
                Target one = Target.nodes(
                        scenario.system().nodes().get(choices % servers).name());
                faults.add(ScenarioEdits.replacing(planned, new Partition(Partition.Shape.ISOLATE, one)));
                choices /= servers;
            } else {
                faults.add(planned);
            }
        }
        return ScenarioEdits.withFaults(scenario, faults);
    }

    /** Returns whether a partition is more than a split into two sides. */
    private static boolean isComplex(Partition partition) {
        List<String> members = partition.groups().stream().flatMap(List::stream).toList();
        return partition.groups().size() > 2 || members.stream().distinct().count() < members.size();
    }

    private static Scenario withFixedNetwork(Scenario scenario, int attempt) {
        return RunSize.hasRandomDeliveries(scenario)
                ? scenario.withNetwork(SimplerNetwork.reliable(scenario.network()))
                : scenario;
    }
}
