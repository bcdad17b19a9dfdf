package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;

/**
 * The options of a Raft server.
 *
 * @param electionTimeout the time without a leader after which a server starts an election, in nanoseconds, more than 0; drawn at
 *     random each time (§5.2)
 * @param heartbeat the interval between a leader's heartbeats, in nanoseconds, more than 0; it should be well below the election
 *     timeout (§5.6)
 * @param replication batches and pipelining (dissertation §10.2.2)
 * @param preVote whether a server requests pre-votes before it starts an election (dissertation §9.6)
 * @param snapshots log compaction (§7)
 * @param checkQuorum whether a leader steps down if it does not hear from a majority for an election timeout (dissertation §6.2)
 * @param leaderStickiness whether servers that hear from a leader ignore candidates (dissertation §4.2.3)
 * @param reads how reads are answered; leases need stickiness, and must be shorter than the minimum election timeout by the drift
 *     bound (dissertation §6.4.1)
 * @param membership membership changes (dissertation ch. 4)
 * @param performance a server's behaviour while its disk or its state machine is busy (dissertation ch. 10)
 */
public record RaftOptions(
        DurationRange electionTimeout,
        long heartbeat,
        ReplicationOptions replication,
        boolean preVote,
        SnapshotOptions snapshots,
        boolean checkQuorum,
        boolean leaderStickiness,
        ReadOptions reads,
        MembershipOptions membership,
        PerformanceOptions performance) {

    /** Returns options for Raft as in Figure 2, without extensions, with these times in nanoseconds. */
    public static RaftOptions plain(DurationRange electionTimeout, long heartbeat) {
        return new RaftOptions(
                electionTimeout,
                heartbeat,
                ReplicationOptions.DEFAULT,
                false,
                SnapshotOptions.NONE,
                false,
                false,
                ReadOptions.DEFAULT,
                MembershipOptions.DEFAULT,
                PerformanceOptions.DEFAULT);
    }

    /** Checks the ranges, and that leases are safe. */
    public RaftOptions {
        if (electionTimeout.min() < 1) {
            throw new IllegalArgumentException("the election timeout must be greater than 0: " + electionTimeout);
        }
        if (heartbeat < 1) {
            throw new IllegalArgumentException(
                    "the heartbeat interval must be greater than 0: " + Durations.format(heartbeat));
        }
        if (reads.mode() == ReadOptions.ReadMode.LEASE) {
            requireSafeLease(reads, electionTimeout.min(), leaderStickiness);
        }
    }

    private static void requireSafeLease(ReadOptions reads, long leastElectionTimeout, boolean leaderStickiness) {
        if (!leaderStickiness) {
            throw new IllegalArgumentException(
                    "leases need leader-stickiness: without it, another leader may be elected during a lease");
        }
        long longest = reads.longestLease(leastElectionTimeout);
        if (reads.lease() > longest) {
            throw new IllegalArgumentException("a lease of " + Durations.format(reads.lease())
                    + " is too long: with a clock drift of up to " + reads.driftPpm()
                    + " ppm, another leader may be elected after " + Durations.format(longest));
        }
    }

    /**
     * Batches and pipelining (dissertation §10.2.2).
     *
     * @param maxEntries the maximum number of entries in an AppendEntries, at least 1
     * @param maxInflight the maximum number of messages with entries in flight to one follower, at least 1. With 1, the next
     *     message waits for an answer and carries all entries that arrive in the meantime; with more, it is sent at once
     *     (pipelining)
     * @param maxInflightBytes the number of bytes in flight to one follower at which the next message waits, at least 1; ignored
     *     without pipelining
     */
    public record ReplicationOptions(int maxEntries, int maxInflight, long maxInflightBytes) {
        /** Batches of 64, one at a time. */
        public static final ReplicationOptions DEFAULT = new ReplicationOptions(64, 1, 1 << 20);

        /** Checks the ranges. */
        public ReplicationOptions {
            if (maxEntries < 1 || maxInflight < 1 || maxInflightBytes < 1) {
                throw new IllegalArgumentException(
                        "entries per message, and messages and bytes in flight must be at least 1: " + maxEntries + ", "
                                + maxInflight + ", " + maxInflightBytes);
            }
        }
    }

    /**
     * A leader's way of answering reads (dissertation §6.4).
     *
     * @param mode the way
     * @param lease the time for which a leader answers reads from its own state after the start of a round of heartbeats that a
     *     majority confirmed (§6.4.1), in nanoseconds by its own clock, at least 1
     * @param driftPpm the bound on clock drift: how much faster one server's clock may run than another's, in parts per million, at
     *     least 0. Leases are safe only within it
     */
    public record ReadOptions(ReadMode mode, long lease, long driftPpm) {
        private static final long MILLION = 1_000_000;

        /** Through the log. */
        public static final ReadOptions DEFAULT = new ReadOptions(ReadMode.LOG, 100_000_000, 10_000);

        /** The ways of reading. */
        public enum ReadMode {
            /** As an entry of the log, like any other command. */
            LOG,
            /** From the leader's state, once a majority has confirmed that it leads. */
            READ_INDEX,
            /** From the leader's state, while a majority has promised not to elect another leader. */
            LEASE,
            /** From the state of the server that the client is connected to; see {@link Connections}. */
            LOCAL
        }

        /** Checks the ranges. */
        public ReadOptions {
            if (lease < 1 || driftPpm < 0) {
                throw new IllegalArgumentException(
                        "a lease must be greater than 0 and a drift bound not negative: " + lease + ", " + driftPpm);
            }
        }

        /** Returns the longest safe lease, in nanoseconds: the election timeout as measured by the fastest clock. */
        public long longestLease(long leastElectionTimeout) {
            long divisor = MILLION + driftPpm;
            return leastElectionTimeout / divisor * MILLION + leastElectionTimeout % divisor * MILLION / divisor;
        }
    }

    /**
     * Membership changes (dissertation ch. 4).
     *
     * @param mode one server at a time, or all at once
     * @param learners whether a new server catches up with the log before it gets a vote (dissertation §4.2.1)
     * @param handOver when a leader that ends asks another server to start an election
     * @param ignoresRemoved whether servers that hear from a leader ignore candidates that were removed (dissertation §4.2.3)
     */
    public record MembershipOptions(ChangeMode mode, boolean learners, HandOver handOver, boolean ignoresRemoved) {
        /** One at a time, after catching up. */
        public static final MembershipOptions DEFAULT =
                new MembershipOptions(ChangeMode.SINGLE, true, HandOver.NEVER, true);

        /** The ends after which another server takes over at once. */
        public enum HandOver {
            /** None: the others wait for the election timeout. */
            NEVER,
            /** A clean stop. */
            STOP,
            /** A clean stop, or that of the process alone, which ends its connections. */
            EXIT
        }

        /** The number of servers that change at once. */
        public enum ChangeMode {
            /** One server at a time (dissertation §4.1). */
            SINGLE,
            /** Any number at once, through a joint configuration (§6; dissertation §4.3). */
            JOINT
        }
    }

    /**
     * A server's behaviour while its disk or its state machine is busy (dissertation ch. 10).
     *
     * @param asyncStorage whether the server handles events while its disk syncs (§10.2.1); otherwise they wait
     * @param groupCommit whether all events that waited for a sync share the next one; otherwise each that changes the state waits for a
     *     sync of its own. It has an effect only without {@code asyncStorage}, which always groups them
     * @param applyTime the time that the state machine needs for each batch of committed entries, in nanoseconds, drawn at random
     *     (§10.1.1); 0 for no time
     */
    public record PerformanceOptions(boolean asyncStorage, boolean groupCommit, DurationRange applyTime) {
        /** Asynchronous storage, and a state machine that takes no time. */
        public static final PerformanceOptions DEFAULT = new PerformanceOptions(true, false, new DurationRange(0, 0));

        /** Checks the range. */
        public PerformanceOptions {
            if (applyTime.min() < 0) {
                throw new IllegalArgumentException("the apply time must not be negative: " + applyTime);
            }
        }
    }
}
