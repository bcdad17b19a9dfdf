package dev.orrery.algorithms.copy;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;

/** A server's part in deciding who is the primary. The server itself only holds and replicates the data. */
interface Failover {
    /** Called when the server has read its log. */
    void start(CopyLog log);

    /** Handles a message that is not about replication. */
    void receive(NodeId from, Message message, CopyLog log);

    /** Called for each message from the primary that the server follows. */
    default void heardFrom(NodeId primary) {}

    /** Called when the server starts to follow another primary, or none. */
    default void followed() {}

    /** Called when the server has become the primary. */
    default void promoted(long term) {}

    /** Called when the primary has changed the set of replicas that it waits for. */
    default void inSyncChanged() {}

    /** Called before a clean shutdown of a primary that hands over. */
    default void handOver() {}

    /** Returns whether a primary steps down when another server reports a later term. */
    default boolean yields() {
        return true;
    }

    /** Returns whether fencing depends on contact with a majority of the servers. */
    default boolean needsMajority() {
        return true;
    }
}
