package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec.Node;
import dev.orrery.sim.system.NativeSystem;
import java.util.List;

/**
 * Removes servers, with everything that refers only to them. The remaining ones keep their names, and therefore their
 * random choices.
 */
final class FewerServers {

    private FewerServers() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        if (scenario.system().provider() instanceof NativeSystem) {
            // Commands and options refer to servers by name and position, so the result would be a misconfigured
            // cluster.
            return scenario;
        }
        List<Node> least = DeltaDebugging.least(
                scenario.system().nodes(),
                nodes -> !nodes.isEmpty() && oracle.fails(NodeRemoval.withServers(scenario, nodes)));
        return NodeRemoval.withServers(scenario, least);
    }
}
