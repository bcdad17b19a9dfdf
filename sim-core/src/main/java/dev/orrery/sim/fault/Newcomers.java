package dev.orrery.sim.fault;

import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** A factory that adds servers to a running simulation, for membership faults. */
@FunctionalInterface
public interface Newcomers {
    /**
     * Adds a server to the simulation and boots it.
     *
     * @param name name that no other node has
     * @param zone zone of the server, or null
     */
    NodeId add(String name, @Nullable String zone);
}
