package dev.orrery.real;

import dev.orrery.sim.ProcessFactory;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.supervisor.NativeProgram;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system {@code real-redis}. */
public final class RealRedis implements NativeSystem {
    private static final Option<String> TOPOLOGY = Option.choice(
            "topology",
            RedisServers.REPLICAS,
            List.of(RedisServers.REPLICAS, RedisServers.SENTINEL, RedisServers.CLUSTER),
            "How the servers are connected: as replicas of the first node, the same with Sentinels for failover, or as a Redis Cluster.");

    private static final String COMPARE_AND_SET =
            "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('set', KEYS[1], ARGV[2]) return 1";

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
    public @Nullable String doubt(Options options) {
        return NativeProgram.warning();
    }

    @Override
    public List<Option<?>> options() {
        return Stream.<Option<?>>concat(
                        Stream.of(TOPOLOGY, RedisServers.CLUSTER_REPLICAS), RedisServers.OPTIONS.stream())
                .toList();
    }

    @Override
    public List<String> roles() {
        return RedisServers.ROLES;
    }

    @Override
    public List<String> operations() {
        return List.of("read", "write", "cas", "delete");
    }

    @Override
    public List<EventType> events() {
        return List.of();
    }

    @Override
    public List<Check> checks() {
        return List.of();
    }

    @Override
    public boolean tolerates(String fault, Options options) {
        return Deployment.tolerates(fault);
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        if (options.get(RedisServers.CLUSTER_REPLICAS) > 0
                && !options.get(TOPOLOGY).equals(RedisServers.CLUSTER)) {
            return "cluster-replicas needs 'topology: cluster'";
        }
        return new RedisServers(Deployment.of(servers, nodes, options), options.get(TOPOLOGY)).problem();
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        Deployment deployment = new Deployment(servers, nodes, options);
        RedisServers redis = new RedisServers(deployment, options.get(TOPOLOGY));
        Deployment.Programs programs = redis.programs();
        SlotMonitor monitor = options.get(TOPOLOGY).equals(RedisServers.CLUSTER) ? new SlotMonitor(servers) : null;
        return new Cluster() {
            @Override
            public Process server(Host host) {
                return programs.start(host);
            }

            @Override
            public Client client(Host host) {
                Sockets<Resp> sockets = new Sockets<>(host, servers, Resp::parse);
                RedisConnection connection = redis.connect(host, sockets).get(0);
                if (monitor != null) {
                    connection.served = server -> monitor.served(sockets.node(server.address()));
                }
                return new SocketClient(sockets) {
                    @Override
                    public void invoke(Invocation invocation, long timeoutNanos, Completion completion) {
                        execute(connection, invocation, timeoutNanos, completion);
                    }
                };
            }

            @Override
            public Map<String, ProcessFactory> services() {
                return monitor == null
                        ? Collections.emptyMap()
                        : Collections.singletonMap("slot-monitor", monitor::process);
            }

            @Override
            public @Nullable LoadBalance balance() {
                return monitor == null ? null : monitor.balance();
            }

            @Override
            public List<Binary> binaries() {
                return programs.binaries();
            }
        };
    }

    private static void execute(
            RedisConnection connection, Invocation invocation, long timeoutNanos, Completion completion) {
        String key = String.valueOf(invocation.key());
        String f = invocation.f();
        String command = invocation.value() instanceof CompareAndSet change
                ? Resp.command(
                        "EVAL", COMPARE_AND_SET, 1, key, String.valueOf(change.from()), String.valueOf(change.to()))
                : f.equals("write")
                        ? Resp.command("SET", key, String.valueOf(invocation.value()))
                        : Resp.command(f.equals("read") ? "GET" : "DEL", key);
        connection.call(
                key,
                command,
                !f.equals("read"),
                timeoutNanos,
                result -> result.complete(invocation, completion, response -> switch (f) {
                    case "read" -> response.text() == null ? null : Result.register(response.string());
                    case "cas" -> response.number() == 1;
                    default -> null;
                }));
    }
}
