package dev.orrery.sim.network;

import dev.orrery.sim.node.NodeId;

/** A set of directed links. It is never queried for the link from a node to itself. */
@FunctionalInterface
public interface LinkSet {
    /** Returns whether the link from one node to another is in the set. The result must never change. */
    boolean contains(NodeId from, NodeId to);
}
