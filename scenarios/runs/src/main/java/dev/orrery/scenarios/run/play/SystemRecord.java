package dev.orrery.scenarios.run.play;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The system of a finished run.
 *
 * @param nodes the nodes that the result lists as the system
 * @param down the nodes that were not running at the end
 * @param participatingServices the services through which the protocol runs, such as a proxy
 * @param usage the totals until the scenario's duration
 * @param unseenKinds the message types of the CPU model that no server received
 * @param hooks the answers of the ended cluster
 */
public record SystemRecord(
        List<NodeId> nodes,
        List<NodeId> down,
        List<NodeId> participatingServices,
        Usage usage,
        Set<String> unseenKinds,
        Metrics metrics,
        ClusterHooks hooks,
        StallReason stallReason) {
    static SystemRecord of(RunSetup setup, RunKind kind) {
        Simulation simulation = setup.simulation();
        Cluster cluster = setup.cluster();

        Set<String> unseen = new TreeSet<>();
        setup.scenario().cpu().ifPresent(cpu -> unseen.addAll(cpu.kinds().keySet()));
        for (NodeId node : simulation.nodes()) {
            if (simulation.hasCpu(node)) {
                unseen.retainAll(simulation.unseenKinds(node));
            }
        }
        Set<String> services = cluster.services().keySet();
        return new SystemRecord(
                kind.systemNodes(),
                simulation.nodes().stream()
                        .filter(node -> simulation.process(node) == null)
                        .toList(),
                simulation.nodes().stream()
                        .filter(node -> services.contains(node.name()) && cluster.takesPart(node))
                        .toList(),
                kind.usage().orElseGet(() -> Usage.of(setup)),
                unseen,
                simulation.metrics(),
                setup.hooks(),
                cluster.stallReason());
    }
}
