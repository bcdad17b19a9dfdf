package dev.orrery.real;

import dev.orrery.sim.Observer;
import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.ClusterHooks;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system {@code real-redis}. */
public final class RealRedis extends RealStore {
    private static final Option<String> TOPOLOGY = Option.choice(
            "topology",
            RedisServers.REPLICAS,
            List.of(RedisServers.REPLICAS, RedisServers.SENTINEL, RedisServers.COLOCATED, RedisServers.CLUSTER),
            "How the servers are connected: as replicas of the first node, the same with Sentinels for failover, or as a Redis Cluster."
                    + " With sentinel-colocated, each of the first servers shares its node with a Sentinel, and faults affect both."
                    + " If there are more Sentinels than servers, the others are nodes named monitor-1, monitor-2 and so on.");

    private static final String COMPARE_AND_SET =
            "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('set', KEYS[1], ARGV[2]) ";

    private final List<NativeSystem.Node> nodes;

    /** Creates the system without commands. */
    public RealRedis() {
        this(List.of());
    }

    private RealRedis(List<NativeSystem.Node> nodes) {
        this.nodes = nodes;
    }

    @Override
    public SystemProvider on(List<NativeSystem.Node> specified) {
        return new RealRedis(specified);
    }

    @Override
    public String name() {
        return "real-redis";
    }

    @Override
    public String description() {
        return "The Redis or Valkey that is installed on this machine, with replicas, Sentinel or Cluster. Requires Linux.";
    }

    @Override
    public List<Option<?>> options() {
        return Stream.<Option<?>>concat(
                        Stream.of(TOPOLOGY, RedisServers.CLUSTER_REPLICAS, WriteAudit.OPTION),
                        RedisServers.OPTIONS.stream())
                .toList();
    }

    @Override
    public List<String> roles() {
        return RedisServers.ROLES;
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        if (options.get(RedisServers.CLUSTER_REPLICAS) > 0
                && !options.get(TOPOLOGY).equals(RedisServers.CLUSTER)) {
            return "cluster-replicas needs 'topology: cluster'";
        }
        if (options.get(WriteAudit.OPTION) && options.get(TOPOLOGY).equals(RedisServers.CLUSTER)) {
            return "audit-writes does not support 'topology: cluster': remove one of them";
        }
        return new RedisServers(Deployment.of(servers, nodes, options), options.get(TOPOLOGY)).problem();
    }

    @Override
    public List<String> fallibleServices(int servers, Options options) {
        return new RedisServers(Deployment.of(servers, nodes, options), options.get(TOPOLOGY))
                .services.stream().map(NodeId::name).toList();
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        Deployment deployment = new Deployment(servers, nodes, options);
        RedisServers redis = new RedisServers(deployment, options.get(TOPOLOGY));
        Deployment.Programs programs = redis.programs();
        SlotMonitor monitor = options.get(TOPOLOGY).equals(RedisServers.CLUSTER) ? new SlotMonitor(servers) : null;
        WriteAudit audit = options.get(WriteAudit.OPTION) ? new WriteAudit() : null;
        final class RedisCluster implements Cluster, ClusterHooks {
            @Override
            public Process server(Host host) {
                return programs.start(host);
            }

            @Override
            public Client client(Host host) {
                Sockets<Resp> sockets = new Sockets<>(host, programs.nodes(), Resp::parse);
                RedisConnection connection = redis.connect(host, sockets).get(0);
                if (monitor != null) {
                    connection.served = server -> monitor.served(sockets.node(server.address()));
                }
                return new SocketClient(sockets) {
                    @Override
                    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
                        execute(connection, invocation, audit, timeoutNanos, completion);
                    }
                };
            }

            @Override
            public Map<String, ProcessFactory> services() {
                Map<String, ProcessFactory> services = new LinkedHashMap<>();
                redis.services.forEach(sentinel -> services.put(sentinel.name(), programs::start));
                if (monitor != null) {
                    services.put("slot-monitor", monitor::process);
                }
                if (audit != null) {
                    services.put(Auditor.NAME, host -> new Auditor(host, audit, new RedisWriteIds(host, redis)));
                }
                return services;
            }

            @Override
            public Observer observer() {
                return audit == null ? Cluster.super.observer() : audit;
            }

            @Override
            public @Nullable LoadBalance balance() {
                return monitor == null ? null : monitor.balance();
            }

            @Override
            public List<Binary> binaries() {
                return programs.binaries();
            }
        }
        return new RedisCluster();
    }

    private static String command(Invocation invocation) {
        String key = String.valueOf(invocation.key());
        return switch (invocation.f()) {
            case "read" -> Resp.command("GET", key);
            case "write" -> Resp.command("SET", key, String.valueOf(invocation.value()));
            case "cas" -> script(invocation, "");
            default -> Resp.command("DEL", key);
        };
    }

    /** Returns a write as a script, which also runs some Lua code if the write takes effect. */
    private static String script(Invocation invocation, String afterwards) {
        String key = String.valueOf(invocation.key());
        String end = afterwards + "return 1";
        if (invocation.value() instanceof CompareAndSet change) {
            return Resp.command(
                    "EVAL", COMPARE_AND_SET + end, 1, key, String.valueOf(change.from()), String.valueOf(change.to()));
        }
        String write =
                invocation.f().equals("write") ? "redis.call('set', KEYS[1], ARGV[1]) " : "redis.call('del', KEYS[1]) ";
        return Resp.command("EVAL", write + end, 1, key, String.valueOf(invocation.value()));
    }

    private static void execute(
            RedisConnection connection,
            Invocation invocation,
            @Nullable WriteAudit audit,
            long timeoutNanos,
            Completion completion) {
        String f = invocation.f();
        WriteAudit.Write write = audit == null ? null : audit.start(invocation);
        connection.call(
                String.valueOf(invocation.key()),
                write == null ? command(invocation) : script(invocation, RedisWriteIds.recording(write.id)),
                !f.equals("read"),
                timeoutNanos,
                result -> result.complete(invocation, completion, response -> {
                    if (write != null && response.number() == 1) {
                        write.acknowledge();
                    }
                    return switch (f) {
                        case "read" -> response.text() == null ? null : Result.register(response.string());
                        case "cas" -> response.number() == 1;
                        default -> null;
                    };
                }));
    }
}
