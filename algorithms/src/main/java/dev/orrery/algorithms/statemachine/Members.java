package dev.orrery.algorithms.statemachine;

import dev.orrery.sim.node.NodeId;
import java.util.List;

/**
 * The servers to which clients can send requests, in a cluster whose membership changes during a run.
 *
 * @param version the membership version, which is higher for later changes
 * @param servers the servers; must not be empty
 */
public record Members(long version, List<NodeId> servers) {
    /** Checks that there is at least one server. */
    public Members {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one server");
        }
    }
}
