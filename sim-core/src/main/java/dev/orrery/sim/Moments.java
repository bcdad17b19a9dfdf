package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import org.apiguardian.api.API;

/** A listener for crash points: the moments at which a crash of a node does most harm. It may kill the node at once. */
@API(status = STABLE, since = "0.1.0")
public interface Moments {
    /** Called before a node sends a message. If it is killed now, neither this message nor later ones of the handler are sent. */
    default void sending(NodeId node) {}

    /** Called after a node has issued a write, which is not durable before it is synced. */
    default void wrote(NodeId node) {}
}
