package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.CapacityFigures;
import dev.orrery.scenarios.result.CapacityFigures.HotKey;
import dev.orrery.scenarios.result.CapacityFigures.ServerLoad;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.cpu.CpuUsage;
import dev.orrery.sim.exhibit.Exhibit;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToLongFunction;

/** The load of the servers of a finished run, as figures and charts. */
public final class CapacityReport {

    private static final int CHARTED_SERVERS = 24;
    private static final int CHARTED_QUEUES = 5;
    private static final int CHARTED_KEYS = 10;

    /** A key is hot if it has this percentage of all operations, and this many times the mean of all keys. */
    private static final int HOT_PERCENT = 10;

    private static final int HOT_TIMES = 10;

    private final PlayedRun played;
    private final Scenario scenario;
    private final Overloads overloads;

    private final List<Server> servers = new ArrayList<>();
    private final Map<String, Long> keys = new LinkedHashMap<>();
    private long operations;

    private record Server(NodeId node, CpuUsage usage) {}

    /** Reads the use of all CPUs at the end of a run. */
    public CapacityReport(PlayedRun played) {
        this.played = played;
        scenario = played.scenario();
        overloads = new Overloads(played);
        played.system().usage().cpus().forEach((node, usage) -> servers.add(new Server(node, usage)));
        servers.sort(Comparator.comparingLong(
                (Server server) -> -server.usage().busyNanos() / server.usage().cores()));
        if (!servers.isEmpty()) {
            countKeys(played.history());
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

    public CapacityFigures figures(RequestLedger ledger) {
        return new CapacityFigures(
                overloads.inRun(),
                warmUpRemark(ledger),
                servers.stream().map(this::load).toList(),
                hotKeys(),
                played.system().hooks().backends(scenario.fixedWarmUp(), played.measuredUntil()));
    }

    /** Reports the requests of the warm-up that did not succeed in time, because no metric includes them. */
    private List<String> warmUpRemark(RequestLedger ledger) {
        RequestCounts warmUp = ledger.between(0, ledger.from()).counts();
        long missed = warmUp.missed();
        String remark = "excludes the "
                + (scenario.fixedWarmUp() == 0 ? "start" : "warm-up of " + Durations.format(scenario.fixedWarmUp()))
                + ", in which " + Counted.of(missed, "request") + " did not succeed in time";
        return missed == 0 ? List.of() : List.of(remark);
    }

    private ServerLoad load(Server server) {
        CpuUsage usage = server.usage();
        return new ServerLoad(
                server.node().name(),
                usage.cores(),
                Overloads.percent(usage.busyNanos(), played.measuredUntil() * usage.cores()),
                usage.longestQueue(),
                usage.handledMessages(),
                usage.lostMessages());
    }

    private List<HotKey> hotKeys() {
        return keys.entrySet().stream()
                .filter(key -> 100 * key.getValue() >= HOT_PERCENT * operations
                        && key.getValue() * keys.size() >= HOT_TIMES * operations)
                .map(key -> new HotKey(key.getKey(), Overloads.percent(key.getValue(), operations)))
                .toList();
    }

    /** Returns notices about settings of the CPU that had no effect. */
    List<String> notices() {
        Set<String> unseen = played.system().unseenKinds();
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
                                perWindow(server.usage(), window -> overloads.busyPercent(server.usage(), window))))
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
