package dev.orrery.real;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Option;
import dev.orrery.supervisor.NativeProgram;
import dev.orrery.supervisor.RealServers;
import dev.orrery.tcp.Tcp;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The configuration of the Redis servers and Sentinels of a deployment. */
final class RedisServers {
    static final String REPLICAS = "replicas";
    static final String SENTINEL = "sentinel";
    static final String CLUSTER = "cluster";
    static final String REDLOCK = "redlock";

    static final List<String> ROLES = List.of("primary", "replica", "sentinel", "store");

    private static final Option<String> SERVER =
            Option.text("server", "redis-server", "Name or path of the server's executable, such as valkey-server.");
    private static final Option<String> CONFIG =
            Option.text("config", "", "Lines that are added to redis.conf, such as appendonly yes.");
    private static final Option<Long> SENTINELS = Option.count(
            "sentinels",
            3,
            1,
            99,
            "Number of Sentinels in the sentinel topology. They run on the last nodes, and a majority is their quorum.");
    private static final Option<String> SENTINEL_CONFIG = Option.text(
            "sentinel-config",
            "",
            "Lines that are added to the Sentinels' configuration, such as sentinel down-after-milliseconds main 2000.");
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

    static final List<Option<?>> OPTIONS =
            List.of(SERVER, CONFIG, SENTINELS, SENTINEL_CONFIG, WAIT, Deployment.ENDPOINTS, Deployment.HASH_CALLS);

    private final Deployment deployment;
    private final String topology;
    private final List<NodeId> data;
    private final List<NodeId> sentinels;

    RedisServers(Deployment deployment, String topology) {
        this.deployment = deployment;
        this.topology = topology;
        List<NodeId> members = deployment.members;
        int split = Math.max(
                0,
                members.size()
                        - (topology.equals(SENTINEL) ? deployment.get(SENTINELS).intValue() : 0));
        data = members.subList(0, split);
        sentinels = members.subList(split, members.size());
    }

    /** Returns what is wrong with the options, or null. */
    @Nullable
    String problem() {
        boolean hasSentinelOptions = !deployment.get(SENTINEL_CONFIG).isEmpty()
                || !deployment.get(SENTINELS).equals(SENTINELS.initialValue());
        if (hasSentinelOptions && !topology.equals(SENTINEL)) {
            return "sentinels and sentinel-config need 'topology: sentinel'";
        }
        if (deployment.members.isEmpty()) {
            return deployment.get(CONFIG).isEmpty()
                            && deployment.get(SENTINEL_CONFIG).isEmpty()
                            && deployment.get(SERVER).equals(SERVER.initial())
                    ? deployment.problem()
                    : "server, config and sentinel-config have no effect, because each node has a command";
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
        return deployment.programs(
                this::server,
                program -> program.role(primary, ":M ").role("replica", ":S ").role("sentinel", ":X "));
    }

    private NativeProgram server(NodeId node) {
        String executable = deployment.get(SERVER);
        if (sentinels.contains(node)) {
            String monitor = "sentinel monitor " + RedisConnection.GROUP + " " + address(data.get(0)) + " "
                    + RedisConnection.PORT + " " + (sentinels.size() / 2 + 1);
            return RealServers.sentinelAs(executable, monitor, deployment.get(SENTINEL_CONFIG));
        }
        if (topology.equals(CLUSTER)) {
            return RealServers.redisAs(executable, "cluster-enabled yes", deployment.get(CONFIG))
                    .file("nodes.conf", clusterConfiguration(node));
        }
        boolean isReplica = !topology.equals(REDLOCK) && !node.equals(data.get(0));
        // By default, a primary waits five seconds for further replicas before it sends its data.
        return RealServers.redisAs(
                executable,
                "repl-diskless-sync-delay 0",
                isReplica ? "replicaof " + address(data.get(0)) + " " + RedisConnection.PORT : "",
                deployment.get(CONFIG));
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
        List<NodeId> endpoints = deployment.endpoints(topology.equals(SENTINEL) ? sentinels : data);
        RedisConnection.Discovery discovery = switch (topology) {
            case SENTINEL -> RedisConnection.Discovery.SENTINEL;
            case CLUSTER -> RedisConnection.Discovery.CLUSTER;
            default -> RedisConnection.Discovery.FIXED;
        };
        Stream<List<NodeId>> groups =
                topology.equals(REDLOCK) ? endpoints.stream().map(List::of) : Stream.of(endpoints);
        return groups.map(group -> new RedisConnection(host, sockets, discovery, group, deployment.get(WAIT)))
                .toList();
    }
}
