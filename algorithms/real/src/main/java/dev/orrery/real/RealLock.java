package dev.orrery.real;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.redlock.RedlockClient;
import dev.orrery.algorithms.lock.redlock.StoreMessage;
import dev.orrery.algorithms.lock.redlock.Stores;
import dev.orrery.algorithms.lock.system.LockAlgorithm;
import dev.orrery.algorithms.lock.system.LockProvider;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.Binary;
import dev.orrery.sim.system.NativeSystem;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import dev.orrery.supervisor.NativeProgram;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A lock on real servers. Its clients use the algorithm of Redlock, which with a single store is the usual lock with an expiry. */
abstract class RealLock extends LockProvider implements NativeSystem {
    private static final Option<Long> TTL =
            Option.duration("ttl", "10s", "Time after which the lock expires on a server.");
    private static final Option<Long> STORE_TIMEOUT = Option.duration(
            "store-timeout", "500ms", "Time that a client waits for a server. Should be small compared with the ttl.");
    private static final Option<DurationRange> RETRY_DELAY = Option.range(
            "retry-delay", "50ms..200ms", "Delay before a client's next attempt, chosen at random each time.");
    private static final Option<Long> RENEWAL_INTERVAL = Option.parsed(
            "renewal-interval",
            "0s",
            "Interval at which a holder extends the lock, like Redisson's watchdog. 0s means never.",
            Durations::parse);

    static final String KEY = "lock";

    private final List<NativeSystem.Node> nodes;

    RealLock(List<NativeSystem.Node> nodes) {
        this.nodes = nodes;
    }

    abstract List<Option<?>> serverOptions();

    /** Returns what is wrong with the options, or null. */
    abstract @Nullable String problem(Deployment deployment);

    abstract Deployment.Programs programs(Deployment deployment);

    abstract Stores stores(Host host, Deployment deployment);

    /** Passes the result of a request on to the lock's client. */
    static void respond(Response response, Result<Boolean> result) {
        if (result.value() == null) {
            response.failed(result.isUnknown() ? Response.Failure.TIMED_OUT : Response.Failure.REFUSED);
        } else {
            response.answered(new StoreMessage.StoreAnswer(result.value()));
        }
    }

    @Override
    public @Nullable String doubt(Options options) {
        return NativeProgram.warning();
    }

    @Override
    protected final List<Option<?>> ownOptions() {
        return Stream.<Option<?>>concat(
                        serverOptions().stream(), Stream.of(TTL, STORE_TIMEOUT, RETRY_DELAY, RENEWAL_INTERVAL))
                .toList();
    }

    @Override
    protected final List<EventType> ownEvents() {
        return List.of();
    }

    @Override
    public boolean tolerates(String fault, Options options) {
        return super.tolerates(fault, options) && Deployment.tolerates(fault);
    }

    @Override
    protected final @Nullable String ownObjection(int locking, Options options) {
        if (!nodes.isEmpty()
                && (nodes.get(locking).command() != null
                        || !nodes.get(locking).files().isEmpty())) {
            return "the protected resource cannot have a command or files: move them to a server";
        }
        return problem(Deployment.of(locking, nodes, options));
    }

    @Override
    protected final LockAlgorithm algorithm(List<NodeId> servers, Options options, long retryNanos, LockRules rules) {
        Deployment deployment = new Deployment(servers, nodes, options);
        Deployment.Programs programs = programs(deployment);
        return new LockAlgorithm() {
            @Override
            public Process server(Host host) {
                return programs.start(host);
            }

            @Override
            public DistributedLock lock(Host host, Driver driver) {
                Stores stores = stores(host, deployment);
                RedlockClient.RedlockConfig config = new RedlockClient.RedlockConfig(
                        options.get(TTL),
                        stores.size() / 2 + 1,
                        options.get(STORE_TIMEOUT),
                        options.get(RETRY_DELAY),
                        false,
                        options.get(RENEWAL_INTERVAL));
                return new RedlockClient(host, stores, config, rules);
            }

            @Override
            public List<Binary> binaries() {
                return programs.binaries();
            }
        };
    }
}
