package dev.orrery.algorithms.lock.redlock;

import dev.orrery.sim.node.Message;

/** The commands of a {@link Store} and its answer. */
public sealed interface StoreMessage extends Message {
    /**
     * {@code SET lock value NX PX ttl}.
     *
     * @param value unique to this client and acquisition
     * @param ttl nanoseconds until the key expires
     * @param setAt the time at which the client sent it, in nanoseconds by its own monotonic clock; orders its commands
     */
    record SetIfAbsent(String value, long ttl, long setAt) implements StoreMessage {}

    /**
     * Resets the expiry of the key, if it holds this value.
     *
     * @param ttl nanoseconds until the key expires
     */
    record Prolong(String value, long ttl) implements StoreMessage {}

    /**
     * Deletes the key, if it holds this value.
     *
     * @param setAt that of the {@link SetIfAbsent} that it undoes
     */
    record CompareAndDelete(String value, long setAt) implements StoreMessage {}

    /** Whether the store now is in the requested state. Deleting an absent value succeeds. */
    record StoreAnswer(boolean done) implements StoreMessage {}
}
