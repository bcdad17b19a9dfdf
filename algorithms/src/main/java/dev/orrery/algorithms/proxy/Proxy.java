package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ClientConnections.Connection;
import dev.orrery.algorithms.proxy.ProxyMessage.Connect;
import dev.orrery.algorithms.proxy.ProxyMessage.Forward;
import dev.orrery.algorithms.proxy.ProxyMessage.Get;
import dev.orrery.algorithms.proxy.ProxyMessage.Reset;
import dev.orrery.algorithms.proxy.ProxyMessage.Served;
import dev.orrery.algorithms.proxy.ProxyMessage.Unavailable;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A proxy, which forwards each request to a backend and retries it after a failure. It uses no CPU time. */
final class Proxy implements Server {
    /** The maximum time in nanoseconds for which HAProxy waits before it reconnects to a server that refused a connection. */
    private static final long TURNAROUND_NANOS = 1_000_000_000;

    private static final String ANY_SERVER = "";

    private final Host host;
    private final Options options;
    private final Traffic traffic;
    private final boolean isHaproxy;
    private final long connectTimeout;
    private final Set<AttemptFailure> retried;
    private final Pool pool;
    private final List<Upstream> servers = new ArrayList<>();
    private final Policy policy;
    private final ClientConnections connections;
    private int loadedVersion = -1;
    private final Set<Attempt> open = new LinkedHashSet<>();
    private long loadChanges;

    /** The requests that wait for a connection, by ticket. A hashed request waits in its own server's queue. */
    private final Map<String, NavigableMap<Long, Exchange>> queues = new TreeMap<>();

    private long tickets;

    /**
     * A client's request.
     *
     * @param zone the client's zone; empty if it has none
     * @param connection the long-lived connection that carries it; null if the proxy balances each request
     * @param isSentOnce whether only a failure to connect is retried
     * @param tried the servers of its attempts so far
     */
    private record Exchange(
            Get request,
            @Nullable Long hash,
            String zone,
            @Nullable Connection connection,
            boolean isSentOnce,
            Reply reply,
            List<Upstream> tried) {
        /** Returns the server to which its connection is open; null if there is none. */
        @Nullable
        Upstream connectedServer() {
            return connection == null ? null : connection.server();
        }
    }

    Proxy(Host host, Pool pool, Options options, Traffic traffic) {
        this.host = host;
        this.options = options;
        this.traffic = traffic;
        isHaproxy = ProxyOptions.isHaproxy(options);
        connectTimeout = ProxyOptions.connectTimeout(options);
        retried = AttemptFailure.named(options.get(ProxyOptions.RETRY_ON));
        this.pool = pool;
        policy = new Policy(options, host);
        connections = new ClientConnections(host, options);
    }

    @Override
    public void start() {
        reload();
    }

    /** Applies changes of the pool. The remaining servers keep their state, and a removed server completes its requests in flight. */
    private void reload() {
        if (loadedVersion == pool.version) {
            return;
        }
        boolean isRunning = loadedVersion >= 0;
        loadedVersion = pool.version;
        servers.stream()
                .filter(server -> !isInPool(server))
                .forEach(server -> connections.closeAllTo(server.config.node()));
        servers.removeIf(server -> !isInPool(server));
        long interval = options.get(ProxyOptions.CHECK_INTERVAL);
        // New servers are at the end of the pool.
        for (ServerConfig config :
                pool.servers.values().stream().skip(servers.size()).toList()) {
            Upstream server = new Upstream(config, traffic.zone(config.node()), host, this::healthChanged);
            if (interval > 0 && config.isChecked() && config.server().up()) {
                new HealthCheck(host, server, pool, options, traffic)
                        .schedule(interval / pool.servers.size() * servers.size());
            }
            if (isRunning) {
                server.startSlowly();
            }
            servers.add(server);
        }
        // nginx never skips the only server.
        servers.forEach(server -> server.setPassiveCheck(!isHaproxy && servers.size() > 1));
        policy.reload(servers, pool.placement);
        recordExclusions();
    }

    private boolean isInPool(Upstream server) {
        return pool.servers.containsKey(server.config.node());
    }

    private void healthChanged(Upstream server) {
        host.note(
                server.isHealthy() ? "server-up" : "server-down",
                "server",
                pool.all.indexOf(server.config.node()) + 1L);
        reload();
        recordExclusions();
        dequeue(server);
    }

    private void recordExclusions() {
        Set<NodeId> excluded = new TreeSet<>(pool.all);
        Predicate<Upstream> isIncluded = policy.isPanicking() ? _ -> true : Upstream::isHealthy;
        servers.stream().filter(isIncluded).forEach(server -> excluded.remove(server.config.node()));
        List<String> clauses = servers.stream()
                .filter(isIncluded.negate())
                .map(server ->
                        host.self() + " excluded " + server.config.node() + " because of " + server.excludingOptions())
                .toList();
        pool.exclusions.record(host.self(), excluded, clauses, traffic.now());
    }

    @Override
    public void receive(NodeId from, Message message, Reply reply) {
        Get request = (Get) message;
        Long hash;
        try {
            hash = policy.hash(request.key());
        } catch (IllegalArgumentException notAnAddress) {
            reply.with(new Unavailable("the placement hashes IP addresses, but the key is not an address"));
            return;
        }
        long percent = options.get(ProxyOptions.NON_IDEMPOTENT);
        boolean isSentOnce = percent > 0
                && retried.stream().anyMatch(AttemptFailure::wasSent)
                && host.random().below(100) < percent;
        String zone = traffic.zone(from);
        Exchange exchange =
                new Exchange(request, hash, zone, connections.pick(zone), isSentOnce, reply, new ArrayList<>());
        dispatch(exchange, choose(exchange));
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (message instanceof Reset reset) {
            connections.closeAllTo(from);
            for (Attempt attempt : List.copyOf(open)) {
                if (attempt.server.config.node().equals(from) && attempt.entry.index < reset.before()) {
                    attempt.broke();
                }
            }
        }
    }

    private @Nullable Upstream choose(Exchange exchange) {
        reload();
        Upstream connected = exchange.connectedServer();
        return connected != null && !exchange.tried().contains(connected)
                ? connected
                : policy.choose(exchange.request().key(), exchange.hash(), exchange.zone(), exchange.tried());
    }

    private void dispatch(Exchange exchange, @Nullable Upstream server) {
        if (server == null) {
            exchange.reply().with(new Unavailable("no server is available"));
        } else if (server.isFull()) {
            enqueue(exchange, queue(exchange.hash() == null ? ANY_SERVER : server.config.name()));
        } else {
            connect(exchange, server);
        }
    }

    private NavigableMap<Long, Exchange> queue(String server) {
        return queues.computeIfAbsent(server, first -> new TreeMap<>());
    }

    private void enqueue(Exchange exchange, Map<Long, Exchange> queue) {
        long ticket = tickets++;
        long timeout = options.get(ProxyOptions.QUEUE_TIMEOUT);
        queue.put(ticket, exchange);
        host.after("queue", timeout == 0 ? connectTimeout : timeout, () -> {
            if (queue.remove(ticket) != null) {
                exchange.reply().with(new Unavailable("the request timed out in the queue"));
            }
        });
    }

    /** Gives a server's free connections to waiting requests. If it is down, its own queue moves to other servers. */
    private void dequeue(Upstream server) {
        NavigableMap<Long, Exchange> own = queue(server.config.name());
        if (!own.isEmpty()) {
            // A reload can call this method again, so it must not happen between choosing and removing a request.
            reload();
        }
        boolean isUp = policy.usable().test(server) && isInPool(server);
        while (!own.isEmpty() && !(isUp && server.isFull())) {
            Upstream next = choose(own.firstEntry().getValue());
            if (next != null && next.isFull() && next.config.name().equals(server.config.name())) {
                // The placement has no failover, so the requests keep their order and their timeouts.
                break;
            }
            dispatch(own.pollFirstEntry().getValue(), next);
        }
        while (isUp && !server.isFull() && !queue(ANY_SERVER).isEmpty()) {
            connect(queue(ANY_SERVER).pollFirstEntry().getValue(), server);
        }
    }

    private void connect(Exchange exchange, Upstream server) {
        server.chosen();
        addLoad(server, 1);
        new Attempt(exchange, server).send();
    }

    private void addLoad(Upstream server, int requests) {
        server.inFlight += requests;
        server.changed = ++loadChanges;
        if (requests < 0) {
            dequeue(server);
        }
    }

    @Override
    public void describe(StatePanel panel) {
        for (Upstream server : servers) {
            panel.show(
                    server.config.node().name(), server.inFlight + " in flight" + (server.isHealthy() ? "" : ", down"));
        }
    }

    @Override
    public void dispose() {
        open.forEach(attempt -> attempt.entry.abandon());
    }

    /** One attempt to get a response from a server. */
    private final class Attempt implements Response {
        private final Exchange exchange;
        private final Upstream server;
        private final Traffic.Entry entry;
        private final long sentAt = host.clock().monotonic();

        Attempt(Exchange exchange, Upstream server) {
            this.exchange = exchange;
            this.server = server;
            this.entry = traffic.begin(server.config.node());
        }

        void send() {
            NodeId node = server.config.node();
            if (!exchange.tried().isEmpty()) {
                host.note("retry");
            }
            exchange.tried().add(server);
            open.add(this);
            if (server.equals(exchange.connectedServer()) || traffic.canConnect(host.self(), node)) {
                connected();
            } else if (traffic.isPartitioned(host.self(), node)) {
                host.request(node, new Connect(), connectTimeout, this);
            } else {
                forward(connectTimeout);
            }
        }

        private void connected() {
            entry.connect(server.config.node());
            Connection connection = exchange.connection();
            if (connection != null && isInPool(server)) {
                connection.open(server);
            }
            forward(options.get(ProxyOptions.TIMEOUT));
        }

        private void forward(long timeoutNanos) {
            host.request(server.config.node(), new Forward(entry.index, exchange.request()), timeoutNanos, this);
        }

        @Override
        public void answered(Message answer) {
            switch (answer) {
                case Connect _ -> {
                    if (open.contains(this)) {
                        connected();
                    }
                }
                case Unavailable _ -> fail(AttemptFailure.ERROR_RESPONSE);
                case Served served -> {
                    if (open.remove(this)) {
                        entry.end(served.lookup());
                        policy.completed(server, host.clock().monotonic() - sentAt, /* succeeded= */ true);
                        addLoad(server, -1);
                        server.succeeded();
                        exchange.reply().with(served);
                    }
                }
                default -> broke();
            }
        }

        @Override
        public void failed(Response.Failure failure) {
            if (failure == Response.Failure.TIMED_OUT) {
                fail(entry.isConnected() ? AttemptFailure.RESPONSE_TIMEOUT : AttemptFailure.CONNECT_TIMEOUT);
            } else {
                broke();
            }
        }

        void broke() {
            fail(entry.isConnected() ? AttemptFailure.RESET : AttemptFailure.REFUSAL);
        }

        private void fail(AttemptFailure failure) {
            if (!open.remove(this)) {
                return;
            }
            entry.fail();
            Connection connection = exchange.connection();
            if (connection != null && failure != AttemptFailure.ERROR_RESPONSE) {
                connection.closeIfTo(server.config.node());
            }
            policy.completed(server, host.clock().monotonic() - sentAt, /* succeeded= */ false);
            long retriesLeft =
                    options.get(ProxyOptions.RETRIES) + 1 - exchange.tried().size();
            boolean isFinal =
                    retriesLeft == 0 || !retried.contains(failure) || (exchange.isSentOnce() && failure.wasSent());
            // For nginx, an error that it passes on is an ordinary response.
            if (failure == AttemptFailure.ERROR_RESPONSE && (isFinal || hasTriedAll())) {
                server.succeeded();
            } else {
                server.failed();
            }
            if (isFinal) {
                addLoad(server, -1);
                exchange.reply().with(new Unavailable(failure.reason));
                return;
            }
            if (choosesAgain(retriesLeft)) {
                retry(/* onSameServer= */ false);
            } else {
                host.after(
                        "retry",
                        failure == AttemptFailure.REFUSAL ? Math.min(TURNAROUND_NANOS, connectTimeout) : 0,
                        () -> retry(isInPool(server)));
            }
        }

        private boolean hasTriedAll() {
            return exchange.tried().containsAll(servers);
        }

        private void retry(boolean onSameServer) {
            if (onSameServer) {
                new Attempt(exchange, server).send();
            } else {
                addLoad(server, -1);
                dispatch(exchange, choose(exchange));
            }
        }

        /** Returns whether the policy chooses the server of the next retry. HAProxy keeps a hashed request on its server as long as it can. */
        private boolean choosesAgain(long retriesLeft) {
            if (!isHaproxy) {
                return true;
            }
            Predicate<Upstream> isUsable = policy.usable();
            boolean hasAlternative = !ProxyOptions.hashes(options)
                    && servers.stream()
                                    .filter(each -> each.config.isPrimary() && isUsable.test(each))
                                    .count()
                            > 1;
            long interval = options.get(ProxyOptions.REDISPATCH_INTERVAL);
            boolean isDue = interval == 0 ? retriesLeft == 1 : exchange.tried().size() % interval == 0;
            return options.get(ProxyOptions.REDISPATCH) && (isDue || !isUsable.test(server) || hasAlternative);
        }
    }
}
