package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.cpu.CpuUsage;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The totals of a run until its duration, which the time after it would distort.
 *
 * @param cpus the usage of each server that has a CPU model
 * @param ownMetrics the metrics of a user's system; empty for a built-in system
 */
public record Usage(Map<NodeId, CpuUsage> cpus, Metrics ownMetrics) {
    /** Copies the totals so far. */
    static Usage of(RunSetup setup) {
        Simulation simulation = setup.simulation();
        Map<NodeId, CpuUsage> cpus = new LinkedHashMap<>();
        for (NodeId node : simulation.nodes()) {
            CpuUsage usage = simulation.cpuUsage(node);
            if (usage != null) {
                cpus.put(node, usage.snapshot());
            }
        }
        boolean hasOwn = OwnMetrics.existIn(setup.scenario().system().provider());
        return new Usage(cpus, hasOwn ? simulation.metrics().snapshot() : new Metrics());
    }
}
