package dev.orrery.algorithms.lock.system;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import java.util.List;

/** A factory for the servers and the client handles of one lock in one run. */
public interface LockAlgorithm {

    /** Creates a server's process, at each boot. */
    Process server(Host host);

    /**
     * Creates a client's handle of the lock, at each boot.
     *
     * @param driver the client's driver, for locks that have a choice of servers
     */
    DistributedLock lock(Host host, Driver driver);

    /** Returns the installed programs that the servers execute. */
    default List<Binary> binaries() {
        return List.of();
    }

    /** Returns the groups of servers that each need a majority. The default is empty, which means that all servers form one group. */
    default List<List<NodeId>> electorates() {
        return List.of();
    }
}
