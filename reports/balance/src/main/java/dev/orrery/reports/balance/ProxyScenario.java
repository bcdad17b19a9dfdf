package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.algorithms.proxy.LoadBalancer;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import dev.orrery.reports.queueing.Workers;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.form.Flow;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.CacheEntry;
import dev.orrery.sim.workload.TimedRequest;
import dev.orrery.sim.workload.shared.Requests;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A scenario for the {@code load-balancer} system. Its variants are lists of values for {@code orrery run --set}.
 *
 * @param options the options of the system, without {@code servers}
 * @param missRate the fraction of the cacheable requests that missed in the log; 0 without caches
 */
record ProxyScenario(
        List<Machine> servers, Map<String, String> options, List<TimedRequest> arrivals, double missRate, Seed seed) {
    static final String FILE = "scenario.yaml";
    static final int SLOWDOWN = 3;
    static final int ERROR_PERCENT = 50;

    /** The fraction of the requests that arrive before a server dies. */
    static final double BEFORE_FAILURE = 0.25;

    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60 * SECOND;

    /** The utilisation from which a queue no longer drains. It is below 1, because a proxy sheds the excess. */
    private static final double SATURATED = 0.98;

    /** A server, with its service times in per cent of the requests' work. */
    record Machine(Backend backend, Workers workers, long percent) {
        int slots() {
            return Math.min(workers.count(), backend.limit());
        }

        /** Returns the same machine with another line in the configuration. */
        Machine as(Backend other) {
            return new Machine(other, workers, percent);
        }
    }

    /**
     * A variant of the scenario.
     *
     * @param victim the position of the server that dies, or -1
     * @param returnsErrors whether that server fails some requests instead
     * @param caches the initial contents of the caches, by the position of their server
     */
    record Variant(
            Map<String, String> options,
            List<Machine> pool,
            int victim,
            boolean returnsErrors,
            Map<Integer, List<CacheEntry>> caches) {}

    /** Returns a server's mean service time in nanoseconds. */
    double serviceNanos(Machine server) {
        return serviceNanos(server, missRate);
    }

    /** Returns a server's mean service time in nanoseconds, if a fraction of its lookups miss. */
    double serviceNanos(Machine server, double misses) {
        double mean = arrivals.stream()
                .mapToDouble(request -> request.workNanos() + misses * (request.missNanos() - request.workNanos()))
                .average()
                .orElse(0);
        return Math.max(1, mean * server.percent / 100);
    }

    private static long longestWork(TimedRequest request) {
        return Math.max(request.workNanos(), request.missNanos());
    }

    /** Returns the requests per second at which a server saturates. */
    double capacity(Machine server) {
        return server.slots() * SECOND / serviceNanos(server);
    }

    /** Returns the nanoseconds for which a client waits.  */
    long patience() {
        long longest =
                arrivals.stream().mapToLong(ProxyScenario::longestWork).max().orElse(0);
        long percent = servers.stream().mapToLong(Machine::percent).reduce(100, Math::max);
        return (5 + SLOWDOWN * longest / 100 * percent / MINUTE) * MINUTE;
    }

    /** Returns the nanoseconds from the first arrival to the last. */
    long span() {
        return arrivals.get(arrivals.size() - 1).at();
    }

    /** Returns the duration of the written scenario. It ends soon after the log, because idle time would lower the utilisation. */
    private String shortDuration() {
        long end = arrivals.stream()
                .mapToLong(request -> request.at() + longestWork(request))
                .max()
                .orElse(0);
        return (end / SECOND + 2) + "s";
    }

    /** Returns a duration in which every request ends, even on an overloaded server. */
    private String duration() {
        return Durations.format((span() / MINUTE + 2) * MINUTE + patience());
    }

    /** Returns the nanoseconds after which the dead server stops. */
    long failureTime() {
        return arrivals.get((int) (BEFORE_FAILURE * arrivals.size())).at();
    }

    private List<String> withOptions(Map<String, String> other) {
        return Stream.concat(options.keySet().stream(), other.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(options.get(name), other.get(name)))
                .map(name -> "system.options." + name + "=" + other.getOrDefault(name, "null"))
                .toList();
    }

    private static List<String> nodes(List<Machine> all) {
        return IntStream.range(0, all.size())
                .mapToObj(i ->
                        "{name: n" + (i + 1) + ", cores: " + all.get(i).workers.count() + "}")
                .toList();
    }

    private static List<String> lines(List<Machine> all) {
        List<String> lines = new ArrayList<>();
        for (Machine machine : all) {
            Server server = machine.backend.server();
            String line = server.name() + " weight=" + server.weight() + (server.id() == 0 ? "" : " id=" + server.id())
                    + (machine.percent == 100 ? "" : " work=" + machine.percent)
                    + (machine.workers.isShared() ? " shared " : " ");
            lines.add(Flow.quoted((line + String.join(" ", machine.backend.flags())).strip()));
        }
        return lines;
    }

    private String failure(int server, boolean returnsErrors) {
        return "[{" + (returnsErrors ? "errors: {percent: " + ERROR_PERCENT + "%, " : "stop: {") + "node: n"
                + (server + 1) + "}, at: " + Durations.format(failureTime()) + "}]";
    }

    /** Returns the text of the scenario, in which some of the first requests only warm the caches. */
    String text(int warmUpRequests) {
        return text(arrivals, arrivals.get(warmUpRequests).at());
    }

    private String text(List<TimedRequest> listed, long warmUp) {
        List<String> text = new ArrayList<>();
        text.add("# Written by orrery balance --simulate. Edit this file, and start it with orrery run.");
        text.addAll(List.of(
                "name: balance",
                "seed: " + seed,
                "duration: " + shortDuration(),
                "warm-up: " + Durations.format(warmUp)));
        text.addAll(List.of("system:", "  name: load-balancer", "  nodes:   # a core processes one request at a time"));
        nodes(servers).forEach(node -> text.add("    - " + node));
        text.addAll(List.of("  options:", "    servers:   # in the order of the nodes"));
        lines(servers).forEach(line -> text.add("      - " + line));
        options.forEach((name, value) -> text.add("    " + name + ": " + value));
        text.addAll(List.of("cpu: {queue: 1000000}", "network: {latency: 0s}"));
        text.add("# faults: " + failure(0, false));
        text.addAll(List.of("workload:", "  name: requests", "  timeout: " + Durations.format(patience())));

        text.add("  arrivals:   # start, "
                + (options.containsKey("cache-size") ? "hit time|miss time|entry|size" : "service time") + ", key");
        listed.forEach(request -> text.add("    - " + Flow.quoted(request.toString())));
        return String.join("\n", text) + "\n";
    }

    /**
     * Runs a variant.
     *
     * @throws IllegalArgumentException if the system does not accept a setting
     */
    Run run(Variant variant) {
        List<String> set = new ArrayList<>(withOptions(variant.options));
        if (!variant.pool.equals(servers)) {
            set.addAll(List.of("system.nodes=" + nodes(variant.pool), "system.options.servers=" + lines(variant.pool)));
        }
        if (variant.victim >= 0) {
            set.add("faults=" + failure(variant.victim, variant.returnsErrors));
        }
        set.add("duration=" + duration());
        FinishedRun run = execute(set, variant.caches);
        SystemSpec system = run.executedScenario().system();
        if (run.broken() != null && system.hooks().usesPlugins(system.options())) {
            throw new IllegalArgumentException("the policy " + variant.options.get("policy") + " failed: "
                    + run.result().checks().get(0).message().replace('\n', ' '));
        }
        return measure(set, run, variant.pool, variant.victim);
    }

    private Run measure(List<String> set, FinishedRun run, List<Machine> pool, int dead) {
        RequestCounts counts = run.measured().requests().ledger().counts();
        if (counts.decided() != arrivals.size()) {
            throw new IllegalStateException(
                    "the simulation ended after " + counts.decided() + " of " + arrivals.size() + " requests",
                    run.broken());
        }
        LatencyDistribution latency =
                LatencyDistribution.of(run.measured().requests().ledger().timed());
        long from = dead < 0 ? 0 : failureTime();
        List<Member> used = new ArrayList<>();
        Map<String, Long> responses = new LinkedHashMap<>();
        double busyWorkers = 0;
        double utilisation = 0;
        boolean isOverloaded = false;
        for (BackendLoad load : run.backendsSince(from)) {
            int index = Integer.parseInt(load.name().substring(1)) - 1;
            Machine machine = pool.get(index);
            Server server = machine.backend.server();
            // A backup server has a fair share only if it was used.
            if (server.up() || load.requests() > 0) {
                used.add(new Member(server.name(), server.weight()));
                responses.put(server.name(), load.requests() - load.failures());
            }
            if (index != dead) {
                double service =
                        serviceNanos(machine, (double) load.misses() / Math.max(1, load.hits() + load.misses()));
                double busy = load.requests() * service / (span() - from + service);
                busyWorkers = Math.max(busyWorkers, busy);
                utilisation = Math.max(utilisation, busy / machine.slots());
                boolean mostlyWaits = Math.max(load.meanNanos(), latency.mean()) > 3 * service;
                isOverloaded |= mostlyWaits && (busy > SATURATED * machine.slots() || load.failures() > 0);
            }
        }
        Load load = Load.of(Members.of(0, used), responses);

        OriginRequests origin =
                options.containsKey("cache-size") ? OriginRequests.of(run, from, failureTime(), span()) : null;
        return new Run(
                set, latency, counts.decided() - counts.ok(), load, busyWorkers, utilisation, isOverloaded, origin);
    }

    private FinishedRun execute(List<String> variant, Map<Integer, List<CacheEntry>> caches) {
        // The other arrivals bypass the parser, to save time.
        // Only the measurements are used, so the threshold spares the run its search for keys that never recover.
        String text = text(arrivals.subList(0, 1), 0) + "thresholds: {unavailable: '>= 0s'}\n";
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
        SystemSpec warm = new SystemSpec(
                new LoadBalancer(caches),
                scenario.system().nodes(),
                scenario.system().options());
        return Runs.run(
                Subject.of(scenario.withSystem(warm).withWorkload(all), text), seed, RunOptions.LEAN.keepGoing(true));
    }
}
