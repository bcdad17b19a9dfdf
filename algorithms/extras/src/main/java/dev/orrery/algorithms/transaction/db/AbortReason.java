package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The reason for which a transaction was aborted.
 *
 * @param cause a few words that are the same for all aborts of this kind, such as {@code deadlock}
 * @param key the key that it could not lock; null if the reason is another one
 * @param details the other transactions or the server, as a text; may be empty
 * @param older an older transaction that went before it; null if the reason is another one
 */
record AbortReason(
        String cause,
        @Nullable Object key,
        String details,
        @Nullable TransactionId older) {

    AbortReason(String cause, @Nullable Object key, String details) {
        this(cause, key, details, null);
    }

    static AbortReason of(String cause) {
        return new AbortReason(cause, null, "");
    }

    /** Returns the reason of a transaction whose locks were lost when a server restarted. */
    static AbortReason restarted(NodeId server) {
        return new AbortReason("locks lost in a restart", null, "of " + server);
    }

    @Override
    public String toString() {
        return cause + (key == null ? "" : " at key " + key) + (details.isEmpty() ? "" : ", " + details);
    }
}
