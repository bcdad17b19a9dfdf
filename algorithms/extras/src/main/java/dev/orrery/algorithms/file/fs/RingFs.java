package dev.orrery.algorithms.file.fs;

import dev.orrery.algorithms.file.FileMutants;
import dev.orrery.algorithms.file.FileOptions;
import dev.orrery.algorithms.file.check.FileChecks;
import dev.orrery.algorithms.file.tree.FileError;
import dev.orrery.algorithms.file.tree.FilesModel;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.raft.RaftSettings;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The system {@code ring-fs}: a file system whose names are in a Raft group, and whose blocks are on a hash ring. */
public final class RingFs implements SystemProvider, SystemHooks {
    private static final Option<Long> METADATA_SERVERS = Option.count(
                    "metadata-servers",
                    3,
                    1,
                    99,
                    "Number of servers, starting with n1, that store the namespace in one Raft group. All other"
                            + " servers store blocks.")
            .varied("5");
    private static final Option<Long> COPIES =
            Option.count("copies", 3, 1, 100, "Number of servers that store each block.");
    private static final Option<Long> WRITE_QUORUM = Option.count(
            "write-quorum",
            2,
            1,
            100,
            "Number of servers that must have a block on disk before it becomes part of a file. A file survives the"
                    + " simultaneous loss of fewer disks than this.");
    private static final Option<Long> BLOCK_SIZE = Option.count(
                    "block-size", 65_536, 1, 1L << 40, "Maximum size of a block in bytes.")
            .varied("16384", "1048576");
    private static final Option<Long> VNODES = Option.count(
                    "vnodes", 64, 1, 10_000, "Number of virtual nodes per block server on the ring.")
            .varied("8");
    private static final Option<Boolean> ACROSS_ZONES = Option.flag(
            "across-zones",
            true,
            "Whether the replicas of a block are spread over as many zones as possible, so that a whole zone may"
                    + " fail. Without zones, this has no effect.");
    private static final Option<Long> BLOCK_TIMEOUT = Option.duration(
                    "block-timeout",
                    "100ms",
                    "Time after which a client skips an unresponsive server and uses the next one on the ring. Blocks that"
                            + " belong to no file are kept for 20 times as long, because an append stores its blocks first.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> BLOCK_HEARTBEAT = Option.duration(
                    "block-heartbeat", "200ms", "Interval at which block servers report to the metadata servers.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> DEAD_AFTER = Option.duration(
                    "dead-after",
                    "2s",
                    "Time without a heartbeat after which a block server is considered lost and its blocks are"
                            + " re-replicated.")
            .varied("500ms")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> REPAIR_EVERY = Option.duration(
                    "repair-every",
                    "500ms",
                    "Interval at which a block server compares its blocks with the other owners, and offers those that they"
                            + " lack.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> LEASE = Option.duration(
                    "lease",
                    "1s",
                    "Time without a keep-alive after which a client loses the files that it has open for writing, so"
                            + " that others can write to them.")
            .varied("60ms", "200ms")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> CLIENT_RETRY = Option.duration(
                    "client-retry",
                    "500ms",
                    "Time that a client waits for a response before it retries on another metadata server.")
            .varied(AnyDuration.SAFE);
    private static final Option<String> MUTANT = FileMutants.ALL.option();

    @Override
    public String name() {
        return "ring-fs";
    }

    @Override
    public String description() {
        return "A distributed file system. One Raft group stores the namespace and the block lists, and the other"
                + " servers form a hash ring that stores the write-once blocks. All operations are linearizable."
                + " Changes to an open file become visible to others after fsync or close.";
    }

    @Override
    public Map<String, String> errors() {
        return FileError.descriptions();
    }

    @Override
    public List<Option<?>> options() {
        List<Option<?>> options = new ArrayList<>(List.of(
                METADATA_SERVERS,
                COPIES,
                WRITE_QUORUM,
                BLOCK_SIZE,
                VNODES,
                ACROSS_ZONES,
                BLOCK_TIMEOUT,
                BLOCK_HEARTBEAT,
                DEAD_AFTER,
                REPAIR_EVERY,
                LEASE));
        options.addAll(RaftSettings.options(/* checkQuorum= */ true));
        options.addAll(List.of(SnapshotOptions.AFTER, CLIENT_RETRY, MUTANT));
        return options;
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        long blockServers = servers - options.get(METADATA_SERVERS);
        long copies = options.get(COPIES);
        if (blockServers < 1) {
            return "no server is left for blocks: all " + servers + " are metadata servers";
        }
        if (copies > blockServers) {
            return "copies: " + copies + " exceeds the number of block servers (" + blockServers + "); the first "
                    + options.get(METADATA_SERVERS) + " servers store metadata";
        }
        return options.get(WRITE_QUORUM) > copies
                ? "write-quorum: " + options.get(WRITE_QUORUM) + " exceeds the " + copies + " replicas of a block"
                : null;
    }

    @Override
    public @Nullable String doubt(Options options) {
        return RaftSettings.doubt(options);
    }

    @Override
    public List<String> operations() {
        return FilesModel.OPERATIONS;
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "follower", "pre-candidate", "candidate", "leader", "halted", "block-server");
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("leader-elected", "term", "A majority of the metadata servers has voted for this one."),
                new EventType("election-started", "term", "A metadata server has started a term and requests votes."),
                new EventType("recovered", "blocks", "A block server has found the blocks on its disk."),
                new EventType("file-synced", "", "A client's fsync was acknowledged."),
                new EventType(
                        "file-closed", "", "A client's close of a file that was open for writing was acknowledged."),
                new EventType("disk-failed", "", "A read, write or sync failed; the server retries."),
                new EventType(
                        "log-damaged",
                        "record",
                        "A metadata server halts because synced records are missing, starting with this one."));
    }

    @Override
    public boolean reports(String metric, Options options) {
        return List.of("replica-lag", "several-leaders", "balance").contains(metric);
    }

    @Override
    public List<Check> checks() {
        return FileChecks.all();
    }

    @Override
    public boolean converges() {
        return true;
    }

    @Override
    public boolean tolerates(String fault, Options options) {
        return true;
    }

    /** Returns five if that is enough, and otherwise one more than the metadata group and the replicas of a block need. */
    @Override
    public int defaultNodes(Options options) {
        int needed = (int) (options.get(METADATA_SERVERS) + options.get(COPIES));
        return needed <= 5 ? 5 : needed + 1;
    }

    @Override
    public boolean survivesLossOf(int server, int servers, Options options) {
        long metadataServers = options.get(METADATA_SERVERS);
        return server < metadataServers
                ? metadataServers >= 3
                : options.get(WRITE_QUORUM) >= 2 && servers - metadataServers > options.get(COPIES);
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        RaftOptions raft = RaftSettings.embedded(options, ReadMode.READ_INDEX, options.get(SnapshotOptions.AFTER));
        FileOptions files = new FileOptions(
                options.get(METADATA_SERVERS).intValue(),
                options.get(COPIES).intValue(),
                options.get(WRITE_QUORUM).intValue(),
                options.get(BLOCK_SIZE),
                options.get(VNODES).intValue(),
                options.get(ACROSS_ZONES),
                options.get(BLOCK_TIMEOUT),
                options.get(BLOCK_HEARTBEAT),
                options.get(DEAD_AFTER),
                options.get(REPAIR_EVERY),
                options.get(LEASE));
        return new RingFsCluster(
                servers, raft, files, options.get(CLIENT_RETRY), FileMutants.ALL.rules(options.get(MUTANT)));
    }
}
