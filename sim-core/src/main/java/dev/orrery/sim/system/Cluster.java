package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.StallReason;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** An instance of a system for one run. It creates the system's processes, and provides data for checks and reports after the run. */
@API(status = STABLE, since = "0.1.0")
public interface Cluster {
    /** Creates the process of a server. Called at each boot, including for servers that join during the run. */
    Process server(Host host);

    /** Creates the client library for a client. Called at each boot. */
    Client client(Host host);

    /**
     * Returns further nodes that the servers use, such as a database, by name. Their node indices follow the initial servers' indices, and
     * faults do not target them. By default there are none.
     */
    default Map<String, ProcessFactory> services() {
        return Collections.emptyMap();
    }

    /**
     * Returns whether a node that is no server takes part in the protocol, as a lock's
     * clients and a proxy do. Partitions and link faults include such nodes. By default only the servers take part.
     */
    @API(status = API.Status.EXPERIMENTAL, since = "0.5.0")
    default boolean takesPart(NodeId node) {
        return false;
    }

    /** Returns an observer for the reports of processes during the run. The default ignores them. */
    default Observer observer() {
        return new Observer() {};
    }

    /** Returns a function that explains outages. Called after the run. The default gives no explanation. */
    default StallReason stallReason() {
        return (from, to) -> null;
    }

    /**
     * Returns the differences between replicas at the end of a run, for a system that {@link SystemProvider#converges}.
     *
     * @param healed the connected servers; data that is missing on other servers is ignored
     */
    default List<Disagreement> disagreements(List<NodeId> healed) {
        return List.of();
    }
}
