package dev.orrery.algorithms.dynamo.load;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.algorithms.dynamo.DynamoServer;
import dev.orrery.algorithms.dynamo.load.LoadRecorder.Measure;
import dev.orrery.algorithms.dynamo.load.LoadRecorder.Sample;
import dev.orrery.algorithms.dynamo.ring.View.Member;
import dev.orrery.algorithms.dynamo.store.Keyspace;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.Exhibit.Bars;
import dev.orrery.sim.exhibit.Exhibit.Circles;
import dev.orrery.sim.exhibit.Exhibit.Curve;
import dev.orrery.sim.exhibit.Exhibit.Curves;
import dev.orrery.sim.exhibit.Exhibit.Expected;
import dev.orrery.sim.exhibit.Exhibit.Group;
import dev.orrery.sim.exhibit.Exhibit.HeatMap;
import dev.orrery.sim.exhibit.Exhibit.Point;
import dev.orrery.sim.exhibit.Exhibit.Row;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The charts of a {@link LoadRecorder}. */
final class LoadExhibits {

    private static final double NANOS_PER_MILLI = 1e6;

    private final LoadRecorder recorder;
    /** The members that are up. */
    private final Map<NodeId, DynamoServer> members;

    LoadExhibits(LoadRecorder recorder) {
        this.recorder = recorder;
        this.members = recorder.up();
        members.keySet()
                .retainAll(recorder.latest().view().members().stream()
                        .map(Member::node)
                        .toList());
    }

    List<Exhibit> exhibits() {
        List<Exhibit> exhibits = new ArrayList<>();
        if (!members.isEmpty()) {
            exhibits.add(held("keys", "Keys on each server at the end", "keys", Keyspace::keys));
            exhibits.add(held("bytes", "Bytes on each server at the end", "bytes", Keyspace::bytes));
        }
        exhibits.add(requests());
        if (!recorder.takeover().circles().isEmpty()) {
            exhibits.add(new Circles(
                    "ring",
                    "First running owner on each part of the ring, before and after a crash",
                    recorder.takeover().circles()));
        }
        exhibits.add(load());
        if (!recorder.changes().isEmpty()) {
            exhibits.add(moved());
            exhibits.add(restored());
        }
        exhibits.add(curve("under-replicated", "Under-replicated keys", "keys", Sample::underReplicated));
        exhibits.add(curve(
                "stale-views", "Messages rejected because of a different view of the ring", "messages", Sample::stale));
        return exhibits;
    }

    private static List<String> names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }

    /** Returns a chart of the data on each member, with the range expected in theory. */
    private Exhibit held(String name, String title, String unit, Measure measure) {
        Group held = new Group(
                unit,
                members.values().stream()
                        .map(server -> (double) LoadRecorder.sum(server, measure))
                        .toList());
        double mean =
                held.values().stream().mapToDouble(value -> value).average().orElse(0);
        return new Bars(name, title, unit, names(List.copyOf(members.keySet())), List.of(held), around(mean));
    }

    /** Returns the expected range around a mean; null if servers differ in weight or zones in size, since then it differs by server. */
    private @Nullable Expected around(double mean) {
        List<List<NodeId>> zones = recorder.latest().groups();
        int size = zones.get(0).size();
        if (recorder.latest().hasWeights() || zones.stream().anyMatch(zone -> zone.size() != size)) {
            return null;
        }
        DynamoOptions options = members.values().iterator().next().options();
        return Balance.of(size, (double) options.replicas() / zones.size(), options)
                .around(mean);
    }

    /** Returns a chart of the request rates of all servers. The range is that of keys; requests to random servers vary less. */
    private Exhibit requests() {
        List<Double> rates = recorder.allServers().stream().map(this::rate).toList();
        double mean = rates.stream()
                .filter(rate -> !rate.isNaN())
                .mapToDouble(rate -> rate)
                .average()
                .orElse(0);
        return new Bars(
                "requests",
                "Requests to each server while it was up, from clients and servers",
                "requests per second",
                names(recorder.allServers()),
                List.of(new Group("requests", rates)),
                members.isEmpty() ? null : around(mean));
    }

    private double rate(NodeId node) {
        long requests = 0;
        long nanos = 0;
        for (int i = 0; i + 1 < recorder.samples().size(); i++) {
            Sample from = recorder.samples().get(i);
            Sample to = recorder.samples().get(i + 1);
            Long before = from.requests().get(node);
            Long after = to.requests().get(node);
            if (before != null && after != null) {
                requests += after - before;
                nanos += to.at() - from.at();
            }
        }
        return nanos == 0 ? Double.NaN : requests * 1e9 / nanos;
    }

    private Exhibit load() {
        List<Sample> samples = recorder.samples();
        List<Long> times = new ArrayList<>();
        for (int i = 0; i + 1 < samples.size(); i++) {
            times.add(samples.get(i).at());
        }
        List<Row> rows = new ArrayList<>();
        for (NodeId node : recorder.allServers()) {
            List<Long> values = new ArrayList<>();
            boolean joined = recorder.membersAt(0).contains(node);
            for (int i = 0; i + 1 < samples.size(); i++) {
                Long from = samples.get(i).requests().get(node);
                Long to = samples.get(i + 1).requests().get(node);
                joined |= from != null;
                // A server that has not joined yet gets no requests, but it is not down.
                long absent = joined ? HeatMap.NOTHING : 0;
                values.add(from == null || to == null ? absent : to - from);
            }
            rows.add(new Row(node.name(), values));
        }
        return new HeatMap("load", "Requests to each server over time", "requests", times, rows);
    }

    private Exhibit moved() {
        return new Bars(
                "moved-keys",
                "Key replicas moved by membership changes, and the minimum for an even placement",
                "key replicas",
                changes(),
                List.of(
                        new Group("moved", numbers(change -> change.moved)),
                        new Group("minimum for an even placement", numbers(change -> change.minimum))),
                null);
    }

    private Exhibit restored() {
        return new Bars(
                "full-replication",
                "Time until all owners had their keys again",
                "ms",
                changes(),
                List.of(new Group(
                        "time",
                        numbers(change -> change.restoredAt == MembershipChange.NOT_YET
                                ? Double.NaN
                                : (change.restoredAt - change.begunAt) / NANOS_PER_MILLI))),
                null);
    }

    private List<String> changes() {
        return recorder.changes().stream().map(change -> change.name).toList();
    }

    private List<Double> numbers(ToDoubleFunction<MembershipChange> number) {
        return recorder.changes().stream()
                .map(change -> number.applyAsDouble(change))
                .toList();
    }

    private Exhibit curve(String name, String title, String unit, ToLongFunction<Sample> value) {
        List<Point> points = recorder.samples().stream()
                .map(sample -> new Point(sample.at(), value.applyAsLong(sample)))
                .toList();
        return new Curves(name, title, unit, List.of(new Curve(unit, points)));
    }
}
