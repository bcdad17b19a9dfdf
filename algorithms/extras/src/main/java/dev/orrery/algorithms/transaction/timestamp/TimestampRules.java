package dev.orrery.algorithms.transaction.timestamp;

/** The decisions that the isolation of transactions with timestamps depends on. Each planted bug changes one of them. */
class TimestampRules {

    /** Returns whether a client is told of a commit only when the deciding group has recorded it. */
    boolean awaitsDecision() {
        return true;
    }

    /** Returns whether an abort on behalf of a silent coordinator is recorded, so that a later commit is refused. */
    boolean recordsAbort() {
        return true;
    }

    /** Returns whether such an abort outlives the leader that has answered it. */
    boolean replicatesAbort() {
        return true;
    }

    /** Returns whether intents that were missing when a parallel commit was settled are refused later. */
    boolean preventsMissingIntents() {
        return true;
    }

    /** Returns whether a read leaves a mark, so that later commits have a greater timestamp. */
    boolean marksReads() {
        return true;
    }

    /** Returns whether a new leader respects the reads that earlier ones have answered. */
    boolean inheritsMarks() {
        return true;
    }

    /** Returns whether a transaction commits only when its timestamp has passed on all clocks. */
    boolean awaitsTimestamp() {
        return true;
    }

    /** Returns whether a read begins again if it finds a version that may have been committed before it. */
    boolean heedsUncertainty() {
        return true;
    }

    /** Returns whether a transaction that commits later than it has read checks that all of it is unchanged, and not only what it writes. */
    boolean refreshesReads() {
        return true;
    }

    /** Returns whether a transaction that begins again also reads again. */
    boolean readsAgain() {
        return true;
    }

    /** Returns whether a client leaves it open if a transaction without an answer was executed. */
    boolean sendsOnce() {
        return true;
    }

    /** Returns whether reads from before the collected versions are refused. */
    boolean refusesCollected() {
        return true;
    }

    /** Returns whether a new oracle begins above the numbers of earlier ones. */
    boolean inheritsNumbers() {
        return true;
    }
}
