package dev.orrery.sim.network;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import org.apiguardian.api.API;

/** A set of directed links. It is never queried for the link from a node to itself. */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface LinkSet {
    /** Returns whether the link from one node to another is in the set. The result must never change. */
    boolean contains(NodeId from, NodeId to);
}
