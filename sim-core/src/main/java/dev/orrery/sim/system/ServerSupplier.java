package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import org.apiguardian.api.API;

/** A source of server processes, such as an unmodified program. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public interface ServerSupplier {
    /**
     * Creates a server's process. Called at each boot.
     *
     * @param servers all initial servers, including this one
     */
    Process create(Host host, List<NodeId> servers);
}
