package dev.orrery.algorithms.file.load;

import dev.orrery.algorithms.dynamo.load.Balance;
import dev.orrery.algorithms.file.BlockServer;
import dev.orrery.algorithms.file.Namespace;
import dev.orrery.algorithms.file.View;
import dev.orrery.algorithms.file.check.BalancedLoad;
import dev.orrery.algorithms.file.check.FileSystemState;
import dev.orrery.algorithms.file.check.MissingCopies;
import dev.orrery.algorithms.file.check.MissingCopies.Sample;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.exhibit.Exhibit.Bars;
import dev.orrery.sim.exhibit.Exhibit.Curve;
import dev.orrery.sim.exhibit.Exhibit.Curves;
import dev.orrery.sim.exhibit.Exhibit.Expected;
import dev.orrery.sim.exhibit.Exhibit.Group;
import dev.orrery.sim.exhibit.Exhibit.Point;
import dev.orrery.sim.metrics.Counter;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/** A recorder of the load of all block servers. It does not influence the run. */
public final class FileLoad implements Observer {
    private static final double MEGABYTE = 1e6;
    private static final double NANOS_PER_SECOND = 1e9;

    private final FileSystemState state = new FileSystemState();
    private final MissingCopies missing = new MissingCopies(state);
    private final List<Sample> samples = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    /** By server: the requests to its earlier incarnations, and the time for which these were up. */
    private final Map<NodeId, Long> earlierRequests = new TreeMap<>();

    /** The incarnations of the block servers at the latest sample. */
    private final Map<NodeId, BlockServer> latest = new TreeMap<>();

    private final Map<NodeId, Long> earlierUptime = new TreeMap<>();
    private final Map<NodeId, Long> bootedAt = new TreeMap<>();
    private @Nullable Simulation simulation;
    private @Nullable View view;

    /** A change of the servers: its name, such as {@code +n14}, the bytes copied until the next change, and the minimum for an even placement. */
    private static final class Change {
        final String name;
        final double minimum;
        final long copiedBefore;
        long copied;

        Change(String name, double minimum, long copiedBefore) {
            this.name = name;
            this.minimum = minimum;
            this.copiedBefore = copiedBefore;
        }
    }

    @Override
    public void enters(Simulation observed) {
        simulation = observed;
    }

    /** Called when a server boots. */
    public void booted(NodeId node, Process process) {
        state.booted(node, process);
        if (process instanceof BlockServer) {
            bootedAt.put(node, simulation == null ? 0 : simulation.now());
        }
    }

    @Override
    public void down(NodeId node, long at) {
        BlockServer server = state.running().get(node);
        if (server != null) {
            earlierRequests.merge(node, server.requests(), Long::sum);
            earlierUptime.merge(node, at - bootedAt.getOrDefault(node, at), Long::sum);
        }
        state.down(node);
    }

    /** Metadata servers report each commit, so there are enough occasions to take samples. */
    @Override
    public void state(NodeId node, String name, long value, long at) {
        Sample sample = missing.sample(at);
        if (sample != null) {
            samples.add(sample);
            compareViews();
        }
    }

    private void compareViews() {
        Namespace names = state.names();
        if (names == null) {
            return;
        }
        long copied = copiedBytes();
        if (!changes.isEmpty()) {
            Change last = changes.get(changes.size() - 1);
            last.copied = copied - last.copiedBefore;
        }
        View before = view;
        view = names.view();
        if (before != null && before.epoch() != view.epoch()) {
            List<String> parts = new ArrayList<>();
            double servers = 0;
            for (NodeId joined : without(view, before)) {
                parts.add("+" + joined);
                servers += 1.0 / view.members().size();
            }
            for (NodeId left : without(before, view)) {
                parts.add("-" + left);
                servers += 1.0 / before.members().size();
            }
            if (!parts.isEmpty()) {
                add(new Change(String.join(" ", parts), servers * storedBytes(), copied));
            }
        }
        findNewDisks(copied);
    }

    /** Adds a change; if nothing was copied since the one before, they are one, such as the replacement of a server. */
    private void add(Change change) {
        int last = changes.size() - 1;
        if (last >= 0 && changes.get(last).copiedBefore == change.copiedBefore) {
            Change before = changes.remove(last);
            changes.add(new Change(
                    before.name + " " + change.name, Math.max(before.minimum, change.minimum), change.copiedBefore));
        } else {
            changes.add(change);
        }
    }

    private void findNewDisks(long copied) {
        Map<NodeId, BlockServer> running = state.running();
        running.forEach((node, server) -> {
            BlockServer earlier = latest.put(node, server);
            boolean lostBlocks = earlier != null
                    && earlier != server
                    && server.store().recovered() == 0
                    && !earlier.store().ids().isEmpty();
            if (lostBlocks) {
                add(new Change(node + " (new disk)", storedBytes() / running.size(), copied));
            }
        });
    }

    private double storedBytes() {
        return state.running().values().stream()
                .mapToDouble(server -> server.store().bytes())
                .sum();
    }

    static List<NodeId> without(View some, View others) {
        return some.members().stream().filter(server -> !others.has(server)).toList();
    }

    private long copiedBytes() {
        long bytes = 0;
        for (Map.Entry<Metrics.Key, Counter> each : simulation == null
                ? List.<Map.Entry<Metrics.Key, Counter>>of()
                : simulation.metrics().counters().entrySet()) {
            bytes += each.getKey().name().equals("copied-bytes")
                    ? each.getValue().value()
                    : 0;
        }
        return bytes;
    }

    /** Returns the charts; none if no block server is up. */
    public List<Exhibit> exhibits() {
        Map<NodeId, BlockServer> running = state.running();
        if (running.isEmpty()) {
            return List.of();
        }
        compareViews();
        List<Exhibit> exhibits = new ArrayList<>();
        exhibits.add(bars(
                "stored",
                "Data on each block server at the end",
                "MB",
                running,
                (node, server) -> server.store().bytes() / MEGABYTE));
        exhibits.add(bars(
                "requests",
                "Requests for blocks to each server while it was up",
                "requests per second",
                running,
                this::rate));
        exhibits.add(new Curves(
                "missing-copies",
                "Under-replicated blocks, counting running servers only",
                "blocks",
                List.of(
                        new Curve(
                                "too few replicas",
                                samples.stream()
                                        .map(sample -> new Point(sample.at(), sample.incomplete()))
                                        .toList()),
                        new Curve(
                                "no replica",
                                samples.stream()
                                        .map(sample -> new Point(sample.at(), sample.unreadable()))
                                        .toList()))));
        if (!changes.isEmpty()) {
            exhibits.add(new Bars(
                    "moved",
                    "Data copied after each membership change, and the minimum for an even placement",
                    "MB",
                    changes.stream().map(change -> change.name).toList(),
                    List.of(
                            new Group(
                                    "copied",
                                    changes.stream()
                                            .map(change -> change.copied / MEGABYTE)
                                            .toList()),
                            new Group(
                                    "minimum for an even placement",
                                    changes.stream()
                                            .map(change -> change.minimum / MEGABYTE)
                                            .toList())),
                    null));
        }
        return exhibits;
    }

    private double rate(NodeId node, BlockServer server) {
        long now = simulation == null ? 0 : simulation.now();
        long requests = earlierRequests.getOrDefault(node, 0L) + server.requests();
        long uptime = earlierUptime.getOrDefault(node, 0L) + now - bootedAt.getOrDefault(node, now);
        return uptime == 0 ? Double.NaN : requests * NANOS_PER_SECOND / uptime;
    }

    /** Returns a bar for each server, with the range that the theory of the ring expects. */
    private static Exhibit bars(
            String name,
            String title,
            String unit,
            Map<NodeId, BlockServer> running,
            ToDoubleBiFunction<NodeId, BlockServer> value) {
        List<Double> values = running.entrySet().stream()
                .map(each -> value.applyAsDouble(each.getKey(), each.getValue()))
                .toList();
        double mean = values.stream().mapToDouble(each -> each).average().orElse(0);
        Balance balance = BalancedLoad.expected(running.values());
        boolean isComparable = balance.mean() > 0 && running.values().stream().noneMatch(BlockServer::isInZone);
        Expected expected = isComparable ? balance.around(mean) : null;
        return new Bars(
                name,
                title,
                unit,
                running.keySet().stream().map(NodeId::name).toList(),
                List.of(new Group(unit, values)),
                expected);
    }
}
