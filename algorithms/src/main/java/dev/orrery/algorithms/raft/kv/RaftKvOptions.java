package dev.orrery.algorithms.raft.kv;

import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftOptions.MembershipOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.algorithms.raft.mutant.RaftMutants;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Option.AnyValue;
import dev.orrery.sim.system.Options;
import java.util.List;

/** The options of {@code raft-kv}. */
final class RaftKvOptions {
    static final Option<String> READS = Option.choice(
                    "reads",
                    "log",
                    List.of("log", "read-index", "lease", "local"),
                    "Method of serving reads: through the log, or from the leader's state after a round of"
                            + " heartbeats (read-index) or under a lease (dissertation §6.4). With local, the server"
                            + " that the client is connected to serves reads from its possibly stale state and"
                            + " forwards writes to the leader, as in ZooKeeper.")
            .varied("read-index", "lease");
    static final Option<Long> LEASE = Option.duration(
                    "lease",
                    "100ms",
                    "With reads: lease, the time for which a leader serves reads, measured from the start of a"
                            + " heartbeat round that a majority acknowledged. Must not exceed the minimum election"
                            + " timeout divided by 1 + clock-drift-bound.")
            .varied("10ms", "30ms")
            .ignoredWith("reads", "log", "read-index", "local")
            .varied(AnyDuration.SAFE);
    static final Option<Long> CLOCK_DRIFT_BOUND = Option.count(
                    "clock-drift-bound",
                    10_000,
                    0,
                    1_000_000,
                    "Maximum drift of one server's clock against another's, in parts per million. Leases are safe only"
                            + " within this bound.")
            .ignoredWith("reads", "log", "read-index", "local");
    static final Option<Long> SNAPSHOT_AFTER = SnapshotOptions.AFTER.variedInRange(AnyValue.LIVE);
    static final Option<Long> SNAPSHOT_KEEP = Option.count(
                    "snapshot-keep",
                    0,
                    0,
                    1_000_000,
                    "Number of entries kept when the log is compacted, for followers that lag slightly.")
            .variedInRange(AnyValue.LIVE)
            .ignoredWith("snapshot-after", "0");
    static final Option<String> MEMBERSHIP = Option.choice(
                    "membership",
                    "single",
                    List.of("single", "joint"),
                    "Method by which the add-node, remove-node and replace-node faults change the voters: one at a"
                            + " time, or all together through a joint configuration (dissertation §4.1, §4.3).")
            .varied("joint");
    static final Option<Boolean> LEARNERS = Option.flag(
                    "learners",
                    true,
                    "Whether a new server catches up with the log before it gets a vote (dissertation §4.2.1).")
            .varied("false");
    static final Option<Boolean> IGNORES_REMOVED = Option.flag(
            "ignores-removed",
            true,
            "Whether a server that hears from a leader ignores candidates that were removed from the cluster"
                    + " (dissertation §4.2.3). Otherwise a removed server that is still running, unaware of its"
                    + " removal, forces one leader after another to step down.");
    static final Option<Long> CLIENT_RETRY = Option.duration(
                    "client-retry",
                    "500ms",
                    "Time that a client waits for a response before it retries on another server.")
            .varied(AnyDuration.SAFE);
    static final Option<String> MUTANT = RaftMutants.ALL.option();

    static final List<Option<?>> ALL = List.of(
            RaftSettings.ELECTION_TIMEOUT,
            RaftSettings.HEARTBEAT,
            RaftSettings.MAX_ENTRIES,
            RaftSettings.MAX_INFLIGHT,
            RaftSettings.MAX_INFLIGHT_BYTES,
            RaftSettings.PRE_VOTE,
            RaftSettings.CHECK_QUORUM,
            RaftSettings.LEADER_STICKINESS,
            READS,
            LEASE,
            CLOCK_DRIFT_BOUND,
            SNAPSHOT_AFTER,
            SNAPSHOT_KEEP,
            SnapshotOptions.CHUNK,
            SnapshotOptions.LIMIT,
            MEMBERSHIP,
            LEARNERS,
            RaftSettings.HAND_OVER,
            IGNORES_REMOVED,
            RaftSettings.ASYNC_STORAGE,
            RaftSettings.GROUP_COMMIT,
            RaftSettings.APPLY_TIME,
            CLIENT_RETRY,
            MUTANT);

    private RaftKvOptions() {}

    private static ReadOptions.ReadMode mode(String word) {
        return switch (word) {
            case "read-index" -> ReadOptions.ReadMode.READ_INDEX;
            case "lease" -> ReadOptions.ReadMode.LEASE;
            case "local" -> ReadOptions.ReadMode.LOCAL;
            default -> ReadOptions.ReadMode.LOG;
        };
    }

    /**
     * Returns the options of the servers.
     *
     * @throws IllegalArgumentException if some contradict each other
     */
    static RaftOptions raft(Options options) {
        return RaftSettings.of(
                options,
                new ReadOptions(mode(options.get(READS)), options.get(LEASE), options.get(CLOCK_DRIFT_BOUND)),
                new SnapshotOptions(
                        options.get(SNAPSHOT_AFTER),
                        options.get(SNAPSHOT_KEEP),
                        options.get(SnapshotOptions.CHUNK).intValue(),
                        options.get(SnapshotOptions.LIMIT).intValue()),
                new MembershipOptions(
                        options.get(MEMBERSHIP).equals("joint")
                                ? MembershipOptions.ChangeMode.JOINT
                                : MembershipOptions.ChangeMode.SINGLE,
                        options.get(LEARNERS),
                        MembershipOptions.DEFAULT.handOver(),
                        options.get(IGNORES_REMOVED)));
    }
}
