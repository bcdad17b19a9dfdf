package dev.orrery.algorithms.lock.redlock;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.redlock.RedlockClient.RedlockConfig;
import dev.orrery.algorithms.lock.system.LockAlgorithm;
import dev.orrery.algorithms.lock.system.LockProvider;
import dev.orrery.sim.driver.Driver;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Option.AnyValue;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system {@code redlock}. */
public final class Redlock extends LockProvider {
    private static final Option<Long> TTL = Option.duration(
                    "ttl",
                    "10s",
                    "Time after which a key expires in a store. If it is not longer than a round trip plus the drift, the"
                            + " lock can never be acquired.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> QUORUM = Option.count(
                    "quorum",
                    0,
                    0,
                    1000,
                    "Number of stores that a client must lock, from a majority to all. 0 means a majority.")
            .variedInRange(AnyValue.SAFE);
    private static final Option<Long> STORE_TIMEOUT = Option.duration(
                    "store-timeout",
                    "50ms",
                    "Time that a client waits for a store. Should be small compared with the ttl.")
            .varied(AnyDuration.SAFE);
    private static final Option<DurationRange> RETRY_DELAY = Option.range(
                    "retry-delay", "50ms..200ms", "Delay before a client's next attempt, chosen at random each time.")
            .varied(AnyDuration.SAFE);
    private static final Option<Boolean> PROLONG = Option.flag(
                    "prolong", false, "Whether a holder extends the lock when half of its time has passed.")
            .variedInRange(AnyValue.LIVE)
            .ignoredIf("renewal-interval", interval -> Durations.parse(interval) > 0);
    private static final Option<Long> RENEWAL_INTERVAL = Option.parsed(
                    "renewal-interval",
                    "0s",
                    "Interval at which a holder extends the lock, like Redisson's watchdog. With 0s, prolong decides whether"
                            + " it does.",
                    Durations::parse)
            .varied(AnyDuration.SAFE);
    private static final Option<Boolean> DURABLE = Option.flag(
                    "durable",
                    false,
                    "Whether stores sync a key before they respond, like Redis with appendfsync always. Otherwise a crash loses the key.")
            .variedInRange(AnyValue.LIVE);
    private static final Option<Boolean> DELAYED_RESTART = Option.flag(
                    "delayed-restart",
                    false,
                    "Whether a store without durable keys stays unavailable for one ttl after a crash, as the Redlock specification advises."
                            + " Redis does not do this by itself: use true only if you delay the restart yourself."
                            + " A store with a wiped disk starts as a new one, without this delay.")
            .ignoredWith("durable", "true");
    private static final String MONOTONIC = "monotonic";
    private static final Option<String> EXPIRY_CLOCK = Option.choice(
                    "expiry-clock",
                    "wall",
                    List.of("wall", MONOTONIC),
                    "Clock that stores use to expire keys. Redis uses the wall clock, so a forward jump can give the lock to"
                            + " a second client. The monotonic clock never jumps.")
            .varied(MONOTONIC);
    private static final List<String> WALL_CLOCK_FAULTS = List.of("clock-jump", "clock-skew", "clock-strobe");

    @Override
    public String name() {
        return "redlock";
    }

    @Override
    public String description() {
        return "Redlock as specified by Redis: a key with an expiry in each of N independent stores. A client that has set it in a"
                + " majority before it expires holds the lock. Keys expire by the wall clock, as in Redis. No fencing tokens.";
    }

    @Override
    protected List<Option<?>> ownOptions() {
        return List.of(
                TTL,
                QUORUM,
                STORE_TIMEOUT,
                RETRY_DELAY,
                PROLONG,
                RENEWAL_INTERVAL,
                DURABLE,
                DELAYED_RESTART,
                EXPIRY_CLOCK);
    }

    @Override
    public boolean grantsByMajority(Options options) {
        return options.get(QUORUM) == 0;
    }

    @Override
    protected boolean needsMajority(int servers, Options options) {
        return grantsByMajority(options) || options.get(QUORUM) == majority(servers);
    }

    /** Mutual exclusion depends on stores that keep each key for its whole ttl. */
    @Override
    public boolean tolerates(String fault, Options options) {
        if (WALL_CLOCK_FAULTS.contains(fault)) {
            return options.get(EXPIRY_CLOCK).equals(MONOTONIC);
        }
        boolean forgetsKeys = !options.get(DURABLE) && !options.get(DELAYED_RESTART);
        return super.tolerates(fault, options) && !(forgetsKeys && (fault.equals("kill") || fault.equals("stop")));
    }

    @Override
    protected List<EventType> ownEvents() {
        return List.of();
    }

    @Override
    protected List<String> ownRoles() {
        return List.of("recovering", "store");
    }

    private static int majority(int stores) {
        return stores / 2 + 1;
    }

    private static int quorum(int stores, Options options) {
        return options.get(QUORUM) == 0 ? majority(stores) : options.get(QUORUM).intValue();
    }

    @Override
    protected @Nullable String ownObjection(int stores, Options options) {
        int quorum = quorum(stores, options);
        return majority(stores) <= quorum && quorum <= stores
                ? null
                : "the quorum of " + stores + " stores must be from " + majority(stores) + " to " + stores + ", not "
                        + quorum;
    }

    @Override
    protected LockAlgorithm algorithm(List<NodeId> stores, Options options, long retryNanos, LockRules rules) {
        RedlockConfig config = new RedlockConfig(
                options.get(TTL),
                quorum(stores.size(), options),
                options.get(STORE_TIMEOUT),
                options.get(RETRY_DELAY),
                options.get(PROLONG),
                options.get(RENEWAL_INTERVAL));
        boolean durable = options.get(DURABLE);
        long restartDelay = options.get(DELAYED_RESTART) ? config.ttl() : 0;
        boolean monotonic = options.get(EXPIRY_CLOCK).equals(MONOTONIC);
        return new LockAlgorithm() {
            @Override
            public Process server(Host host) {
                return new Store(host, durable, restartDelay, monotonic, rules);
            }

            @Override
            public DistributedLock lock(Host host, Driver driver) {
                Stores models = new Stores() {
                    @Override
                    public int size() {
                        return stores.size();
                    }

                    @Override
                    public void request(int store, StoreMessage request, long timeoutNanos, Response response) {
                        host.request(stores.get(store), request, timeoutNanos, response);
                    }
                };
                return new RedlockClient(host, models, config, rules);
            }
        };
    }
}
