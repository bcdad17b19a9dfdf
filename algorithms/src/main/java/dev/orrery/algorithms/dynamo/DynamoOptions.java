package dev.orrery.algorithms.dynamo;

/**
 * The options of the store. All durations are in nanoseconds.
 *
 * @param replicas the paper's N: the number of owners of a key, at least 1
 * @param readQuorum the paper's R: the number of owners that must answer a read, from 1 to N
 * @param writeQuorum the paper's W: the number of owners that must store a write, from 1 to N
 * @param sloppy whether other servers replace owners that do not answer (sloppy quorums, §4.6)
 * @param sendsToAll whether a coordinator sends a request to all owners, or only to a random quorum
 * @param readRepair whether a read updates owners with outdated data
 * @param antiEntropy interval between comparisons of Merkle trees (§4.7), or 0 for never
 * @param gossip interval between a server's gossip messages (§4.8.1)
 * @param handoff interval between attempts to deliver hinted writes
 * @param replicaTimeout time after which a silent replica is considered down
 * @param tombstoneGrace minimum lifetime of tombstones; longer than the latency of any message or hint
 * @param hintWindow time for which a replica may be down before it gets no more hints
 * @param acrossZones whether the owners of a key are spread over as many zones as possible (§4.6)
 * @param vnodes number of points of each server on the ring
 * @param partitions number of partitions of the ring
 * @param batch maximum number of objects in one message when a partition moves
 * @param compactAfter the size in bytes up to which a journal is never compacted
 * @param conflicts decides on concurrent writes of a key
 * @param hints whether a coordinator keeps a write for each owner that does not answer
 * @param durable whether a server syncs a write before it counts as having it
 * @param bootstrap whether a new owner receives its keys before it answers for them (§4.9); otherwise it answers as if they had never been written
 */
public record DynamoOptions(
        int replicas,
        int readQuorum,
        int writeQuorum,
        boolean sloppy,
        boolean sendsToAll,
        boolean readRepair,
        long antiEntropy,
        long gossip,
        long handoff,
        long replicaTimeout,
        long tombstoneGrace,
        long hintWindow,
        boolean acrossZones,
        int vnodes,
        int partitions,
        int batch,
        long compactAfter,
        Conflicts conflicts,
        boolean hints,
        boolean durable,
        boolean bootstrap) {

    /** A way to decide on concurrent writes of a key. */
    public enum Conflicts {
        /** All stay, for clients to reconcile. */
        SIBLINGS,
        /** The one with the latest time stays, by the clock of its coordinator. */
        SERVER_CLOCK,
        /** The one with the latest time stays, by the clock of its client. */
        CLIENT_CLOCK
    }

    /** Whether clocks decide which of several writes stays. */
    public boolean clocksDecide() {
        return conflicts != Conflicts.SIBLINGS;
    }

    /** Whether the quorums of each read and each earlier acknowledged write overlap: R + W &gt; N, without sloppy quorums. */
    public boolean quorumsOverlap() {
        return !sloppy && readQuorum + writeQuorum > replicas;
    }

    /**
     * Returns the number of former owners that must send a partition to a new owner.
     *
     * @param sources the number of former owners, excluding the new owner if it has lost its disk
     */
    public int sourcesNeeded(int owners, int sources) {
        int toOverlapWithWrites = owners - writeQuorum + 1;
        int toPreventOldReads = sources - readQuorum + 1;
        int enough = quorumsOverlap() ? Math.max(toOverlapWithWrites, toPreventOldReads) : 1;
        return Math.min(sources, Math.max(1, enough));
    }
}
