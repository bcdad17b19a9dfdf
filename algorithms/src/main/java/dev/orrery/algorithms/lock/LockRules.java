package dev.orrery.algorithms.lock;

import dev.orrery.sim.node.Clock;

/** The decisions that the locks' safety and liveness depend on. A planted bug overrides one of them. */
public class LockRules {

    /**
     * Whether a holder continues its critical section, checked before each step.
     *
     * @param held whether it still holds the lock by its own clock
     */
    public boolean shouldContinue(boolean held) {
        return held;
    }

    /**
     * Returns the time by which a Redlock store expires keys, in nanoseconds.
     *
     * @param monotonic whether the store is configured to use the monotonic clock instead of the wall clock
     */
    public long expiryClock(Clock clock, boolean monotonic) {
        return monotonic ? clock.monotonic() : clock.wall();
    }

    /**
     * Returns the time for which a Redlock store without durable keys stays silent after a restart, in nanoseconds: until all keys
     * that it may have lost have expired (Redis documentation, Performance, crash recovery and fsync).
     */
    public long restartDelay(long longestTtl) {
        return longestTtl;
    }

    /** Whether a Redlock store deletes a key: only if it holds the client's own value. */
    public boolean mayDelete(String stored, String given) {
        return stored.equals(given);
    }

    /** Whether a Redlock client without a quorum unlocks all stores. */
    public boolean unlocksAfterFailure() {
        return true;
    }

    /**
     * Whether a client whose turn has come checks that its key in etcd still exists, before it considers the lock its own.
     */
    public boolean looksAgainAfterWaiting() {
        return true;
    }

    /**
     * Returns the time that a lease in a replicated table has left when a new leader takes over, in nanoseconds: all of it, since an earlier
     * leader may just have renewed it.
     */
    public long timeAfterElection(long duration) {
        return duration;
    }

    /** Whether a resource with fencing accepts a token: if it has not seen a greater one. */
    public boolean acceptsFence(long fence, long highest) {
        return fence >= highest;
    }

    /** Whether a peer's own request has precedence over another one, by (timestamp, node) (Ricart and Agrawala §2). */
    public boolean precedes(long ownTime, int self, long theirTime, int them) {
        return ownTime < theirTime || (ownTime == theirTime && self < them);
    }

    /** Whether a voter requests its vote back when an older request arrives (Maekawa §3). */
    public boolean inquires() {
        return true;
    }

    /**
     * Whether a lost token may be replaced (for Suzuki and Kasami's algorithm).
     *
     * @param promised the number of other peers that have promised to refuse the old one
     * @param others the number of other peers
     */
    public boolean mayRegenerate(int promised, int others) {
        return promised == others;
    }
}
