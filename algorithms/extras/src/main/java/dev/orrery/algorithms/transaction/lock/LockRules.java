package dev.orrery.algorithms.transaction.lock;

/** The decisions of a {@link LockTable} that safety or liveness depends on. Each planted bug changes one of them. */
public class LockRules {

    /** Returns the mode of a lock after a request for a stronger one is granted. */
    protected LockMode upgraded(LockMode held, LockMode requested) {
        return requested;
    }

    /** Returns whether the policy against deadlocks also counts those before a request in the queue, and applies again when a lock becomes stronger. */
    protected boolean appliesPolicyToQueue() {
        return true;
    }

    /** Returns whether a transaction that is aborted while it waits for a stronger lock also releases the one that it has. */
    protected boolean releasesAfterFailedUpgrade() {
        return true;
    }

    /** Returns whether the locks of an aborted transaction are granted to those that wait for them. */
    protected boolean wakesAfterAbort() {
        return true;
    }
}
