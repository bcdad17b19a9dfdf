package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftOptions.MembershipOptions;
import dev.orrery.algorithms.raft.RaftOptions.PerformanceOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReplicationOptions;
import dev.orrery.algorithms.statemachine.leader.ElectionWarning;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Option.AnyValue;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The scenario options that every system on Raft has. Each system decides itself how it reads, takes snapshots and changes its members. */
public final class RaftSettings {
    public static final Option<DurationRange> ELECTION_TIMEOUT = Option.electionTimeout(
                    "150ms..300ms",
                    "Time without a leader after which a server starts an election, chosen at random each time (Raft §5.2).")
            .varied(AnyDuration.SAFE);
    public static final Option<Long> HEARTBEAT = Option.duration(
                    "heartbeat",
                    "50ms",
                    "Time between a leader's heartbeats. Should be well below the election timeout (Raft §5.6).")
            .varied(AnyDuration.SAFE);
    public static final Option<Long> MAX_ENTRIES = Option.count(
                    "max-entries",
                    ReplicationOptions.DEFAULT.maxEntries(),
                    1,
                    100_000,
                    "Maximum number of entries in an AppendEntries request. A value of 1 exposes bugs that batching"
                            + " hides, such as the one in Fig. 8.")
            .variedInRange(AnyValue.SAFE);
    public static final Option<Long> MAX_INFLIGHT = Option.count(
                    "max-inflight",
                    1,
                    1,
                    10_000,
                    "Maximum number of messages with entries in flight to one follower. With 1, new entries wait for"
                            + " the response and share the next message. With more, they are sent immediately"
                            + " (pipelining, dissertation §10.2.2).")
            .variedInRange(AnyValue.LIVE);
    public static final Option<Long> MAX_INFLIGHT_BYTES = Option.count(
                    "max-inflight-bytes",
                    1 << 20,
                    1,
                    1 << 30,
                    "With max-inflight above 1, the number of bytes in flight to one follower at which the leader stops"
                            + " sending.")
            .ignoredWith("max-inflight", "1")
            .variedInRange(AnyValue.SAFE);
    public static final Option<Boolean> PRE_VOTE = Option.flag(
                    "pre-vote",
                    true,
                    "Whether a server checks that it could win before it starts an election (Ongaro's dissertation"
                            + " §9.6).")
            .varied("false");
    public static final Option<Boolean> CHECK_QUORUM = checkQuorum(false);

    public static final Option<Boolean> LEADER_STICKINESS = Option.flag(
                    "leader-stickiness",
                    false,
                    "Whether a server that hears from a leader ignores candidates (dissertation §4.2.3)."
                            + " Leases need it.")
            .varied("true");
    public static final Option<String> HAND_OVER = Option.choice(
                    "hand-over",
                    "never",
                    List.of("never", "stop", "exit"),
                    "When an exiting leader asks another server to start an election immediately: never, on a clean"
                            + " stop (as in etcd), or also when its process is killed but its machine stays up (as"
                            + " in ZooKeeper, whose followers detect the closed connections).")
            .varied("stop", "exit");
    public static final Option<Boolean> ASYNC_STORAGE = Option.flag(
                    "async-storage",
                    true,
                    "Whether a server keeps handling events while its disk syncs (dissertation §10.2.1). Otherwise"
                            + " events wait for the sync.")
            .variedWithoutHeal("false");
    public static final Option<Boolean> GROUP_COMMIT = Option.flag(
                    "group-commit",
                    false,
                    "With async-storage: false, whether all events that waited for a sync share the next one, as in"
                            + " etcd. Otherwise each command waits for a separate sync. With async-storage: true,"
                            + " commands always share syncs.")
            .varied("true")
            .ignoredWith("async-storage", "true");
    public static final Option<DurationRange> APPLY_TIME = Option.delay(
                    "apply-time",
                    "0ms",
                    "Time that the state machine takes to apply each batch of committed entries, chosen at random."
                            + " Entries committed in the meantime form the next batch (dissertation §10.1.1).")
            .variedWithoutHeal("1ms..20ms");

    private RaftSettings() {}

    private static Option<Boolean> checkQuorum(boolean initial) {
        return Option.flag(
                        "check-quorum",
                        initial,
                        "Whether a leader steps down if it does not hear from a majority for an election timeout (dissertation §6.2).")
                .varied(Boolean.toString(!initial));
    }

    /** Returns the options, given the system's default for {@code check-quorum}. */
    public static List<Option<?>> options(boolean checkQuorum) {
        return List.of(
                ELECTION_TIMEOUT,
                HEARTBEAT,
                MAX_ENTRIES,
                MAX_INFLIGHT,
                MAX_INFLIGHT_BYTES,
                PRE_VOTE,
                checkQuorum(checkQuorum),
                LEADER_STICKINESS,
                HAND_OVER,
                ASYNC_STORAGE,
                GROUP_COMMIT,
                APPLY_TIME);
    }

    /** Returns a warning if the timeouts do not fit together; otherwise null. */
    public static @Nullable String doubt(Options options) {
        return ElectionWarning.of(options.get(HEARTBEAT), options.get(ELECTION_TIMEOUT));
    }

    /**
     * Returns the options of the servers in a system that is built on Raft, such as a lock or a database.
     *
     * @param snapshotAfter the number of applied entries between snapshots; 0 for no snapshots
     */
    public static RaftOptions embedded(Options options, ReadOptions.ReadMode reads, long snapshotAfter) {
        return of(
                options,
                new ReadOptions(reads, ReadOptions.DEFAULT.lease(), ReadOptions.DEFAULT.driftPpm()),
                SnapshotOptions.every(snapshotAfter),
                MembershipOptions.DEFAULT);
    }

    /**
     * Returns the options of the servers.
     *
     * @param membership the membership options, whose hand-over is replaced
     * @throws IllegalArgumentException if some options contradict each other
     */
    public static RaftOptions of(
            Options options, ReadOptions reads, SnapshotOptions snapshots, MembershipOptions membership) {
        return new RaftOptions(
                options.get(ELECTION_TIMEOUT),
                options.get(HEARTBEAT),
                new ReplicationOptions(
                        options.get(MAX_ENTRIES).intValue(),
                        options.get(MAX_INFLIGHT).intValue(),
                        options.get(MAX_INFLIGHT_BYTES)),
                options.get(PRE_VOTE),
                snapshots,
                options.get(CHECK_QUORUM),
                options.get(LEADER_STICKINESS),
                reads,
                new MembershipOptions(
                        membership.mode(),
                        membership.learners(),
                        MembershipOptions.HandOver.valueOf(
                                options.get(HAND_OVER).toUpperCase(Locale.ROOT)),
                        membership.ignoresRemoved()),
                new PerformanceOptions(options.get(ASYNC_STORAGE), options.get(GROUP_COMMIT), options.get(APPLY_TIME)));
    }
}
