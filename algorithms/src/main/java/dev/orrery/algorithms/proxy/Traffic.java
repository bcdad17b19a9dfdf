package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ProxyMessage.Lookup;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The connections from all proxies to the backends during a run. Times are true virtual nanoseconds. */
final class Traffic implements Observer {
    private static final int WINDOWS = 40;

    private final Map<NodeId, List<Entry>> entries = new TreeMap<>();

    /** By backend, the number of times that its process has started. */
    private final Map<NodeId, Integer> starts = new TreeMap<>();

    private @Nullable Simulation simulation;

    /** The record of one attempt. */
    final class Entry {
        /** The number of earlier attempts on the same backend. */
        final int index;

        /** The process of the backend that accepted the connection, counted from 1; 0 until the handshake succeeds. */
        private int peer;

        private final long sentAt = now();
        private long nanos;
        private boolean hasFailed;
        private boolean isUnfinished;
        private Lookup lookup = Lookup.NONE;

        private Entry(int index) {
            this.index = index;
        }

        void connect(NodeId backend) {
            peer = starts.getOrDefault(backend, 0);
        }

        /** Returns whether the handshake succeeded. Otherwise, the backend never sees the request. */
        boolean isConnected() {
            return peer > 0;
        }

        void end(Lookup result) {
            nanos = now() - sentAt;
            lookup = result;
        }

        void abandon() {
            end(Lookup.NONE);
            isUnfinished = true;
        }

        void fail() {
            end(Lookup.NONE);
            hasFailed = true;
        }
    }

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    long now() {
        return simulation == null ? 0 : simulation.now();
    }

    /** Returns whether a TCP handshake succeeds now. It is not a message, because the kernel completes it even for a hung process. */
    boolean canConnect(NodeId proxy, NodeId backend) {
        return simulation == null || (simulation.process(backend) != null && !isPartitioned(proxy, backend));
    }

    boolean isPartitioned(NodeId proxy, NodeId backend) {
        return simulation != null && !(simulation.canReach(proxy, backend) && simulation.canReach(backend, proxy));
    }

    /** Returns a node's zone; empty if it has none. */
    String zone(NodeId node) {
        return simulation == null ? "" : Objects.requireNonNullElse(simulation.zone(node), "");
    }

    void started(NodeId backend) {
        starts.merge(backend, 1, Integer::sum);
    }

    /** Decides whether a backend responds to a request with an error. */
    boolean failsRequest(Host backend) {
        return simulation != null
                && simulation.failsRequest(
                        backend.self(), () -> backend.random().next());
    }

    Entry begin(NodeId backend) {
        Entry entry = new Entry(attempts(backend));
        to(backend).add(entry);
        return entry;
    }

    /** Returns whether an attempt has a connection to the backend's current process. */
    boolean isConnected(NodeId backend, int attempt) {
        // A corrupted message may have any index.
        return attempt >= 0
                && attempt < attempts(backend)
                && to(backend).get(attempt).peer == starts.getOrDefault(backend, 0);
    }

    int attempts(NodeId backend) {
        return to(backend).size();
    }

    private List<Entry> to(NodeId backend) {
        return entries.computeIfAbsent(backend, first -> new ArrayList<>());
    }

    /** Summarises the attempts on a backend that started at or after a time. */
    BackendLoad load(NodeId backend, long from, long until) {
        List<Entry> measured = to(backend).stream()
                .filter(entry -> entry.sentAt >= from && entry.sentAt < until)
                .toList();
        if (measured.isEmpty()) {
            return new BackendLoad(backend.name(), 0, 0, 0, 0, 0, 0, 0, 0, null);
        }
        LatencyDistribution latencies = LatencyDistribution.of(measured.stream().mapToLong(entry -> entry.nanos));
        return new BackendLoad(
                backend.name(),
                measured.size(),
                measured.stream().filter(entry -> entry.hasFailed).count(),
                measured.stream().filter(entry -> entry.isUnfinished).count(),
                count(measured, Lookup.HIT),
                count(measured, Lookup.MISS),
                latencies.mean(),
                latencies.median(),
                latencies.quantile(0.99),
                measured.stream()
                        .filter(entry -> (entry.hasFailed || entry.isUnfinished)
                                && entry.nanos >= Math.max(Outages.MIN_NANOS, latencies.median()))
                        .map(entry -> entry.nanos)
                        .min(Long::compare)
                        .orElse(null));
    }

    private static long count(List<Entry> attempts, Lookup lookup) {
        return attempts.stream().filter(entry -> entry.lookup == lookup).count();
    }

    /** Returns the chart of the hit rate over time; none if there was no lookup. */
    List<Exhibit> exhibits() {
        long window = now() / WINDOWS + 1;
        List<Exhibit.Point> points = new ArrayList<>();
        entries.values().stream()
                .flatMap(List::stream)
                .filter(entry -> entry.lookup != Lookup.NONE)
                .collect(Collectors.groupingBy(
                        entry -> entry.sentAt / window * window, TreeMap::new, Collectors.toList()))
                .forEach((start, lookups) ->
                        points.add(new Exhibit.Point(start, 100 * count(lookups, Lookup.HIT) / lookups.size())));
        return points.isEmpty()
                ? List.of()
                : List.of(new Exhibit.Curves(
                        "hit-rate", "Cache hit rate", "percent", List.of(new Exhibit.Curve("all servers", points))));
    }
}
