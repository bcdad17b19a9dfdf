package dev.orrery.algorithms.statemachine;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * The servers to which clients can send requests, if the membership changes during a run.
 *
 * @param version greater for a later change
 * @param servers at least one
 */
@API(status = STABLE, since = "0.1.0")
public record Members(long version, List<NodeId> servers) {
    /** Checks that there is a server. */
    public Members {
        servers = List.copyOf(servers);
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one server");
        }
    }
}
