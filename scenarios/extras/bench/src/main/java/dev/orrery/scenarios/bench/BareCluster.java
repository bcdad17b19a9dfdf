package dev.orrery.scenarios.bench;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.disk.DiskConfig;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The set-up of a system without a scenario, for benchmarks and studies. */
public final class BareCluster {
    private BareCluster() {}

    /** Returns the default configuration with another message latency. */
    public static SimulationConfig config(Distribution latency) {
        return new SimulationConfig(
                new NetworkConfig(latency, Probability.NEVER, Probability.NEVER),
                DiskConfig.DEFAULT,
                SimulationConfig.DEFAULT.stepBudget());
    }

    /** Returns the IDs of a simulation's first nodes: n1, n2 and so on. */
    public static List<NodeId> ids(int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new NodeId(index, "n" + (index + 1)))
                .toList();
    }

    /** Starts a system's servers, and watches its invariants whose names match. */
    public static Cluster start(
            Simulation simulation,
            SystemProvider system,
            int nodes,
            Map<String, String> options,
            Predicate<String> invariants) {
        for (Check check : system.checks()) {
            if (check instanceof Check.OnNodes onNodes && invariants.test(check.name())) {
                simulation.watch(onNodes.make().get());
            }
        }
        List<NodeId> servers = ids(nodes);
        Cluster cluster = system.cluster(servers, Options.of(system.options(), options));
        simulation.observe(cluster.observer());
        servers.forEach(server -> simulation.add(server.name(), cluster::server));
        return cluster;
    }
}
