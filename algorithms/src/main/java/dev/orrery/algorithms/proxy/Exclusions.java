package dev.orrery.algorithms.proxy;

import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.FactLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A record of the servers that proxies have marked as down or removed. Times are true virtual nanoseconds. */
final class Exclusions implements Observer {
    private final Map<NodeId, Set<NodeId>> byProxy = new TreeMap<>();

    /** By server, the number of proxies that exclude it. */
    private final Map<NodeId, List<Exhibit.Point>> counts = new TreeMap<>();

    private final Map<NodeId, FactLog> logs = new TreeMap<>();

    /**
     * Records the servers that a proxy does not use from now on.
     *
     * @param clauses describes each server that it has marked as down
     */
    void record(NodeId proxy, Set<NodeId> excluded, List<String> clauses, long at) {
        byProxy.put(proxy, excluded);
        logs.computeIfAbsent(proxy, first -> new FactLog()).set(clauses, at);
        excluded.forEach(server -> counts.putIfAbsent(server, new ArrayList<>(List.of(new Exhibit.Point(0, 0)))));
        counts.forEach((server, points) -> {
            long count = byProxy.values().stream()
                    .filter(each -> each.contains(server))
                    .count();
            if (count != points.get(points.size() - 1).value()) {
                points.add(new Exhibit.Point(at, count));
            }
        });
    }

    @Override
    public void down(NodeId node, long at) {
        if (byProxy.containsKey(node)) {
            record(node, new TreeSet<>(), List.of(), at);
        }
    }

    List<Fact> facts() {
        return logs.values().stream().flatMap(log -> log.facts().stream()).toList();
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
