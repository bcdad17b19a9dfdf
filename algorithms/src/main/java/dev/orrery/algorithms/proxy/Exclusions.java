package dev.orrery.algorithms.proxy;

import dev.orrery.sim.Observer;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A record of the servers that proxies have marked as down or removed. Times are true virtual nanoseconds. */
final class Exclusions implements Observer {
    private final Map<NodeId, Set<NodeId>> byProxy = new TreeMap<>();

    /** By server, the number of proxies that exclude it. */
    private final Map<NodeId, List<Exhibit.Point>> counts = new TreeMap<>();

    /** By proxy, the changes of its reason for having no server. The reason is empty while it has a server. */
    private final Map<NodeId, NavigableMap<Long, String>> reasons = new TreeMap<>();

    /** By proxy and server, each exclusion of a server that has had a fault. */
    private final Map<List<NodeId>, Return> awaited = new LinkedHashMap<>();

    private final List<Return> returns = new ArrayList<>();
    private final Set<NodeId> stopped = new TreeSet<>();
    private final Traffic traffic;
    private final Set<NodeId> pool;

    /** A time in which a proxy excluded a server that was running and reachable again. */
    private static final class Return {
        final List<NodeId> link;
        long from = Long.MAX_VALUE;
        long until = Long.MAX_VALUE;

        Return(List<NodeId> link) {
            this.link = link;
        }

        long overlap(long start, long end) {
            return Math.min(until, end) - Math.max(from, start);
        }
    }

    Exclusions(Traffic traffic, Set<NodeId> pool) {
        this.traffic = traffic;
        this.pool = pool;
    }

    @Override
    public void role(NodeId node, String role, long at) {
        stopped.remove(node);
        conditionsChanged(at);
    }

    @Override
    public void conditionsChanged(long at) {
        for (Return each : List.copyOf(awaited.values())) {
            boolean isExcluded = pool.contains(each.link.get(1))
                    && byProxy.getOrDefault(each.link.get(0), Collections.emptySet())
                            .contains(each.link.get(1));
            if (isExcluded && isUsable(each.link.get(0), each.link.get(1))) {
                each.from = Math.min(each.from, at);
            } else {
                each.until = at;
                awaited.remove(each.link);
                if (each.from < at) {
                    returns.add(each);
                }
            }
        }
        byProxy.forEach((proxy, excluded) -> excluded.stream()
                .filter(server -> !isUsable(proxy, server))
                .forEach(server -> awaited.computeIfAbsent(List.of(proxy, server), Return::new)));
    }

    private boolean isUsable(NodeId proxy, NodeId server) {
        return !stopped.contains(server) && traffic.canServe(proxy, server);
    }

    /** Records that an attempt failed because a server was away. A proxy may learn that, and exclude it, only after its return. */
    void missed(NodeId proxy, NodeId server) {
        awaited.computeIfAbsent(List.of(proxy, server), Return::new);
        conditionsChanged(traffic.now());
    }

    /** Returns the servers that a proxy excluded at the start of a period, or for most of it, although they were back. */
    Set<NodeId> lateDuring(long from, long to) {
        return late().filter(each -> each.overlap(from, from + Outages.MIN_NANOS) == Outages.MIN_NANOS
                        || 2 * each.overlap(from, to) > to - from)
                .map(each -> each.link.get(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Describes each exclusion of a server that was back, in the order of time. */
    List<String> lateReturns() {
        return late().sorted(Comparator.comparingLong(each -> each.from))
                .map(each -> each.link.get(1) + " from " + Durations.brief(each.from) + " to "
                        + (each.until == Long.MAX_VALUE ? "the end" : Durations.brief(each.until))
                        + (byProxy.size() > 1 ? " at " + each.link.get(0) : ""))
                .toList();
    }

    private Stream<Return> late() {
        return Stream.concat(returns.stream(), awaited.values().stream())
                .filter(each -> each.overlap(0, traffic.now()) > 0);
    }

    void record(NodeId proxy, Set<NodeId> excluded, String reason, long at) {
        byProxy.put(proxy, excluded);
        conditionsChanged(at);
        excluded.forEach(server -> counts.putIfAbsent(server, new ArrayList<>(List.of(new Exhibit.Point(0, 0)))));
        counts.forEach((server, points) -> {
            long count = byProxy.values().stream()
                    .filter(each -> each.contains(server))
                    .count();
            if (count != points.get(points.size() - 1).value()) {
                points.add(new Exhibit.Point(at, count));
            }
        });
        NavigableMap<Long, String> changes = reasons.computeIfAbsent(proxy, first -> new TreeMap<>());
        if (changes.isEmpty() || !changes.lastEntry().getValue().equals(reason)) {
            changes.put(at, reason);
        }
    }

    @Override
    public void down(NodeId node, long at) {
        if (byProxy.containsKey(node)) {
            record(node, new TreeSet<>(), "", at);
        }
        stopped.add(node);
        conditionsChanged(at);
    }

    /** Describes each proxy that had no server for most of a period. */
    List<String> reasons(long from, long to) {
        List<String> found = new ArrayList<>();
        reasons.forEach((proxy, changes) -> changes.forEach((start, reason) -> {
            Long end = changes.higherKey(start);
            long overlap = (end == null ? to : Math.min(end, to)) - Math.max(start, from);
            if (!reason.isEmpty() && 2 * overlap > to - from) {
                found.add(proxy + " " + reason + " from " + Durations.brief(start)
                        + (end == null ? " on" : " to " + Durations.brief(end)));
            }
        }));
        return found;
    }

    Stream<Exhibit> exhibits() {
        List<Exhibit.Curve> curves = new ArrayList<>();
        counts.forEach((server, points) -> curves.add(new Exhibit.Curve(server.name(), points)));
        String title = "Proxies that exclude each server";
        return curves.isEmpty()
                ? Stream.empty()
                : Stream.of(new Exhibit.Curves(BackendLoad.EXCLUDED, title, "proxies", curves));
    }
}
