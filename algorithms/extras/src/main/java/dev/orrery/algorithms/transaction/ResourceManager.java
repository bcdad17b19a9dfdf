package dev.orrery.algorithms.transaction;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.Process;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The owner of some keys in a transaction commit: a server, or a replicated group as one of its servers knows it. It prepares the writes of a
 * transaction, and then commits or aborts them together. The term is that of Gray and Lamport, <i>Consensus on Transaction Commit</i>, 2006.
 */
public interface ResourceManager extends Outcomes {

    /** Returns its name, which all servers of a group share. */
    String name();

    /** Returns the transactions that have written here and have no outcome yet. */
    Map<TransactionId, Pending> pending();

    /** Returns the committed value of a key; null if it has none. */
    @Nullable
    Object value(@Nullable Object key);

    /** Returns the timestamp at which the value of a key was committed; 0 if transactions have no timestamps, or the key was never written. */
    default long timestamp(@Nullable Object key) {
        return 0;
    }

    /**
     * The writes of a transaction without an outcome.
     *
     * @param isPrepared whether the transaction can be committed here even after a crash
     * @param writes the new values by key; null removes one
     */
    record Pending(boolean isPrepared, Map<@Nullable Object, @Nullable Object> writes) {}

    /** A process that contains resource managers. */
    interface Source extends Process {
        /** Returns those that serve at present. Each one is the same object until it ends. */
        List<ResourceManager> resourceManagers();

        /**
         * Returns the transactions that this server, as their coordinator, has decided to commit, until all resource managers have confirmed
         * it; none if a resource manager decides in place of the coordinator.
         */
        default Collection<TransactionId> decisions() {
            return List.of();
        }
    }
}
