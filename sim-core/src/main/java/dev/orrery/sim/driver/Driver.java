package dev.orrery.sim.driver;

import dev.orrery.sim.driver.DriverConfig.CircuitBreaker;
import dev.orrery.sim.driver.DriverConfig.Hedging;
import dev.orrery.sim.driver.DriverConfig.LoadBalancing;
import dev.orrery.sim.driver.DriverConfig.Retry;
import dev.orrery.sim.node.Clock;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's driver, which makes the system-independent decisions about load balancing, retries and delays. The client reports to the
 * driver what it sends and receives. With {@link DriverConfig#DEFAULT}, the system's own client makes all decisions and the driver consumes
 * no random numbers.
 */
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
    private final Map<NodeId, Long> sentAt = new TreeMap<>();
    private int attempts;
    private View view;

    /** The source of the view that another driver shares with this one; null if it has its own. */
    private @Nullable Supplier<Driver> owner;

    private List<Connection> connections = new ArrayList<>();

    /** A part of a client that waits for responses. */
    public interface Connection {
        /** Returns whether a server has not responded to a request yet. */
        boolean isWaitingFor(NodeId server);

        /** Called when no response will come from a server. It may have handled the request. */
        void closed(NodeId server);
    }

    /** The state of the servers and the retry budget, which the concurrent requests of a client share. */
    private static final class View {
        final Clock clock;
        final Map<NodeId, Server> servers = new TreeMap<>();
        long saved = MAX_SAVED_RETRIES * RETRY_COST;
        int turn = -1;

        @Nullable
        NodeId chosen;

        /** The server that has not answered since {@link #silentFrom}; null if the latest one did. */
        @Nullable
        NodeId silent;

        long silentFrom;

        /** The state that the system's own client shares. */
        @Nullable
        Object shared;

        View(Clock clock) {
            this.clock = clock;
        }
    }

    /** The state of a server, as its client sees it. Times are by its own monotonic clock, in nanoseconds. */
    private static final class Server {
        int failures;
        long closedFrom = Long.MIN_VALUE;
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
        this.view = new View(host.clock());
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
        Driver other = new Driver(config, host, retryListener);
        other.connections = connections;

        return other;
    }

    /** Shares the view of the servers and the retry budget with the current driver of another client, as threads of one process do. */
    public void join(Supplier<Driver> other) {
        owner = other;
        view = other.get().view;
    }

    /** Returns the state that the system's client shares among concurrent requests. Call this for each operation, because a restart clears it. */
    public <T> T shared(Class<T> type, Supplier<T> initial) {
        if (view.shared == null) {
            view.shared = initial.get();
        }
        return type.cast(view.shared);
    }

    /** Returns the modifiable list of the client's connections. */
    public List<Connection> connections() {
        return connections;
    }

    /** Returns whether the scenario sets an attempt timeout, or any limit or delay of retries. */
    public boolean hasRetryPolicy() {
        return config.attemptTimeoutNanos() > 0 || !config.retry().equals(Retry.UNLIMITED);
    }

    /** Starts an operation. Call this before the first attempt. */
    public void begin() {
        view = owner == null ? view : owner.get().view;
        attempts = 1;
        view.saved = Math.min(MAX_SAVED_RETRIES * RETRY_COST, view.saved + earnedPerOperation);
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
            if (view.saved < RETRY_COST) {
                return "the retry budget is spent";
            }
            view.saved -= RETRY_COST;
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
        view.chosen = switch (balancing) {
            case LEADER -> null;
            case ROUND_ROBIN -> available.get(nextTurn(available.size()));
            case RANDOM -> host.random().pick(available);
            case STICKY ->
                view.chosen != null && available.contains(view.chosen) && server(view.chosen).failures == 0
                        ? view.chosen
                        : another(available);
            case NEAREST -> nearest(available);
        };
        return view.chosen;
    }

    /**
     * Returns the unresponsive server to which the client still sends all requests because it has not detected the dead connection, or null
     * if there is none.
     */
    public @Nullable NodeId keptTo() {
        return view.silent != null && now() - view.silentFrom < config.keepaliveNanos() ? view.silent : null;
    }

    /** Begins at a random server, so that the clients do not all use the same one. */
    private int nextTurn(int count) {
        view.turn = view.turn < 0 ? host.random().below(count) : view.turn + 1;
        return view.turn % count;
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
                available.stream().filter(server -> !server.equals(view.chosen)).toList();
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

        if (config.keepaliveNanos() > 0 && !server.equals(view.silent)) {
            view.silent = server;
            view.silentFrom = now();
        }
        if (isIdle()) {
            return;
        }
        sentAt.put(server, now());
        // A probe keeps the breaker open for all other requests.
        openIfFailing(server(server));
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
        measured(id);
    }

    /** Records that a server has rejected a request, so the client knows that its connection is gone. */
    public void disconnected(NodeId server) {
        if (server.equals(view.silent)) {
            view.silent = null;
        }
    }

    /** Records that a server did not respond in time. */
    public void timedOut(NodeId id) {
        if (isIdle()) {
            return;
        }
        Server server = server(id);
        server.failures++;
        measured(id);
        openIfFailing(server);
    }

    private void openIfFailing(Server server) {
        CircuitBreaker breaker = config.circuitBreaker();
        if (breaker != null && server.failures >= breaker.consecutiveFailures()) {
            server.closedFrom = now() + breaker.openNanos();
        }
    }

    private void measured(NodeId id) {
        Server server = server(id);
        server.measuredAt = now();
        server.responseNanos = now() - sentAt.getOrDefault(id, 0L);
    }

    /** Returns whether no decision depends on the servers' answers. */
    private boolean isIdle() {
        return config.loadBalancing() == null && config.circuitBreaker() == null;
    }

    private Server server(NodeId id) {
        return view.servers.computeIfAbsent(id, unknown -> new Server());
    }

    /** Returns the time of the client's process in nanoseconds. */
    long now() {
        return view.clock.monotonic();
    }
}
