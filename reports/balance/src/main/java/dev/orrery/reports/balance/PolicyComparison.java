package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.algorithms.hashing.ServerList;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.Progress;
import dev.orrery.sim.cpu.CpuConfig;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The runs of {@code balance --simulate}: the user's policy and its alternatives, each under several conditions. */
public final class PolicyComparison {
    /** The relative difference up to which two latencies count as equal. */
    static final double TOLERANCE = 0.1;

    static final long DEFAULT_SERVICE_NANOS = 50_000_000;
    static final String BASELINE = "baseline";
    static final String SLOW = "slow server";
    static final String DEAD = "dead server";
    static final String ADDED = "extra server";

    private static final long MICROSECOND = 1_000;
    private static final int MAX_SERVERS = 200;

    /**
     * The result of one run.
     *
     * @param set the values for {@code orrery run --set} that reproduce it
     * @param responses the number of responses from each server; with a dead server, only since its failure
     * @param hitRate the fraction of responses whose server had seen their key before; null without responses
     */
    record Result(
            String condition,
            String policy,
            List<String> set,
            LatencyDistribution latency,
            long errors,
            Load responses,
            @Nullable Double hitRate) {
        long p99() {
            return latency.quantile(0.99);
        }
    }

    final BalanceInput input;
    final SimulationInput settings;
    final List<ReplayWindow.Entry> entries;
    final ProxyScenario scenario;
    final Member added;

    /** The results by condition. The user's policy is the first in each condition. */
    final List<Result> results = new ArrayList<>();

    /**
     * Runs all simulations.
     *
     * @throws IllegalArgumentException if the configuration or the log cannot be simulated
     */
    public PolicyComparison(BalanceInput input, SimulationInput settings, Progress progress) {
        this.input = input;
        this.settings = settings;
        entries = settings.window().entries();
        if (entries.isEmpty()) {
            throw new IllegalArgumentException(
                    "--simulate needs the time of each request: use an access log, or name the"
                            + " column with --log-format start=NAME");
        }
        if (settings.serviceTime() == null
                && entries.stream()
                        .allMatch(entry -> entry.logged().outcome() == Request.Outcome.FAILED && entry.work() >= 0)) {
            throw new IllegalArgumentException(
                    "every request in the log failed, so its durations are not service times:"
                            + " use a log of normal operation, or add --service-time");
        }
        Map<String, Map<String, String>> policies = policies();
        ProxyScenario draft =
                new ProxyScenario(servers(), policies.values().iterator().next(), 1, arrivals());
        scenario = draft.withWorkers(settings.workers() != null ? settings.workers() : fewestWorkers(draft));
        added = newServer();
        for (String condition : List.of(BASELINE, SLOW, DEAD, ADDED)) {
            policies.forEach((name, options) -> {
                progress.report(results.size(), 4L * policies.size());
                results.add(run(condition, name, options));
            });
        }
    }

    private List<Backend> servers() {
        List<Backend> servers = input.group().rules().backends();
        if (servers.isEmpty()) {
            servers = ServerList.of(input.placement().members()).members().given().stream()
                    .map(node -> backend(node, List.of()))
                    .toList();
        }
        if (servers.size() > MAX_SERVERS) {
            throw new IllegalArgumentException(
                    "--simulate supports at most " + MAX_SERVERS + " servers, not " + servers.size());
        }
        return servers;
    }

    private static Backend backend(Member node, List<String> flags) {
        return new Backend(new Server(node.name(), (int) node.weight(), true), flags);
    }

    /** Returns the node that the rest of the report adds, under another name if a backup server already has that name. */
    private Member newServer() {
        Members nodes = input.placement().members();
        Member node = NodeChange.defaults(nodes).get(0).next().given().get(nodes.size());
        boolean isTaken = scenario.servers().stream()
                .anyMatch(backend -> backend.server().name().equals(node.name()));
        return isTaken ? new Member("new-" + node.name(), node.weight()) : node;
    }

    /** Returns the options of each policy by its name, starting with the user's policy. The product offers all of them. */
    private Map<String, Map<String, String>> policies() {
        Map<String, String> common = input.group().rules().options();
        common.put("cache-size", String.valueOf(entries.size()));
        common.put("miss-cost", "0s");
        long sentOnce = entries.stream().filter(ReplayWindow.Entry::isSentOnce).count();
        if (sentOnce > 0 && !common.containsKey("retry-on")) {
            common.put("non-idempotent", String.valueOf((100 * sentOnce + entries.size() - 1) / entries.size()));
        }
        String factor = common.remove("balance-factor");
        String policy = settings.isConfigured() ? common.getOrDefault("policy", "hash") : "hash";
        PlacementSettings own = settings.placement();
        boolean isModulo = own.method().matches("plain|ip_hash|map-based");
        Map<String, Map<String, String>> policies = new LinkedHashMap<>();
        policies.put("hash", hashing(common, own));
        PlacementSettings consistent = own;
        if (isModulo) {
            consistent = new PlacementSettings(
                    own.algorithm(),
                    "consistent",
                    own.hash().matches("sdbm|source") ? own.hash() + "+avalanche" : own.hash(),
                    "",
                    null);
            policies.put("consistent hash", hashing(common, consistent));
        }
        if (own.algorithm() != Algorithm.NGINX) {
            policies.put(
                    "bounded hash",
                    with(hashing(common, consistent), "balance-factor", factor == null ? "125" : factor));
        }
        for (String name : List.of("round-robin", "least-connections", "two-choices", policy)) {
            policies.putIfAbsent(name, with(common, "policy", name));
        }
        String first = factor != null && settings.isConfigured() ? "bounded hash" : policy;
        Map<String, Map<String, String>> ordered = new LinkedHashMap<>();
        ordered.put(first, Objects.requireNonNull(policies.get(first)));
        ordered.putAll(policies);
        return ordered;
    }

    private static Map<String, String> hashing(Map<String, String> common, PlacementSettings placement) {
        Map<String, String> options = with(common, "policy", "hash");
        options.put("placement", placement.algorithm().toString());
        options.put("placement-method", placement.method());
        options.put("placement-size", Objects.toString(placement.size(), ""));
        options.put("hash", placement.hash());
        options.values().removeIf(String::isEmpty);
        return options;
    }

    private static Map<String, String> with(Map<String, String> options, String name, String value) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        changed.put(name, value);
        return changed;
    }

    /** Returns the requests with their service times, which are fixed here so that all policies get the same work. */
    private List<TimedRequest> arrivals() {
        RandomStream random = new RandomStream(1);
        long mean = Objects.requireNonNullElse(settings.serviceTime(), DEFAULT_SERVICE_NANOS);
        Distribution assumed = Distribution.exponential(mean);
        List<TimedRequest> arrivals = new ArrayList<>();
        for (ReplayWindow.Entry entry : entries) {
            long work = hasAssumedWork(entry) ? assumed.sample(random) : entry.work();
            byte[] key = entry.key().getBytes(ISO_8859_1);
            // ip_hash shortens the address itself, and its alternative needs the whole address.
            byte[] part = settings.placement().method().equals("ip_hash")
                    ? key
                    : input.hashedPart().apply(key);
            long at = entry.at() - entries.get(0).at();
            arrivals.add(new TimedRequest(at - at % MICROSECOND, work - work % MICROSECOND, new String(part, UTF_8)));
        }
        return arrivals;
    }

    boolean hasAssumedWork(ReplayWindow.Entry entry) {
        return settings.serviceTime() != null || entry.work() < 0;
    }

    /** Finds the fewest workers with which queues add no more than the tolerance to p50 and p99. */
    private static int fewestWorkers(ProxyScenario draft) {
        LatencyDistribution work =
                LatencyDistribution.of(draft.arrivals().stream().mapToLong(TimedRequest::workNanos));
        IntPredicate suffices = workers -> {
            LatencyDistribution latency =
                    latency(draft.withWorkers(workers).run(List.of()).run());
            return DoubleStream.of(0.5, 0.99)
                    .allMatch(rank -> latency.quantile(rank) <= (1 + TOLERANCE) * work.quantile(rank));
        };
        int enough = 1;
        while (enough < CpuConfig.MAX_CORES && !suffices.test(enough)) {
            enough *= 2;
        }
        for (int step = enough / 4; step > enough / 32; step /= 2) {
            enough -= suffices.test(enough - step) ? step : 0;
        }
        return enough;
    }

    private static LatencyDistribution latency(FinishedRun run) {
        return LatencyDistribution.of(run.requests().ledger().timed());
    }

    /**
     * Returns the server that slows down or dies, which is the busiest server of the user's baseline. A policy that hashes has its own
     * busiest server instead, because it would look immune if the user's server happened to own few keys.
     */
    String victim(String policy) {
        Result baseline = results.stream()
                .filter(result -> result.policy().equals(policy) && policy.endsWith("hash"))
                .findFirst()
                .orElse(results.get(0));
        return baseline.responses().mostLoaded();
    }

    private int positionOfVictim(String policy) {
        return scenario.servers().stream()
                .map(backend -> backend.server().name())
                .toList()
                .indexOf(victim(policy));
    }

    private Result run(String condition, String policy, Map<String, String> options) {
        List<String> set = new ArrayList<>(scenario.withOptions(options));
        List<Backend> servers = new ArrayList<>(scenario.servers());
        switch (condition) {
            case SLOW -> set.addAll(scenario.withSlow(positionOfVictim(policy)));
            case DEAD -> set.addAll(scenario.withDead(positionOfVictim(policy)));
            case ADDED -> {
                servers.add(backend(
                        added,
                        servers.get(positionOfVictim(results.get(0).policy())).flags()));
                set.addAll(scenario.withServers(servers));
            }
            default -> {}
        }
        ProxyScenario.Replay replay = scenario.run(set);
        FinishedRun run = replay.run();
        List<BackendLoad> loads = run.backends();
        RequestCounts counts = run.requests().ledger().counts();
        if (counts.decided() != entries.size()) {
            throw new IllegalStateException(
                    "the simulation ended after " + counts.decided() + " of " + entries.size() + " requests",
                    run.broken());
        }
        Double hitRate =
                BackendLoad.hitPercent(loads).map(percent -> percent / 100).orElse(null);
        return new Result(
                condition,
                policy,
                replay.set(),
                latency(run),
                counts.decided() - counts.ok(),
                responses(servers, condition.equals(DEAD) ? run.backendsSince(scenario.failureTime()) : loads),
                hitRate);
    }

    /** Counts the responses of each server. A backup server has a fair share only if it was used. */
    private static Load responses(List<Backend> servers, List<BackendLoad> loads) {
        Map<Member, Long> counts = new LinkedHashMap<>();
        for (BackendLoad load : loads) {
            Server server =
                    servers.get(Integer.parseInt(load.name().substring(1)) - 1).server();
            if (server.up() || load.requests() > 0) {
                counts.put(new Member(server.name(), server.weight()), load.requests() - load.failures());
            }
        }
        Members nodes = Members.of(0, List.copyOf(counts.keySet()));
        return new Load(
                nodes,
                nodes.list().stream()
                        .mapToLong(node -> counts.getOrDefault(node, 0L))
                        .toArray());
    }
}
