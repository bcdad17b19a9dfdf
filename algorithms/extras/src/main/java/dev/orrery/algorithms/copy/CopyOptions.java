package dev.orrery.algorithms.copy;

import dev.orrery.sim.time.DurationRange;

/**
 * The options of a server, as {@link PrimaryCopy} describes them. Durations are in nanoseconds.
 *
 * @param copies the number of replicas that must have a write before it is acknowledged
 * @param inSync the maximum number of replicas that keep up, for all of which a write waits as well
 * @param minReplicas the number of replicas that must keep up, or the primary rejects writes
 * @param maxLag the time without a response after which a replica no longer keeps up
 * @param durable whether servers sync a write before they count as having it
 * @param saveEvery the interval between background syncs or snapshots; 0 for never
 * @param latest whether the most up-to-date replica is promoted
 * @param promotionLag the bytes of the log that a promoted replica may lack; 0 for any number
 * @param fencing whether a primary steps down if it may have been replaced
 * @param renewEvery the interval at which a primary renews its lease
 * @param renewTimeout the time after which a primary with fencing steps down
 * @param quorum the number of monitors that must agree that the primary is down
 * @param resumes whether a primary that restarts before the failover keeps its role
 * @param handsOver whether a primary that is stopped cleanly is replaced immediately
 * @param readsAnywhere whether replicas serve reads from their own state
 * @param heartbeat the interval between the primary's heartbeats
 * @param failoverAfter the time without a primary after which a failover starts
 * @param switchAfter the time for which a replica keeps waiting for an unresponsive primary after a failover
 */
record CopyOptions(
        int copies,
        int inSync,
        int minReplicas,
        long maxLag,
        boolean durable,
        Storage storage,
        long saveEvery,
        boolean latest,
        long promotionLag,
        boolean fencing,
        long renewEvery,
        long renewTimeout,
        int quorum,
        boolean resumes,
        boolean handsOver,
        boolean readsAnywhere,
        long heartbeat,
        DurationRange failoverAfter,
        DurationRange switchAfter) {

    /** When writes are handed to the operating system: each immediately, all with the next snapshot, or never. */
    enum Storage {
        LOG,
        SNAPSHOT,
        NONE
    }
}
