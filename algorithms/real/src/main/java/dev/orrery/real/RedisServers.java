package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Option;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.supervisor.RealServers;
import dev.orrery.tcp.Tcp;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration of the Redis servers and Sentinels of a deployment. */
final class RedisServers {
    static final String REPLICAS = "replicas";
    static final String SENTINEL = "sentinel";
    static final String COLOCATED = "sentinel-colocated";
    static final String CLUSTER = "cluster";
    static final String REDLOCK = "redlock";

    static final List<String> ROLES = List.of("primary", "replica", "sentinel", "store");

    private static final Option<String> SERVER =
            Option.text("server", "redis-server", "Name or path of the server's executable, such as valkey-server.");
    private static final Option<String> CONFIG =
            Option.lines("config", "Lines that are added to redis.conf, such as appendonly yes.");
    private static final Option<Long> SENTINELS = Option.count(
            "sentinels", 3, 1, 99, "Number of Sentinels. In the sentinel topology, they run on the last nodes.");
    private static final Option<Long> QUORUM = Option.count(
            "quorum", 0, 0, 99, "Number of Sentinels that must agree that the primary is down. 0 means a majority.");
    private static final Option<String> SENTINEL_CONFIG = Option.lines(
            "sentinel-config",
            "Lines that are added to the Sentinels' configuration, such as sentinel down-after-milliseconds main 2000.");
    private static final Option<Boolean> PROBE = Option.flag(
            "probe",
            false,
            "Whether clients find the primary without the Sentinels. They try the servers in turn, and retry a request that a"
                    + " server has rejected. An outage then excludes the time until the Sentinels announce a new primary.");
    private static final Option<Long> WAIT = Option.count(
            "wait",
            0,
            0,
            99,
            "Number of replicas that must acknowledge a write with WAIT. With fewer, its result is unknown.");

    static final Option<Long> CLUSTER_REPLICAS = Option.count(
            "cluster-replicas",
            0,
            0,
            9,
            "Number of replicas per primary in the cluster topology. The first nodes are the primaries.");

    static final List<Option<?>> OPTIONS = List.of(
            SERVER,
            CONFIG,
            SENTINELS,
            QUORUM,
            SENTINEL_CONFIG,
            PROBE,
            WAIT,
            Deployment.ENDPOINTS,
            Deployment.HASH_CALLS);

    final Deployment deployment;

    /** The Sentinels of the colocated topology for which there is no server. */
    final List<NodeId> services;

    private final String topology;
    private final List<NodeId> data;
    private final List<NodeId> sentinels;

    RedisServers(Deployment servers, String topology) {
        this.topology = topology;
        int count = hasSentinels() ? servers.get(SENTINELS).intValue() : 0;
        int members = servers.members.size();
        boolean isColocated = topology.equals(COLOCATED) && members > 0;
        deployment = servers.withServices(IntStream.range(members, isColocated ? count : 0)
                .mapToObj(index -> "monitor-" + (index - members + 1))
                .toList());
        services = deployment.members.subList(members, deployment.members.size());
        data = servers.members.subList(0, isColocated ? members : Math.max(0, members - count));
        sentinels = isColocated ? deployment.members.subList(0, count) : servers.members.subList(data.size(), members);
    }

    boolean hasSentinels() {
        return topology.equals(SENTINEL) || topology.equals(COLOCATED);
    }

    /** Returns the Sentinels that clients ask, or without Sentinels the servers that they connect to. */
    List<NodeId> endpoints() {
        return deployment.endpoints(hasSentinels() ? sentinels : data);
    }

    /** Returns what is wrong with the options, or null. */
    @Nullable
    String problem() {
        boolean hasSentinelOptions = !deployment.get(SENTINEL_CONFIG).isEmpty()
                || deployment.get(QUORUM) > 0
                || deployment.get(PROBE)
                || !deployment.get(SENTINELS).equals(SENTINELS.initialValue());
        if (hasSentinelOptions && !hasSentinels()) {
            return "sentinels, quorum, probe and sentinel-config need 'topology: sentinel'";
        }
        if (services.stream()
                .anyMatch(service -> data.stream().anyMatch(node -> node.name().equals(service.name())))) {
            return "the names " + services + " belong to Sentinels: rename the servers";
        }
        if (deployment.members.isEmpty()) {
            return deployment.get(CONFIG).isEmpty()
                            && deployment.get(SENTINEL_CONFIG).isEmpty()
                            && deployment.get(QUORUM) == 0
                            && !deployment.get(PROBE)
                            && deployment.get(SERVER).equals(SERVER.initial())
                    ? deployment.problem()
                    : "server, config, quorum, probe and sentinel-config have no effect, because each node has a command";
        }
        if (data.isEmpty()) {
            return "with " + deployment.get(SENTINELS)
                    + " sentinels, no node is left for Redis: add nodes, or use fewer sentinels";
        }
        if (topology.equals(CLUSTER) && data.size() % (1 + deployment.get(CLUSTER_REPLICAS)) != 0) {
            return "with this value of cluster-replicas, the number of servers must be a multiple of "
                    + (1 + deployment.get(CLUSTER_REPLICAS));
        }
        return deployment.problem();
    }

    Deployment.Programs programs() {
        String primary = topology.equals(CLUSTER) || topology.equals(REDLOCK) ? "store" : "primary";
        // Each line of the log starts with the process ID and a letter for the role.
        return deployment.programs(this::server, (node, program) -> {
            NativeProgram server = program.role(primary, ":M ").role("replica", ":S ");
            return data.contains(node) ? server : server.role("sentinel", ":X ");
        });
    }

    private NativeProgram server(NodeId node) {
        String executable = deployment.get(SERVER);
        if (!data.contains(node)) {
            return RealServers.sentinelAs(executable, sentinelConfiguration());
        }
        if (topology.equals(CLUSTER)) {
            return RealServers.redisAs(executable, "cluster-enabled yes", deployment.get(CONFIG))
                    .file("nodes.conf", clusterConfiguration(node));
        }
        boolean isReplica = !topology.equals(REDLOCK) && !node.equals(data.get(0));
        // By default, a primary waits five seconds for further replicas before it sends its data.
        NativeProgram redis = RealServers.redisAs(
                executable,
                "repl-diskless-sync-delay 0",
                isReplica ? "replicaof " + address(data.get(0)) + " " + RedisConnection.PORT : "",
                deployment.get(CONFIG));
        return sentinels.contains(node) ? RealServers.withSentinel(redis, sentinelConfiguration()) : redis;
    }

    private String sentinelConfiguration() {
        long quorum = deployment.get(QUORUM) == 0 ? sentinels.size() / 2 + 1 : deployment.get(QUORUM);
        return "sentinel monitor " + RedisConnection.GROUP + " " + address(data.get(0)) + " " + RedisConnection.PORT
                + " " + quorum + "\n" + deployment.get(SENTINEL_CONFIG);
    }

    private static String address(NodeId node) {
        return Tcp.hostAddress(node);
    }

    /** Returns the state that {@code redis-cli --cluster create} would leave behind. */
    private String clusterConfiguration(NodeId self) {
        int primaries = data.size() / (1 + deployment.get(CLUSTER_REPLICAS).intValue());
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < data.size(); i++) {
            int shard = i % primaries;
            boolean isPrimary = i < primaries;
            lines.append(String.format(
                    Locale.ROOT,
                    "%040d %s:6379@16379 %s%s 0 0 %d connected%s\n",
                    i + 1,
                    address(data.get(i)),
                    data.get(i).equals(self) ? "myself," : "",
                    isPrimary ? "master -" : String.format(Locale.ROOT, "slave %040d", shard + 1),
                    shard + 1,
                    isPrimary
                            ? " " + shard * RedisConnection.SLOTS / primaries + "-"
                                    + ((shard + 1) * RedisConnection.SLOTS / primaries - 1)
                            : ""));
        }
        return lines + "vars currentEpoch " + primaries + " lastVoteEpoch 0\n";
    }

    /** Returns a client's connections: one for each store of Redlock, and otherwise a single connection. */
    List<RedisConnection> connect(Host host, Sockets<Resp> sockets) {
        List<NodeId> endpoints = deployment.get(PROBE) ? data : endpoints();
        RedisConnection.Discovery discovery = switch (topology) {
            case SENTINEL, COLOCATED ->
                deployment.get(PROBE) ? RedisConnection.Discovery.PROBE : RedisConnection.Discovery.SENTINEL;
            case CLUSTER -> RedisConnection.Discovery.CLUSTER;
            default -> RedisConnection.Discovery.FIXED;
        };
        Stream<List<NodeId>> groups =
                topology.equals(REDLOCK) ? endpoints.stream().map(List::of) : Stream.of(endpoints);
        return groups.map(group -> new RedisConnection(host, sockets, discovery, group, deployment.get(WAIT)))
                .toList();
    }
}
