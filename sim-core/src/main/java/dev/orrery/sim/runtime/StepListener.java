package dev.orrery.sim.runtime;

import dev.orrery.sim.node.NodeId;

/** A listener for the calls of handlers. It must not affect the run. */
@FunctionalInterface
public interface StepListener {
    /**
     * Called just before a node's handler.
     *
     * @param step the step's position in the run, from 1
     */
    void before(long step, NodeId node);

    /** Called when the handler has returned or thrown, before the invariants are checked. */
    default void after() {}
}
