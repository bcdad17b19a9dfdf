package dev.orrery.algorithms.proxy;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The long-lived connections through one proxy. As with HTTP/2, a connection carries any number of concurrent requests to one server. */
final class ClientConnections {
    private final Host host;
    private final int count;
    private final long maxAgeNanos;
    private final Map<String, List<Connection>> byZone = new TreeMap<>();

    ClientConnections(Host host, Options options) {
        this.host = host;
        this.count = options.get(ProxyOptions.CONNECTIONS).intValue();
        this.maxAgeNanos = options.get(ProxyOptions.MAX_CONNECTION_AGE);
    }

    /** Chooses the connection for a request from a zone at random; null if the proxy balances each request. */
    @Nullable
    Connection pick(String zone) {
        if (count == 0) {
            return null;
        }
        List<Connection> connections = byZone.computeIfAbsent(zone, _ -> new ArrayList<>());
        while (connections.size() < count) {
            connections.add(new Connection());
        }
        return host.random().pick(connections);
    }

    void closeAllTo(NodeId server) {
        byZone.values().forEach(connections -> connections.forEach(connection -> connection.closeIfTo(server)));
    }

    /** Returns the nanoseconds for which a new connection stays open. Like gRPC, it varies the maximum age by 10% in both directions. */
    private long lifetime() {
        long tenth = maxAgeNanos / 10;
        return maxAgeNanos == 0
                ? Long.MAX_VALUE
                : Durations.plus(maxAgeNanos - tenth, host.random().below(2 * tenth + 1));
    }

    /** A connection, which its next request opens again after it was closed. Closing it does not affect the requests in flight. */
    final class Connection {
        private @Nullable Upstream server;
        private long openedAt;
        private long lifetimeNanos;

        /** Returns the server at the other end; null if the connection is closed or has reached its maximum age. */
        @Nullable
        Upstream server() {
            if (host.clock().monotonic() - openedAt >= lifetimeNanos) {
                close();
            }
            return server;
        }

        void open(Upstream chosen) {
            if (!chosen.equals(server())) {
                close();
                server = chosen;
                chosen.connections++;
                openedAt = host.clock().monotonic();
                lifetimeNanos = lifetime();
            }
        }

        void closeIfTo(NodeId node) {
            if (server != null && server.config.node().equals(node)) {
                close();
            }
        }

        private void close() {
            if (server != null) {
                server.connections--;
                server = null;
            }
        }
    }
}
