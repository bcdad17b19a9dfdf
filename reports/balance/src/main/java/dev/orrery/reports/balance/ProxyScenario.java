package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Server;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.shared.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A scenario for the {@code load-balancer} system. Its variants are lists of values for {@code orrery run --set}.
 *
 * @param options the options of the system, without {@code servers}
 * @param workers the cores of the server with the lowest weight
 */
record ProxyScenario(List<Backend> servers, Map<String, String> options, int workers, List<TimedRequest> arrivals) {
    static final String FILE = "scenario.yaml";
    static final int SLOWDOWN = 3;

    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60 * SECOND;
    private static final int SPARE_CLIENTS = 500;
    private static final Seed SEED = new Seed(1);

    /** A run, and the values for {@code --set} that reproduce it. */
    record Replay(List<String> set, FinishedRun run) {}

    ProxyScenario withWorkers(int count) {
        return new ProxyScenario(servers, options, count, arrivals);
    }

    /** Returns the nanoseconds for which a client waits.  */
    long patience() {
        long longest =
                arrivals.stream().mapToLong(TimedRequest::workNanos).max().orElse(0);
        return (5 + SLOWDOWN * longest / MINUTE) * MINUTE;
    }

    /** Returns the nanoseconds from the first arrival to the last. */
    long span() {
        return arrivals.get(arrivals.size() - 1).at();
    }

    /** Returns enough clients for most runs. Each client costs time, even if it is idle. */
    private long clients() {
        double inFlight = arrivals.stream().mapToDouble(TimedRequest::workNanos).sum() / (span() + 1);
        return (long) Math.min(arrivals.size(), SPARE_CLIENTS + 2 * SLOWDOWN * inFlight);
    }

    /** Returns the duration of the written scenario. It ends soon after the log, because idle time would lower the utilisation. */
    private String shortDuration() {
        long end = arrivals.stream()
                .mapToLong(request -> request.at() + request.workNanos())
                .max()
                .orElse(0);
        return (end / SECOND + 2) + "s";
    }

    /** Returns a duration in which every request ends, even on an overloaded server. */
    private String duration() {
        return Durations.format((span() / MINUTE + 2) * MINUTE + patience());
    }

    /** Returns the nanoseconds after which the dead server stops, which is after a quarter of the requests. */
    long failureTime() {
        return arrivals.get(arrivals.size() / 4).at();
    }

    List<String> withOptions(Map<String, String> other) {
        return Stream.concat(options.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(options.get(name), other.get(name)))
                .map(name -> "system.options." + name + "=" + other.getOrDefault(name, "null"))
                .toList();
    }

    List<String> withSlow(int server) {
        return List.of("faults=[{slow: {node: n" + (server + 1) + ", factor: " + SLOWDOWN + "}, at: 0s, for: "
                + duration() + "}]");
    }

    List<String> withDead(int server) {
        return List.of("faults=[{stop: {node: n" + (server + 1) + "}, at: " + Durations.format(failureTime()) + "}]");
    }

    List<String> withServers(List<Backend> other) {
        return List.of("system.nodes=" + nodes(other), "system.options.servers=" + lines(other));
    }

    private List<String> nodes(List<Backend> all) {
        double lowest = servers.stream()
                .map(Backend::server)
                .filter(Server::up)
                .mapToInt(Server::weight)
                .min()
                .orElse(1);
        List<String> nodes = new ArrayList<>();
        for (Backend backend : all) {
            long cores = Math.round(workers * Math.max(1, backend.server().weight() / lowest));
            nodes.add("{name: n" + (nodes.size() + 1) + ", cores: " + Math.min(CpuConfig.MAX_CORES, cores) + "}");
        }
        return nodes;
    }

    private static List<String> lines(List<Backend> all) {
        List<String> lines = new ArrayList<>();
        for (Backend backend : all) {
            Server server = backend.server();
            String id = server.id() == 0 ? "" : " id=" + server.id();
            lines.add(Flow.quoted(
                    (server.name() + " weight=" + server.weight() + id + " " + String.join(" ", backend.flags()))
                            .strip()));
        }
        return lines;
    }

    String text() {
        return text(arrivals);
    }

    private String text(List<TimedRequest> listed) {
        List<String> text = new ArrayList<>();
        text.add("# Written by orrery balance --simulate. Edit this file, and start it with orrery run.");
        text.addAll(List.of("name: balance", "seed: " + SEED, "duration: " + shortDuration()));
        text.addAll(List.of("system:", "  name: load-balancer", "  nodes:   # a core processes one request at a time"));
        nodes(servers).forEach(node -> text.add("    - " + node));
        text.addAll(List.of("  options:", "    servers:   # in the order of the nodes"));
        lines(servers).forEach(line -> text.add("      - " + line));
        options.forEach((name, value) -> text.add("    " + name + ": " + value));
        text.addAll(List.of("cpu: {queue: 1000000}", "network: {latency: 0s}"));
        text.add("# " + withDead(0).get(0).replace("=", ": "));
        text.addAll(List.of(
                "workload:",
                "  name: requests",
                "  clients: " + clients() + "   # the limit of requests in flight",
                "  timeout: " + Durations.format(patience())));
        text.add("  arrivals:   # start, service time, key");
        listed.forEach(request -> text.add("    - " + Flow.quoted(request.toString())));
        return String.join("\n", text) + "\n";
    }

    /**
     * Runs a variant. If a request had to wait for a client, the run starts again with a client for each request.
     *
     * @throws IllegalArgumentException if the system does not accept a setting
     */
    Replay run(List<String> variant) {
        List<String> set = new ArrayList<>(variant);
        set.add("duration=" + duration());
        FinishedRun run = execute(set);
        if (run.requests().ledger().due().stream().anyMatch(request -> request.sentAt() > request.dueAt())) {
            set.add("workload.clients=" + arrivals.size());
            run = execute(set);
        }
        return new Replay(set, run);
    }

    private FinishedRun execute(List<String> variant) {
        // The other arrivals bypass the parser, to save time.
        String text = text(arrivals.subList(0, 1));
        ScenarioReader.Reading reading = ScenarioReader.read(FILE, text, new Overrides(variant), Catalog.onClassPath());
        Scenario scenario = reading.scenario();
        if (scenario == null) {
            throw new IllegalArgumentException("this configuration cannot be simulated: "
                    + reading.errors().get(0).message());
        }
        WorkloadSpec read = scenario.workload();
        WorkloadSpec all = new WorkloadSpec(
                new Requests(arrivals),
                read.load(),
                read.only(),
                read.timeout(),
                read.keys(),
                read.mix(),
                read.options(),
                read.zones(),
                read.driver(),
                read.planned());
        return Runs.run(Subject.of(scenario.withWorkload(all), text), SEED, RunOptions.LEAN.keepGoing(true));
    }
}
