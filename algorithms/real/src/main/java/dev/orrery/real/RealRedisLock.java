package dev.orrery.real;

import dev.orrery.algorithms.lock.redlock.StoreMessage;
import dev.orrery.algorithms.lock.redlock.Stores;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemProvider;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system {@code real-redis-lock}. */
public final class RealRedisLock extends RealLock {
    private static final Option<String> TOPOLOGY = Option.choice(
            "topology",
            RedisServers.REPLICAS,
            List.of(RedisServers.REPLICAS, RedisServers.SENTINEL, RedisServers.REDLOCK),
            "How the servers are connected: as replicas of the first node, the same with Sentinels for failover, or independently for Redlock.");

    private static final String IF_OWN = "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end return redis.call";
    private static final long MILLISECOND = 1_000_000;

    /** Creates the system without commands. */
    public RealRedisLock() {
        super(List.of());
    }

    private RealRedisLock(List<NativeSystem.Node> nodes) {
        super(nodes);
    }

    @Override
    public SystemProvider on(List<NativeSystem.Node> nodes) {
        return new RealRedisLock(nodes);
    }

    @Override
    public String name() {
        return "real-redis-lock";
    }

    @Override
    public String description() {
        return "A lock with SET NX PX on the installed Redis: on one primary, with Sentinel, or as Redlock. Requires Linux.";
    }

    @Override
    List<Option<?>> serverOptions() {
        return Stream.<Option<?>>concat(Stream.of(TOPOLOGY), RedisServers.OPTIONS.stream())
                .toList();
    }

    @Override
    protected List<String> ownRoles() {
        return RedisServers.ROLES;
    }

    /** Excludes faults of the wall clock, by which Redis expires keys. */
    @Override
    public boolean tolerates(String fault, Options options) {
        return super.tolerates(fault, options) && !fault.startsWith("clock-");
    }

    @Override
    public boolean grantsByMajority(Options options) {
        return options.get(TOPOLOGY).equals(RedisServers.REDLOCK);
    }

    private static RedisServers redis(Deployment deployment) {
        return new RedisServers(deployment, deployment.get(TOPOLOGY));
    }

    @Override
    @Nullable
    String problem(Deployment deployment) {
        return redis(deployment).problem();
    }

    @Override
    Deployment.Programs programs(Deployment deployment) {
        return redis(deployment).programs();
    }

    @Override
    Stores stores(Host host, Deployment deployment) {
        Sockets<Resp> sockets = new Sockets<>(host, deployment.nodes, Resp::parse);
        List<RedisConnection> connections = redis(deployment).connect(host, sockets);
        return new Stores() {
            @Override
            public int size() {
                return connections.size();
            }

            @Override
            public void request(int store, StoreMessage request, long timeoutNanos, Response response) {
                connections
                        .get(store)
                        .call(
                                KEY,
                                command(request),
                                /* isWrite= */ true,
                                timeoutNanos,
                                result -> respond(
                                        response,
                                        result.then(done -> Result.of(request instanceof StoreMessage.CompareAndDelete
                                                || done.number() == 1
                                                || done.string().equals("OK")))));
            }

            @Override
            public void receive(NodeId from, Message message) {
                sockets.receive(from, message);
            }
        };
    }

    private static String command(StoreMessage request) {
        return switch (request) {
            case StoreMessage.SetIfAbsent set ->
                Resp.command("SET", KEY, set.value(), "NX", "PX", Math.max(1, set.ttl() / MILLISECOND));
            case StoreMessage.Prolong prolong ->
                Resp.command(
                        "EVAL",
                        IF_OWN + "('pexpire', KEYS[1], ARGV[2])",
                        1,
                        KEY,
                        prolong.value(),
                        Math.max(1, prolong.ttl() / MILLISECOND));
            case StoreMessage.CompareAndDelete delete ->
                Resp.command("EVAL", IF_OWN + "('del', KEYS[1])", 1, KEY, delete.value());
            case StoreMessage.StoreAnswer _ -> throw new IllegalArgumentException("not a request: " + request);
        };
    }
}
