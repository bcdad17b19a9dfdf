package dev.orrery.algorithms.transaction.service;

import dev.orrery.algorithms.transaction.lock.TransactionId;
import java.util.List;
import java.util.function.Consumer;

/** The locks that a coordinator needs before a transaction executes steps. */
public interface TransactionLocks {
    /** No locks: the servers with the data lock it themselves. */
    TransactionLocks NONE = new TransactionLocks() {
        @Override
        public void acquire(TransactionId transaction, int batch, List<Object> steps, Consumer<LockAnswer> then) {
            then.accept(new LockAnswer.Granted(0));
        }

        @Override
        public void release(TransactionId transaction) {}
    };

    /**
     * Requests the locks for steps, in addition to those that the transaction has.
     *
     * @param batch the number of earlier requests of this transaction
     * @param then called each time that the transaction waits, and at last when it is granted the locks or refused
     */
    void acquire(TransactionId transaction, int batch, List<Object> steps, Consumer<LockAnswer> then);

    /** Releases all locks of a transaction, and withdraws its requests. */
    void release(TransactionId transaction);
}
