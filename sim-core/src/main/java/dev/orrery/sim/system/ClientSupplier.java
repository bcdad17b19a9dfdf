package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/** A source of client libraries, such as clients that run ordinary blocking code. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public interface ClientSupplier {
    /**
     * Creates a client library. Called at each boot.
     *
     * @param servers all initial servers
     */
    Client create(Host host, List<NodeId> servers);
}
