package dev.orrery.algorithms.proxy;

import dev.orrery.sim.Observer;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A record of the servers that proxies have marked as down or removed. Times are true virtual nanoseconds. */
final class Exclusions implements Observer {
    private final Map<NodeId, Set<NodeId>> byProxy = new TreeMap<>();

    /** By server, the number of proxies that exclude it. */
    private final Map<NodeId, List<Exhibit.Point>> counts = new TreeMap<>();

    /** By proxy, the changes of its reason for having no server. The reason is empty while it has a server. */
    private final Map<NodeId, NavigableMap<Long, String>> reasons = new TreeMap<>();

    void record(NodeId proxy, Set<NodeId> excluded, String reason, long at) {
        byProxy.put(proxy, excluded);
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
