package dev.orrery.algorithms.lock.redlock;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;

/** A client's way to the independent stores of a lock, which are models or real servers. */
public interface Stores {
    int size();

    /** Sends a request to the store with an index. The response is a {@link StoreMessage.StoreAnswer}, and arrives in a later event. */
    void request(int store, StoreMessage request, long timeoutNanos, Response response);

    /** Handles a message that is not a response. */
    default void receive(NodeId from, Message message) {}
}
