package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.transaction.lock.LockMode;
import dev.orrery.algorithms.transaction.lock.LockRules;

/** The decisions of {@code lock-db} that safety or liveness depends on. Each planted bug changes one of them. */
class DbRules extends LockRules {

    /** Returns whether a transaction keeps its locks for reading until it is over. */
    boolean keepsReadLocks() {
        return true;
    }

    /** Returns the mode of the lock for a read of a key, which several transactions can have. */
    LockMode readMode() {
        return LockMode.SHARED;
    }

    /** Returns whether a transaction is aborted that has not got a lock in time. */
    boolean abortsAfterLockTimeout() {
        return true;
    }

    /** Returns whether the transactions of different coordinators exclude each other. */
    boolean sharesLocks() {
        return true;
    }

    /** Returns whether a server refuses a transaction if another one has had its locks since. */
    boolean comparesTokens() {
        return true;
    }

    /** Returns whether a coordinator needs a lock to read its own replica of a key. */
    boolean locksOwnReplica() {
        return true;
    }

    /** Returns whether a read of a range also locks the gaps between its rows. */
    boolean locksGaps() {
        return true;
    }

    /** Returns whether a transaction that locks all keys waits for those that have locked some of them. */
    boolean respectsIntentions() {
        return true;
    }

    /** Returns whether a compacted log leaves out the values of transactions that may still abort. */
    boolean compactsOnlyCommitted() {
        return true;
    }

    /** Returns whether a server that restarts takes the locks of prepared transactions again before it serves. */
    boolean locksPreparedAgain() {
        return true;
    }

    /** Returns whether a participant votes only when its record is durable. */
    boolean syncsVote() {
        return true;
    }

    /** Returns whether a coordinator tells a decision only when it is durable. */
    boolean syncsDecision() {
        return true;
    }

    /** Returns whether a prepared participant waits for the decision, however long it takes. */
    boolean waitsInDoubt() {
        return true;
    }

    /** Returns whether a transaction that was aborted by a deadlock keeps its age when it is restarted. */
    boolean keepsAge() {
        return true;
    }

    /** Returns whether a participant refuses a transaction of which it has forgotten earlier steps in a crash. */
    boolean refusesForgotten() {
        return true;
    }
}
