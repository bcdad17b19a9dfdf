package dev.orrery.algorithms.statemachine;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The servers to which clients can send requests, in a cluster whose membership changes during a run.
 *
 * @param version the membership version, which is higher for later changes
 * @param servers the servers; must not be empty
 */
@API(status = STABLE, since = "0.1.0")
public record Members(long version, List<NodeId> servers) {
    /** Checks that there is at least one server. */
    public Members {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one server");
        }
    }
}
