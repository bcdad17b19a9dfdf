package dev.orrery.sim.runtime;

import dev.orrery.sim.node.NodeId;

/**
 * A listener for crash points, where a crash of a node does the most harm: before it sends a message, and after it issues a write. The listener may
 * kill the node immediately. Register it with {@code Simulation.attend}.
 */
public interface CrashPoints {
    /** Called before a node sends a message. If the node is killed now, neither this message nor the handler's later messages are sent. */
    default void sending(NodeId node) {}

    /** Called after a node has issued a write, which is not durable until it is synced. */
    default void wrote(NodeId node) {}
}
