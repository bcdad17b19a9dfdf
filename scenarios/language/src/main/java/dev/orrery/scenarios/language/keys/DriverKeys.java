package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Choice;
import dev.orrery.scenarios.language.form.Definitions;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.driver.DriverConfig;
import dev.orrery.sim.driver.DriverConfig.CircuitBreaker;
import dev.orrery.sim.driver.DriverConfig.Hedging;
import dev.orrery.sim.driver.DriverConfig.Jitter;
import dev.orrery.sim.driver.DriverConfig.LoadBalancing;
import dev.orrery.sim.driver.DriverConfig.Retry;
import dev.orrery.sim.random.Probability;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemHooks.DriverFeature;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.shared.Requests;
import java.util.List;
import java.util.Set;

/** Keys of {@code workload.driver}: how clients choose servers, retry and stop. */
public final class DriverKeys {
    private static final int MAX_ATTEMPTS = 1_000;

    /** An outage that makes clients retry, for the examples. */
    private static final String OUTAGE = "\nfaults: [{pause: {target: {mode: all}}, at: 1s, for: 1s}]";

    private static final Choice<LoadBalancing> LOAD_BALANCINGS = new Choice<LoadBalancing>("load-balancing")
            .word(
                    "leader",
                    LoadBalancing.LEADER,
                    "The server that responded last, which is the leader if there is" + " one.")
            .word("sticky", LoadBalancing.STICKY, "The same server until it stops responding, like gRPC's pick_first.")
            .word("round-robin", LoadBalancing.ROUND_ROBIN, "Each server in turn.")
            .word("random", LoadBalancing.RANDOM, "A random server.")
            .word(
                    "nearest",
                    LoadBalancing.NEAREST,
                    "The server that responds fastest, measured at least every ten seconds.");

    private static final Choice<Jitter> JITTERS = new Choice<Jitter>("jitter")
            .word("none", Jitter.NONE, "No jitter, so clients that fail together retry together.")
            .word("equal", Jitter.EQUAL, "Half of the delay is random.")
            .word("full", Jitter.FULL, "The whole delay is random.");

    /** A ratio of retries to operations, more than 0% and at most 100%. */
    private static final Form<Probability> BUDGET_PERCENT = new TextForm<>(
            "a percentage greater than 0%, such as 20%",
            ProblemCode.NOT_A_PERCENTAGE,
            DriverKeys::budget,
            Probability::toString,
            Scalars.PERCENT.schema(new Definitions()));

    private static final Key<Retry, Integer> RETRY_ATTEMPTS = Key.<Retry, Integer>of(
                    "max-attempts",
                    Scalars.count(1, MAX_ATTEMPTS),
                    Retry::maxAttempts,
                    "The maximum number of attempts per operation, including the first. A redirect to the leader"
                            + " does not count as an attempt.")
            .whenOmitted(0, "unlimited, until the operation's timeout")
            .examples("1", "3");

    private static final Key<Retry, Long> INITIAL_BACKOFF = Key.<Retry, Long>of(
                    "initial-backoff",
                    Scalars.DURATION,
                    Retry::initialBackoffNanos,
                    "The delay before the first retry. It grows exponentially with each further retry.")
            .whenOmitted(0L, "no delay after a timeout, and a short delay after an error")
            .examples("10ms", "100ms");

    private static final Key<Retry, Long> MAX_BACKOFF = Key.<Retry, Long>of(
                    "max-backoff", Scalars.DURATION, Retry::maxBackoffNanos, "The maximum delay before a retry.")
            .defaultValue("20s")
            .examples("200ms", "1s")
            .exampleSiblings("initial-backoff: 100ms");

    private static final Key<Retry, Integer> MULTIPLIER = Key.<Retry, Integer>of(
                    "backoff-multiplier",
                    Scalars.count(1, 10),
                    Retry::backoffMultiplier,
                    "The factor by which the delay grows after each retry. Use 1 for a constant delay.")
            .defaultValue("2")
            .examples("1", "3")
            .exampleSiblings("initial-backoff: 100ms");

    private static final Key<Retry, Jitter> JITTER = Key.<Retry, Jitter>of(
                    "jitter", JITTERS, Retry::jitter, "The random part of the delay.")
            .defaultValue("full")
            .examples("none", "equal")
            .exampleSiblings("initial-backoff: 100ms");

    private static final Key<Retry, Probability> BUDGET = Key.<Retry, Probability>of(
                    "budget",
                    BUDGET_PERCENT,
                    Retry::budget,
                    "The maximum ratio of retries to operations, per client. A client can accumulate up to ten"
                            + " retries, and starts with ten. When the budget is exhausted, an operation fails at"
                            + " its first timeout or error.")
            .defaultDescription("unlimited")
            .examples("10%", "50%");

    private static final Shape<Retry> RETRY_SHAPE = Shape.<Retry>of(
                    "retry",
                    "Retry limits and backoff, as in gRPC's retryPolicy and Envoy's retry budget.",
                    "workload: {name: register, driver: {attempt-timeout: 50ms, retry: {…}}}" + OUTAGE)
            .key(RETRY_ATTEMPTS)
            .key(INITIAL_BACKOFF)
            .key(MAX_BACKOFF)
            .key(MULTIPLIER)
            .key(JITTER)
            .key(BUDGET)
            .rule(DriverKeys::checkBackoff)
            .make(values -> new Retry(
                    values.get(RETRY_ATTEMPTS),
                    values.get(INITIAL_BACKOFF),
                    values.get(MAX_BACKOFF),
                    values.get(MULTIPLIER),
                    values.get(JITTER),
                    values.find(BUDGET)));

    private static final Key<Hedging, Long> HEDGING_DELAY = Key.<Hedging, Long>of(
                    "delay",
                    Scalars.DURATION,
                    Hedging::delayNanos,
                    "The time to wait for a response before also sending the request to another server.")
            .required()
            .examples("2ms", "5ms");

    private static final Key<Hedging, Integer> HEDGING_ATTEMPTS = Key.<Hedging, Integer>of(
                    "max-attempts",
                    Scalars.count(2, MAX_ATTEMPTS),
                    Hedging::maxAttempts,
                    "The maximum number of servers that receive the request.")
            .defaultValue("2")
            .examples("2", "3")
            .exampleSiblings("delay: 2ms");

    private static final Shape<Hedging> HEDGING_SHAPE = Shape.<Hedging>of(
                    "hedging",
                    "Hedged reads, as in gRPC's hedgingPolicy. A slow read is also sent to other servers, and the"
                            + " first response is used. Hedged requests count as retries.",
                    "system: {name: dynamo-kv, nodes: 3}\nworkload: {name: mv-register, mix: {read: 1}, driver: {hedging: {…}}}")
            .key(HEDGING_DELAY)
            .key(HEDGING_ATTEMPTS)
            .make(values -> new Hedging(values.get(HEDGING_DELAY), values.get(HEDGING_ATTEMPTS)));

    private static final Key<CircuitBreaker, Integer> FAILURES = Key.<CircuitBreaker, Integer>of(
                    "consecutive-failures",
                    Scalars.count(1, 1_000_000),
                    CircuitBreaker::consecutiveFailures,
                    "The number of consecutive timeouts after which a client stops using a server.")
            .defaultValue("5")
            .examples("1", "3");

    private static final Key<CircuitBreaker, Long> OPEN_FOR = Key.<CircuitBreaker, Long>of(
                    "open-for",
                    Scalars.DURATION,
                    CircuitBreaker::openNanos,
                    "The time for which the client avoids the server. It then probes the server with a single"
                            + " request.")
            .defaultValue("5s")
            .examples("100ms", "1s");

    private static final Shape<CircuitBreaker> BREAKER_SHAPE = Shape.<CircuitBreaker>of(
                    "circuit-breaker",
                    "Stops sending requests to unresponsive servers. If no other server can handle an operation, the"
                            + " operation fails immediately.",
                    "workload: {name: register, driver: {attempt-timeout: 50ms, circuit-breaker: {…}}}" + OUTAGE)
            .key(FAILURES)
            .key(OPEN_FOR)
            .make(values -> new CircuitBreaker(values.get(FAILURES), values.get(OPEN_FOR)));

    private static final Key<DriverConfig, LoadBalancing> LOAD_BALANCING = Key.<DriverConfig, LoadBalancing>of(
                    "load-balancing",
                    LOAD_BALANCINGS,
                    DriverConfig::loadBalancing,
                    "The policy for choosing the first server for an operation. If that server is not the leader, it"
                            + " redirects the client to the leader.")
            .defaultDescription("leader if the system has one, otherwise random")
            .examples("round-robin", "nearest");

    private static final Key<DriverConfig, Long> ATTEMPT_TIMEOUT = Key.<DriverConfig, Long>of(
                    "attempt-timeout",
                    Scalars.DURATION,
                    DriverConfig::attemptTimeoutNanos,
                    "The time to wait for a response before retrying a request. `workload.timeout` limits the whole"
                            + " operation.")
            .whenOmitted(0L, "the system's client-retry option, or else the operation's timeout")
            .examples("5ms", "50ms");

    private static final Key<DriverConfig, Integer> MAX_POOL_SIZE = Key.<DriverConfig, Integer>of(
                    "max-pool-size",
                    Scalars.count(1, Load.MAX_CLIENTS),
                    DriverConfig::maxPoolSize,
                    "The size of the connection pool that the clients in a zone share, like the threads of a"
                            + " process. A client waits if no connection is free.")
            .whenOmitted(0, "one connection per client")
            .examples("1", "5");

    private static final Key<DriverConfig, Retry> RETRY = Key.<DriverConfig, Retry>of(
                    "retry", RETRY_SHAPE, DriverConfig::retry, "Retry limits and backoff.")
            .whenOmitted(
                    Retry.UNLIMITED,
                    "unlimited, until the operation's timeout; with load-balancer, only failover to another proxy")
            .examples("{max-attempts: 1}", "{initial-backoff: 50ms, max-backoff: 1s, budget: 20%}");

    private static final Key<DriverConfig, Hedging> HEDGING = Key.<DriverConfig, Hedging>of(
                    "hedging",
                    HEDGING_SHAPE,
                    DriverConfig::hedging,
                    "Hedged reads: a slow read is also sent to" + " other servers.")
            .defaultDescription("none")
            .examples("{delay: 2ms}", "{delay: 5ms, max-attempts: 3}")
            .exampleFrame(
                    "system: {name: dynamo-kv, nodes: 3}\nworkload: {name: mv-register, mix: {read: 1}, driver: {…}}");

    private static final Key<DriverConfig, CircuitBreaker> CIRCUIT_BREAKER = Key.<DriverConfig, CircuitBreaker>of(
                    "circuit-breaker",
                    BREAKER_SHAPE,
                    DriverConfig::circuitBreaker,
                    "Stops sending requests to unresponsive servers.")
            .defaultDescription("none")
            .examples("{consecutive-failures: 1}", "{consecutive-failures: 3, open-for: 1s}")
            .exampleFrame("workload: {name: register, driver: {attempt-timeout: 50ms, …}}" + OUTAGE);

    private static final Key<DriverConfig, Long> CACHE = Key.<DriverConfig, Long>of(
                    "cache",
                    Scalars.DURATION,
                    DriverConfig::cacheNanos,
                    "The time for which a client serves reads from its local cache instead of sending them to the"
                            + " servers. Restarting the client clears its cache. Cached reads can be stale, which"
                            + " the history checks detect.")
            .whenOmitted(0L, "no cache")
            .examples("100ms", "10s");

    private static final Key<DriverConfig, Long> KEEPALIVE_TIMEOUT = Key.<DriverConfig, Long>of(
                    "keepalive-timeout",
                    Scalars.DURATION,
                    DriverConfig::keepaliveNanos,
                    "The time for which a client keeps using an unresponsive server. The connection still looks"
                            + " alive, because a machine that loses power does not close its connections. Many"
                            + " libraries rely on the operating system, which gives up after about 15 minutes.")
            .whenOmitted(0L, "until one request has timed out")
            .examples("100ms", "15m")
            .exampleFrame(
                    "workload: {name: register, clients: 2, rate: 100/s, driver: {…}}\nfaults: [{kill: {target: {role: leader}}, at: 1s}]");

    private static final Shape<DriverConfig> SHAPE = Shape.<DriverConfig>of(
                    "driver",
                    "The behaviour of the client library: server selection, timeouts and retries.",
                    "workload: {name: register, driver: {…}}")
            .key(LOAD_BALANCING)
            .key(ATTEMPT_TIMEOUT)
            .key(MAX_POOL_SIZE)
            .key(RETRY)
            .key(HEDGING)
            .key(CIRCUIT_BREAKER)
            .key(CACHE)
            .key(KEEPALIVE_TIMEOUT)
            .rule(DriverKeys::checkSystem)
            .make(values -> new DriverConfig(
                    values.find(LOAD_BALANCING),
                    values.get(ATTEMPT_TIMEOUT),
                    values.get(MAX_POOL_SIZE),
                    values.get(RETRY),
                    values.find(HEDGING),
                    values.find(CIRCUIT_BREAKER),
                    values.get(CACHE),
                    values.get(KEEPALIVE_TIMEOUT)));

    /** The key of the whole section. */
    static final Key<WorkloadSpec, DriverConfig> DRIVER = Key.<WorkloadSpec, DriverConfig>of(
                    "driver",
                    SHAPE,
                    WorkloadSpec::driver,
                    "The behaviour of the client library: server selection, timeouts and retries.")
            .whenOmitted(DriverConfig.DEFAULT, "the system's own client, which retries until the operation's timeout")
            .examples("{attempt-timeout: 5ms}", "{load-balancing: round-robin, retry: {budget: 20%}}")
            .exampleSiblings("name: register");

    private DriverKeys() {}

    /** Returns the names of the keys that the clients of a system support; empty if they have no driver to configure. */
    public static List<String> supportedBy(SystemProvider system) {
        Set<DriverFeature> features = SystemHooks.of(system).driverFeatures();
        return features.isEmpty()
                ? List.of()
                : SHAPE.keys().stream()
                        .filter(key -> key != HEDGING || features.contains(DriverFeature.HEDGING))
                        .filter(key -> key != MAX_POOL_SIZE || features.contains(DriverFeature.POOL))
                        .filter(key -> key != CACHE || canCache(system))
                        .filter(key -> key != KEEPALIVE_TIMEOUT || features.contains(DriverFeature.LEADER))
                        .map(Key::name)
                        .toList();
    }

    private static boolean canCache(SystemProvider system) {
        return SystemHooks.of(system).driverFeatures().contains(DriverFeature.POOL)
                && !system.operations().equals(List.of(Requests.OPERATION));
    }

    private static Probability budget(String text) {
        Probability budget = Probability.percent(Scalars.percent(text).inPercent());
        if (budget.isNever()) {
            throw new IllegalArgumentException(
                    "'" + text + "' must be greater than 0%: write max-attempts: 1 for no retries");
        }
        return budget;
    }

    private static void checkBackoff(Values values, Scope scope) {
        Long initial = values.find(INITIAL_BACKOFF);
        Long max = values.find(MAX_BACKOFF);
        for (Key<Retry, ?> key : List.of(MAX_BACKOFF, MULTIPLIER, JITTER)) {
            if (values.has(key) && !values.has(INITIAL_BACKOFF)) {
                scope.problem(
                        ProblemCode.NEEDS_ANOTHER_KEY,
                        values.keyAt(key),
                        "'" + key + "' has an effect only with 'initial-backoff'");
            }
        }
        if (initial != null && max != null && max < initial) {
            scope.problem(
                    ProblemCode.NOT_A_DURATION,
                    values.at(values.has(MAX_BACKOFF) ? MAX_BACKOFF : INITIAL_BACKOFF),
                    "'max-backoff' must be at least 'initial-backoff', " + Durations.format(initial) + ", not "
                            + Durations.format(max));
        }
    }

    /** Reports keys that the system's clients do not support. */
    private static void checkSystem(Values values, Scope scope) {
        SystemProvider system = scope.known(Facts.SYSTEM).orElse(null);
        if (system == null) {
            return;
        }
        Set<DriverFeature> features = SystemHooks.of(system).driverFeatures();
        if (features.isEmpty()) {
            scope.problem(
                    ProblemCode.WRONG_OPTION,
                    values.mapping(),
                    "the clients of " + system.name() + " have no driver to configure: remove 'driver'");
            return;
        }
        if (values.has(HEDGING) && !features.contains(DriverFeature.HEDGING)) {
            scope.problem(
                    ProblemCode.WRONG_OPTION,
                    values.keyAt(HEDGING),
                    "'hedging' has no effect with " + system.name() + ", where only the leader responds: remove it");
        }
        if (values.has(MAX_POOL_SIZE) && !features.contains(DriverFeature.POOL)) {
            scope.problem(
                    ProblemCode.WRONG_OPTION,
                    values.keyAt(MAX_POOL_SIZE),
                    "the clients of " + system.name()
                            + " cannot share connections, because a waiting client could block the lock holder's"
                            + " release: remove 'max-pool-size'");
        }
        if (values.has(CACHE) && !canCache(system)) {
            scope.problem(
                    ProblemCode.WRONG_OPTION,
                    values.keyAt(CACHE),
                    "the clients of " + system.name() + " have no reads to cache: remove 'cache'");
        }
        if (values.find(LOAD_BALANCING) == LoadBalancing.LEADER && !features.contains(DriverFeature.LEADER)) {
            scope.problem(
                    ProblemCode.WRONG_OPTION,
                    values.at(LOAD_BALANCING),
                    system.name() + " has no leader: write random, round-robin, sticky or nearest");
        }
        if (values.has(KEEPALIVE_TIMEOUT) && !features.contains(DriverFeature.LEADER)) {
            scope.problem(
                    ProblemCode.WRONG_OPTION,
                    values.keyAt(KEEPALIVE_TIMEOUT),
                    "the clients of " + system.name() + " are connected to all servers: remove 'keepalive-timeout'");
        }
    }

    /** Reports timeouts that are never reached, because a shorter one ends the operation or the attempt. */
    static void checkTimes(Values values, Scope scope) {
        DriverConfig driver = values.find(DRIVER);
        // The default timeout outlasts the attempts.
        Long timeout = values.has(WorkloadKeys.TIMEOUT) ? values.find(WorkloadKeys.TIMEOUT) : (Long) Long.MAX_VALUE;
        if (driver == null || timeout == null) {
            return;
        }
        long attempt = driver.attemptTimeoutNanos() == 0 ? timeout : driver.attemptTimeoutNanos();
        if (attempt > timeout) {
            scope.problem(
                    ProblemCode.NOT_A_DURATION,
                    values.at(DRIVER),
                    "'attempt-timeout' must be at most the operation timeout, " + Durations.format(timeout) + ", not "
                            + Durations.format(attempt));
        }
        Hedging hedging = driver.hedging();
        long request = Math.min(timeout, driver.attemptTimeoutNanos() == 0 ? usualAttempt(scope) : attempt);
        if (hedging != null && hedging.delayNanos() >= request) {
            scope.problem(
                    ProblemCode.NOT_A_DURATION,
                    values.at(DRIVER),
                    "the 'hedging' delay must be less than the request timeout, " + Durations.format(request) + ", not "
                            + Durations.format(hedging.delayNanos()));
        }
    }

    /** Returns the time after which the system's clients repeat a request if the scenario does not say. */
    private static long usualAttempt(Scope scope) {
        SystemProvider system = scope.known(Facts.SYSTEM).orElse(null);
        if (system == null) {
            return Long.MAX_VALUE;
        }
        Options options = scope.known(Facts.SYSTEM_OPTIONS).orElseGet(() -> Options.initial(system.options()));
        return system.options().stream()
                .filter(option -> option.name().equals("client-retry"))
                .map(options::get)
                .filter(Long.class::isInstance)
                .mapToLong(Long.class::cast)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }
}
