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
     * Creates a process that knows only its configuration.
     *
     * @param host host of the incarnation that boots
     */
    Process create(Host host);
}
