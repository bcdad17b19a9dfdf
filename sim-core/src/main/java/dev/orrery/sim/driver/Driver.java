package dev.orrery.sim.driver;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.driver.DriverConfig.CircuitBreaker;
import dev.orrery.sim.driver.DriverConfig.Hedging;
import dev.orrery.sim.driver.DriverConfig.LoadBalancing;
import dev.orrery.sim.driver.DriverConfig.Retry;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A client's driver, which makes the system-independent decisions about load balancing, retries and delays. The client reports to the
 * driver what it sends and receives. With {@link DriverConfig#DEFAULT}, the system's own client makes all decisions and the driver consumes
 * no random numbers.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class Driver {
    /** The cost of a retry; the budget earns a share of it with each operation. */
    private static final long RETRY_COST = 100_000_000;

    /** The maximum number of retries that a client can save up. */
    private static final long MAX_SAVED_RETRIES = 10;

    /** The time for which a measured response time is valid, in nanoseconds. */
    private static final long MEASUREMENT_NANOS = 10_000_000_000L;

    private final DriverConfig config;
    private final Host host;
    private final Runnable retryListener;
    private final long earnedPerOperation;
    private final Map<NodeId, Server> servers = new TreeMap<>();
    private long saved = MAX_SAVED_RETRIES * RETRY_COST;
    private int attempts;
    private int turn = -1;
    private @Nullable NodeId chosen;
    /** The server that has not answered since {@link #silentFrom}; null if the latest one did. */
    private @Nullable NodeId silent;

    private long silentFrom;

    /** The state of a server, as its client sees it. Times are by its own monotonic clock, in nanoseconds. */
    private static final class Server {
        int failures;
        long closedFrom = Long.MIN_VALUE;
        long sentAt;
        long responseNanos;
        long measuredAt = Long.MIN_VALUE;
    }

    /**
     * Creates the driver of one incarnation of a client.
     *
     * @param retryListener called at each retry
     */
    public Driver(DriverConfig config, Host host, Runnable retryListener) {
        this.config = config;
        this.host = host;
        this.retryListener = retryListener;
        this.earnedPerOperation = config.retry().budget() == null
                ? 0
                : config.retry()
                        .budget()
                        .inPercent()
                        .multiply(BigDecimal.valueOf(RETRY_COST / 100))
                        .longValue();
    }

    /** Returns a driver that leaves all decisions to the system's own client. */
    public static Driver none(Host host) {
        return new Driver(DriverConfig.DEFAULT, host, () -> {});
    }

    /** Returns a driver with the same configuration for another connection of the same client. */
    public Driver another() {
        return new Driver(config, host, retryListener);
    }

    /** Starts an operation. Call this before the first attempt. */
    public void begin() {
        attempts = 1;
        saved = Math.min(MAX_SAVED_RETRIES * RETRY_COST, saved + earnedPerOperation);
    }

    /**
     * Returns the timeout of one request in nanoseconds.
     *
     * @param own the timeout that the system's own client would use, in nanoseconds
     */
    public long attemptTimeout(long own) {
        return config.attemptTimeoutNanos() == 0 ? own : config.attemptTimeoutNanos();
    }

    /** Returns the reason why the current operation must not be retried. If a retry is allowed, counts it and returns null. */
    public @Nullable String refuseRetry() {
        Retry retry = config.retry();
        if (retry.maxAttempts() > 0 && attempts >= retry.maxAttempts()) {
            return "no answer after " + attempts + (attempts == 1 ? " attempt" : " attempts");
        }
        if (retry.budget() != null) {
            if (saved < RETRY_COST) {
                return "the retry budget is spent";
            }
            saved -= RETRY_COST;
        }
        attempts++;
        retryListener.run();
        return null;
    }

    /**
     * Returns the delay before the retry that was just allowed, in nanoseconds.
     *
     * @param own the delay that the system's own client would use, in nanoseconds
     */
    public long backoff(long own) {
        Retry retry = config.retry();
        if (retry.initialBackoffNanos() == 0) {
            return own;
        }
        long delay = retry.initialBackoffNanos();
        for (int i = 2; i < attempts && delay < retry.maxBackoffNanos(); i++) {
            delay *= retry.backoffMultiplier();
        }
        delay = Math.min(delay, retry.maxBackoffNanos());
        return switch (retry.jitter()) {
            case NONE -> delay;
            case EQUAL -> delay - delay / 2 + host.random().below(delay / 2 + 1);
            case FULL -> host.random().below(delay + 1);
        };
    }

    /** Returns the hedging settings, or null if slow requests are not hedged. */
    public @Nullable Hedging hedging() {
        return config.hedging();
    }

    /**
     * Returns the server for the first attempt of an operation, or null if the system's own client chooses it.
     *
     * @param candidates servers to choose from, in an order that does not change between operations
     */
    public @Nullable NodeId choose(Supplier<List<NodeId>> candidates) {
        NodeId kept = keptTo();
        if (kept != null) {
            return kept;
        }
        LoadBalancing balancing = config.loadBalancing();
        if (balancing == null || balancing == LoadBalancing.LEADER) {
            return null;
        }
        List<NodeId> available =
                candidates.get().stream().filter(this::isAvailable).toList();
        if (available.isEmpty()) {
            return null;
        }
        chosen = switch (balancing) {
            case LEADER -> null;
            case ROUND_ROBIN -> available.get(nextTurn(available.size()));
            case RANDOM -> host.random().pick(available);
            case STICKY ->
                chosen != null && available.contains(chosen) && server(chosen).failures == 0
                        ? chosen
                        : another(available);
            case NEAREST -> nearest(available);
        };
        return chosen;
    }

    /**
     * Returns the unresponsive server to which the client still sends all requests because it has not detected the dead connection, or null
     * if there is none.
     */
    public @Nullable NodeId keptTo() {
        return silent != null && now() - silentFrom < config.keepaliveNanos() ? silent : null;
    }

    /** Begins at a random server, so that the clients do not all use the same one. */
    private int nextTurn(int count) {
        turn = turn < 0 ? host.random().below(count) : turn + 1;
        return turn % count;
    }

    /** Breaks ties at random, so that the clients do not all measure the same server first. */
    private NodeId nearest(List<NodeId> available) {
        long shortest = available.stream().mapToLong(this::responseNanos).min().orElse(0);
        return host.random()
                .pick(available.stream()
                        .filter(server -> responseNanos(server) == shortest)
                        .toList());
    }

    private NodeId another(List<NodeId> available) {
        List<NodeId> others =
                available.stream().filter(server -> !server.equals(chosen)).toList();
        RandomStream random = host.random();
        return random.pick(others.isEmpty() ? available : others);
    }

    /** Returns the last response time; 0 for a server that has to be measured. */
    private long responseNanos(NodeId id) {
        Server server = server(id);
        boolean isKnown = server.measuredAt != Long.MIN_VALUE && now() - server.measuredAt < MEASUREMENT_NANOS;
        return isKnown ? server.responseNanos : 0;
    }

    /** Returns whether a request may be sent to a server: its circuit breaker is not open. */
    public boolean isAvailable(NodeId server) {
        return config.circuitBreaker() == null || server(server).closedFrom <= now();
    }

    /** Records a request to a server. */
    public void sent(NodeId server) {
        if (config.keepaliveNanos() > 0 && !server.equals(silent)) {
            silent = server;
            silentFrom = now();
        }
        if (isIdle()) {
            return;
        }
        server(server).sentAt = now();
    }

    /** Records a response from a server, regardless of its content. */
    public void answered(NodeId id) {
        disconnected(id);
        if (isIdle()) {
            return;
        }
        Server server = server(id);
        server.failures = 0;
        server.closedFrom = Long.MIN_VALUE;
        measured(server);
    }

    /** Records that a server has rejected a request, so the client knows that its connection is gone. */
    public void disconnected(NodeId server) {
        if (server.equals(silent)) {
            silent = null;
        }
    }

    /** Records that a server did not respond in time. */
    public void timedOut(NodeId id) {
        if (isIdle()) {
            return;
        }
        Server server = server(id);
        server.failures++;
        measured(server);
        CircuitBreaker breaker = config.circuitBreaker();
        if (breaker != null && server.failures >= breaker.consecutiveFailures()) {
            server.closedFrom = now() + breaker.openNanos();
        }
    }

    private void measured(Server server) {
        server.measuredAt = now();
        server.responseNanos = now() - server.sentAt;
    }

    /** Returns whether no decision depends on the servers' answers. */
    private boolean isIdle() {
        return config.loadBalancing() == null && config.circuitBreaker() == null;
    }

    private Server server(NodeId id) {
        return servers.computeIfAbsent(id, unknown -> new Server());
    }

    private long now() {
        return host.clock().monotonic();
    }
}
