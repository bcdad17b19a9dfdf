package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CapacityFigures.HotKey;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.cpu.CpuUsage;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;

/** The load of the servers of a finished run, as figures and charts. */
final class CapacityReport {
    /** The number of clients, and of operations a second, from which a reader expects that load has an effect. */
    private static final int MANY_CLIENTS = 100;

    private static final long HIGH_RATE = 1000;
    private static final long SECOND = 1_000_000_000;

    private static final int CHARTED_SERVERS = 24;
    private static final int CHARTED_QUEUES = 5;
    private static final int CHARTED_KEYS = 10;

    /** A key is hot if it has this percentage of all operations, and this many times the mean of all keys. */
    private static final int HOT_PERCENT = 10;

    private static final int HOT_TIMES = 10;
    private static final int FULL_PERCENT = 99;

    /** The share of a run for which a server is busy without a pause before it counts as overloaded. */
    private static final int OVERLOADED_PERCENT = 10;

    private final Scenario scenario;
    private final Simulation simulation;

    private final List<Server> servers = new ArrayList<>();
    private final Map<String, Long> keys = new LinkedHashMap<>();
    private long operations;

    private record Server(NodeId node, CpuUsage usage) {}

    /** Reads the use of all CPUs at the end of a run. */
    CapacityReport(Scenario scenario, Simulation simulation) {
        this.scenario = scenario;
        this.simulation = simulation;

        for (NodeId node : simulation.nodes()) {
            CpuUsage usage = simulation.cpuUsage(node);
            if (usage != null) {
                servers.add(new Server(node, usage));
            }
        }
        servers.sort(Comparator.comparingLong(
                (Server server) -> -server.usage().busyNanos() / server.usage().cores()));
        if (!servers.isEmpty()) {
            countKeys(simulation.history());
        }
    }

    private void countKeys(History history) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.key() != null) {
                counts.merge(String.valueOf(operation.key()), 1L, Long::sum);
                operations++;
            }
        }
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .forEach(key -> keys.put(key.getKey(), key.getValue()));
    }

    CapacityFigures figures(RequestLedger ledger, Cluster cluster) {
        List<String> remarks = new ArrayList<>(warmUpRemark(ledger));
        Optional.ofNullable(cluster.lateReturns()).ifPresent(remarks::add);
        return new CapacityFigures(
                remark(),
                remarks,
                servers.stream().map(this::load).toList(),
                hotKeys(),
                cluster.backends(scenario.warmUp()));
    }

    /** Reports the requests of the warm-up that did not succeed in time, because no metric includes them. */
    private List<String> warmUpRemark(RequestLedger ledger) {
        RequestCounts warmUp = ledger.between(0, ledger.from()).counts();
        long missed = warmUp.decided() - warmUp.ok();
        String remark = "excludes the warm-up of " + Durations.format(scenario.warmUp()) + ", in which "
                + Counted.of(missed, "request") + " did not succeed in time";
        return missed == 0 ? List.of() : List.of(remark);
    }

    private ServerLoad load(Server server) {
        CpuUsage usage = server.usage();
        return new ServerLoad(
                server.node().name(),
                usage.cores(),
                percent(usage.busyNanos(), simulation.now() * usage.cores()),
                usage.longestQueue(),
                usage.handledMessages(),
                usage.lostMessages());
    }

    private static int percent(long part, long whole) {
        return whole == 0 ? 0 : (int) Math.round(100.0 * part / whole);
    }

    private List<HotKey> hotKeys() {
        return keys.entrySet().stream()
                .filter(key -> 100 * key.getValue() >= HOT_PERCENT * operations
                        && key.getValue() * keys.size() >= HOT_TIMES * operations)
                .map(key -> new HotKey(key.getKey(), percent(key.getValue(), operations)))
                .toList();
    }

    private String remark() {
        if (servers.isEmpty()) {
            return isAboutLoad(scenario.workload().load())
                    ? "without 'cpu' in the scenario, a busy server is as fast as an idle one"
                    : "";
        }
        if (!scenario.schedule().equals(Schedule.TIME)) {
            // Other schedules hold events back, so queues grow without any load.
            return "";
        }
        List<Server> overloaded = servers.stream().filter(this::isOverloaded).toList();
        if (overloaded.isEmpty()) {
            return "";
        }
        CpuUsage worst = overloaded.get(0).usage();
        String who = overloaded.size() == 1
                ? overloaded.get(0).node() + " was"
                : overloaded.get(0).node() + " and " + Counted.of(overloaded.size() - 1, "other server") + " were";
        return who + " overloaded, with up to " + Counted.of(worst.longestQueue(), "message") + " waiting for the CPU";
    }

    private static boolean isAboutLoad(Load load) {
        return load.clients() >= MANY_CLIENTS
                || (load instanceof Load.Open open
                        && open.stages().stream().anyMatch(stage -> stage.rate().gap() <= SECOND / HIGH_RATE));
    }

    /** Returns whether a server lost messages, or was busy without a pause for much of the run while others waited. */
    private boolean isOverloaded(Server server) {
        CpuUsage usage = server.usage();
        long full = 0;
        for (int i = 0; i < usage.windows(); i++) {
            full += usage.longestQueue(i) > 1 && busyPercent(usage, i) >= FULL_PERCENT ? usage.windowNanos() : 0;
        }
        return usage.lostMessages() > 0 || 100 * full >= OVERLOADED_PERCENT * simulation.now();
    }

    private int busyPercent(CpuUsage usage, int window) {
        long from = window * usage.windowNanos();
        long length = Math.min(usage.windowNanos(), simulation.now() - from);
        return percent(usage.busyNanos(window), length * usage.cores());
    }

    /** Returns notices about settings of the CPU that had no effect. */
    List<String> notices() {
        Set<String> unseen = new TreeSet<>();
        scenario.cpu().ifPresent(cpu -> unseen.addAll(cpu.kinds().keySet()));
        servers.forEach(server -> unseen.retainAll(simulation.unseenKinds(server.node())));
        return unseen.isEmpty()
                ? List.of()
                : List.of("'cpu.kinds' lists " + String.join(", ", unseen) + ", but no server received such a message");
    }

    /** Returns charts of the CPUs, the queues, and the keys with the most operations; none if messages took no time. */
    List<Exhibit> exhibits() {
        if (servers.isEmpty() || servers.get(0).usage().windows() == 0) {
            return List.of();
        }
        List<Exhibit> exhibits = new ArrayList<>();
        exhibits.add(use());
        if (servers.stream().anyMatch(server -> server.usage().longestQueue() > 0)) {
            exhibits.add(queues());
        }
        if (!hotKeys().isEmpty()) {
            exhibits.add(mostUsedKeys());
        }
        return exhibits;
    }

    private Exhibit use() {
        return new Exhibit.HeatMap(
                "cpu",
                servers.size() > CHARTED_SERVERS
                        ? "CPU usage of the " + CHARTED_SERVERS + " busiest servers"
                        : "CPU usage per server, busiest first",
                "percent",
                perWindow(
                        servers.get(0).usage(),
                        window -> window * servers.get(0).usage().windowNanos()),
                servers.stream()
                        .limit(CHARTED_SERVERS)
                        .map(server -> new Exhibit.Row(
                                server.node().name(),
                                perWindow(server.usage(), window -> busyPercent(server.usage(), window))))
                        .toList());
    }

    private static List<Long> perWindow(CpuUsage usage, IntToLongFunction figure) {
        List<Long> figures = new ArrayList<>();
        for (int window = 0; window < usage.windows(); window++) {
            figures.add(figure.applyAsLong(window));
        }
        return figures;
    }

    private Exhibit queues() {
        List<Exhibit.Curve> curves = new ArrayList<>();
        for (Server server : servers.subList(0, Math.min(CHARTED_QUEUES, servers.size()))) {
            List<Exhibit.Point> points = new ArrayList<>();
            for (int window = 0; window < server.usage().windows(); window++) {
                points.add(new Exhibit.Point(
                        window * server.usage().windowNanos(), server.usage().longestQueue(window)));
            }
            curves.add(new Exhibit.Curve(server.node().name(), points));
        }
        return new Exhibit.Curves("cpu-queue", "Maximum CPU queue length", "messages", curves);
    }

    private Exhibit mostUsedKeys() {
        List<String> top = keys.keySet().stream().limit(CHARTED_KEYS).toList();
        return new Exhibit.Bars(
                "hot-keys",
                "Keys with the most operations",
                "operations",
                top,
                List.of(new Exhibit.Group(
                        "operations",
                        top.stream()
                                .map(key -> (double) keys.getOrDefault(key, 0L))
                                .toList())),
                null);
    }
}
