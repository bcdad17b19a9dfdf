package dev.orrery.algorithms.paxos.kv;

import dev.orrery.algorithms.paxos.PaxosMutants;
import dev.orrery.algorithms.paxos.multi.MultiPaxosOptions;
import dev.orrery.algorithms.paxos.multi.Quorums;
import dev.orrery.algorithms.paxos.multi.check.MultiPaxosChecks;
import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.statemachine.KeyValueStore;
import dev.orrery.algorithms.statemachine.leader.ElectionWarning;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.DurationRange;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system {@code multi-paxos-kv}: a linearizable key-value store replicated by Multi-Paxos. */
public final class MultiPaxosKv implements SystemProvider, SystemHooks {
    private static final int MAX_NODES = 100_000;

    private static final Option<DurationRange> ELECTION_TIMEOUT = Option.electionTimeout(
                    "150ms..300ms",
                    "Time without a leader after which a server starts phase 1, chosen at random each time.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> HEARTBEAT = Option.duration(
                    "heartbeat",
                    "50ms",
                    "Time between a leader's heartbeats, which also resend unacknowledged proposals. Should be well below"
                            + " the election timeout.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> MAX_ENTRIES = Option.count(
                    "max-entries", 64, 1, 100_000, "Maximum number of instances in one message.")
            .variedWithoutHeal("1", "4");
    private static final Option<Long> WINDOW = Option.count(
                    "window",
                    256,
                    1,
                    100_000,
                    "Maximum number of instances with proposed but not yet chosen values (Paxos Made Simple §3:"
                            + " alpha). Commands beyond it wait and then share messages.")
            .variedWithoutHeal("8");
    private static final Option<Boolean> PRE_VOTE = Option.flag(
                    "pre-vote",
                    true,
                    "Whether a server checks that it would receive promises before it raises its own, like Raft's"
                            + " pre-vote.")
            .varied("false");
    private static final Option<Boolean> CHECK_QUORUM = Option.flag(
            "check-quorum",
            true,
            "Whether a leader steps down if it does not hear from a phase-2 quorum for an election timeout.");
    private static final Option<Long> PHASE_1_QUORUM = Option.count(
            "phase-1-quorum",
            0,
            0,
            MAX_NODES,
            "Number of promises that elect a leader (Flexible Paxos): 0 for the smallest that overlaps with each"
                    + " phase-2 quorum, or for a majority if phase-2-quorum is 0 too.");
    private static final Option<Long> PHASE_2_QUORUM = Option.count(
            "phase-2-quorum",
            0,
            0,
            MAX_NODES,
            "Number of acceptors that choose a value (Flexible Paxos): 0 for the smallest that overlaps with each"
                    + " phase-1 quorum, or for a majority if phase-1-quorum is 0 too.");
    private static final Option<Long> SNAPSHOT_AFTER = Option.count(
                    "snapshot-after",
                    0,
                    0,
                    1_000_000,
                    "Number of applied instances after which a server takes a snapshot and discards them. 0 disables"
                            + " snapshots.")
            .varied("15", "50");
    private static final Option<Long> SNAPSHOT_KEEP = Option.count(
                    "snapshot-keep",
                    0,
                    0,
                    1_000_000,
                    "Number of instances kept before the end of a snapshot, for servers that lag slightly. A restart"
                            + " discards them.")
            .varied("3")
            .ignoredWith("snapshot-after", "0");
    private static final Option<Long> CLIENT_RETRY = Option.duration(
                    "client-retry",
                    "500ms",
                    "Time that a client waits for a response before it retries on another server.")
            .varied(AnyDuration.SAFE);
    private static final Option<String> MUTANT = PaxosMutants.ALL.option();

    @Override
    public String name() {
        return "multi-paxos-kv";
    }

    @Override
    public String description() {
        return "A key-value store replicated by Multi-Paxos (Lamport, Paxos Made Simple, 2001, §3) with flexible"
                + " quorums. Reads go through the log, so all operations are linearizable. Clients have sessions, so"
                + " each operation takes effect once.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(
                ELECTION_TIMEOUT,
                HEARTBEAT,
                MAX_ENTRIES,
                WINDOW,
                PRE_VOTE,
                CHECK_QUORUM,
                PHASE_1_QUORUM,
                PHASE_2_QUORUM,
                SNAPSHOT_AFTER,
                SNAPSHOT_KEEP,
                SnapshotOptions.CHUNK,
                SnapshotOptions.LIMIT,
                CLIENT_RETRY,
                MUTANT);
    }

    @Override
    public List<String> operations() {
        return Stream.of(KeyValueStore.OPERATIONS, Procedure.OPERATIONS)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public String isolationLevel(Options options) {
        return "strict-serializable";
    }

    @Override
    public Set<DriverFeature> driverFeatures() {
        return EnumSet.of(DriverFeature.RETRIES, DriverFeature.POOL, DriverFeature.LEADER);
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public boolean survivesLossOf(int server, int servers, Options options) {
        Quorums quorums = quorums(servers, options);
        return Math.max(quorums.phase1(), quorums.phase2()) < servers;
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "follower", "pre-candidate", "candidate", "leader", "learner", "halted");
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("recovered", "entries", "A server has recovered its synced state from disk."),
                new EventType("election-started", "term", "A server starts phase 1 with a ballot of this round."),
                new EventType("leader-elected", "term", "A quorum has promised, and this server is now the leader."),
                new EventType("leader-changed", "term", "The elected server previously followed another leader."),
                new EventType(
                        "gap-filled",
                        "index",
                        "A new leader proposes a no-op at an instance without a reported value."),
                new EventType(
                        "entry-overwritten",
                        "index",
                        "An acceptor has replaced the value that it accepted for an instance."),
                new EventType(
                        "quorum-lost",
                        "term",
                        "A leader steps down, since it has not heard from a quorum for an election timeout."),
                new EventType(
                        "snapshot-taken",
                        "index",
                        "A server has written a snapshot and discards the instances that it includes."),
                new EventType(
                        "snapshot-installed",
                        "index",
                        "A server has installed another server's snapshot instead of fetching the missing instances."),
                new EventType("chunk-refused", "offset", "A snapshot chunk arrived corrupted and is requested again."),
                new EventType("snapshot-too-large", "bytes", "A snapshot exceeds the size limit and is not stored."),
                new EventType("snapshot-damaged", "", "A server halts because its snapshot is corrupt."),
                new EventType("disk-lost", "", "A server has lost its disk and is no longer an acceptor."),
                new EventType("disk-failed", "", "A read, write or sync failed; the server retries."),
                new EventType(
                        "log-damaged",
                        "record",
                        "A server halts because synced records are missing, starting with" + " this one."));
    }

    @Override
    public boolean reports(String metric, Options options) {
        return List.of("replica-lag", "several-leaders").contains(metric);
    }

    @Override
    public List<Check> checks() {
        return MultiPaxosChecks.all();
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        try {
            quorums(servers, options);
            return null;
        } catch (IllegalArgumentException wrong) {
            return wrong.getMessage();
        }
    }

    @Override
    public @Nullable String doubt(Options options) {
        return ElectionWarning.of(options.get(HEARTBEAT), options.get(ELECTION_TIMEOUT));
    }

    private static Quorums quorums(int servers, Options options) {
        return Quorums.of(
                servers,
                options.get(PHASE_1_QUORUM).intValue(),
                options.get(PHASE_2_QUORUM).intValue());
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return new MultiPaxosKvCluster(
                servers,
                new MultiPaxosOptions(
                        options.get(ELECTION_TIMEOUT),
                        options.get(HEARTBEAT),
                        options.get(MAX_ENTRIES).intValue(),
                        options.get(WINDOW).intValue(),
                        options.get(PRE_VOTE),
                        options.get(CHECK_QUORUM),
                        new SnapshotOptions(
                                options.get(SNAPSHOT_AFTER),
                                options.get(SNAPSHOT_KEEP),
                                options.get(SnapshotOptions.CHUNK).intValue(),
                                options.get(SnapshotOptions.LIMIT).intValue())),
                quorums(servers.size(), options),
                options.get(CLIENT_RETRY),
                PaxosMutants.ALL.rules(options.get(MUTANT)));
    }

    @Override
    public boolean isSwitchedOff(String check, Options options) {
        return check.equals("log-bounded") && options.get(SNAPSHOT_AFTER) == 0;
    }
}
