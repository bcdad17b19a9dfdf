package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Process;
import org.apiguardian.api.API;

/** A factory for a node's process, called for each boot. */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface ProcessFactory {
    /**
     * Creates a process, which initially knows only its configuration.
     *
     * @param host the host of the new incarnation
     */
    Process create(Host host);
}
