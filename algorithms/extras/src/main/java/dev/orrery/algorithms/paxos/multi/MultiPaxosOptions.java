package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.time.DurationRange;

/**
 * The options of a server, with the names of Raft's where the meaning is the same.
 *
 * @param electionTimeout the time without a leader after which a server starts phase 1, in nanoseconds, more than 0; drawn at
 *     random each time
 * @param heartbeat the interval between a leader's heartbeats, in nanoseconds, more than 0
 * @param maxEntries the maximum number of instances in one message, at least 1
 * @param window the maximum number of instances with proposed but not yet chosen values, at least 1 (α in §3)
 * @param preVote whether a server finds out if it would receive promises before it raises its own
 * @param checkQuorum whether a leader steps down if it does not hear from a quorum for an election timeout
 * @param snapshots log compaction and snapshot transfer
 */
public record MultiPaxosOptions(
        DurationRange electionTimeout,
        long heartbeat,
        int maxEntries,
        int window,
        boolean preVote,
        boolean checkQuorum,
        SnapshotOptions snapshots) {
    /** Checks the ranges. */
    public MultiPaxosOptions {
        if (electionTimeout.min() < 1 || heartbeat < 1) {
            throw new IllegalArgumentException("election timeout and heartbeat interval must be greater than 0");
        }
        if (maxEntries < 1 || window < 1) {
            throw new IllegalArgumentException("the instances per message and the window must be at least 1");
        }
    }
}
