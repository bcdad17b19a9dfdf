package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.PlacementSettings;
import dev.orrery.algorithms.hashing.Server;
import dev.orrery.algorithms.hashing.ServerList;
import dev.orrery.algorithms.proxy.LoadBalancer;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import dev.orrery.sim.Progress;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The runs of {@code balance --simulate}: the user's policy and its alternatives, each under several conditions. */
public final class PolicyComparison {

    static final String BASELINE = "baseline";
    static final String SLOW = "slow server";
    static final String DEAD = "dead server";
    static final String ADDED = "extra server";
    static final String FAILING = "failing server";
    static final List<String> CONDITIONS = List.of(BASELINE, SLOW, DEAD, FAILING, ADDED);

    private static final long MICROSECOND = 1_000;
    private static final int MAX_SERVERS = 200;

    final ChosenPlacement input;
    final SimulationInput settings;
    final List<ReplayWindow.Entry> entries;
    final PoolModel pool;
    final List<ProxyScenario> scenarios;
    final Member added;

    /** The logged addresses, if they replace the configured host names. */
    private final List<Backend> resolved;

    /** The results by condition. The user's policy is the first in each condition. */
    final List<Prediction> results = new ArrayList<>();

    /**
     * Runs all simulations.
     *
     * @throws IllegalArgumentException if the configuration or the log cannot be simulated
     */
    public PolicyComparison(ChosenPlacement chosen, SimulationInput settings, Progress progress) {
        this.settings = settings;
        entries = settings.window().entries();
        List<String> logged = loggedServers(entries);
        // Containers that replace each other are not one pool.
        int quarter = (entries.size() + 3) / 4;
        boolean isFixed = Stream.of(0, entries.size() - quarter)
                .allMatch(from ->
                        loggedServers(entries.subList(from, from + quarter)).equals(logged));
        resolved = chosen.assumed() && isFixed ? chosen.group().backendsAt(logged) : List.of();
        input = resolved.isEmpty()
                ? chosen
                : chosen.with(settings.placement()
                        .place(ServerList.of(
                                resolved.stream().map(Backend::server).toList())));
        if (entries.isEmpty()) {
            throw new IllegalArgumentException(
                    settings.window().total() == 0
                            ? "--simulate needs ordinary requests, but the log has only upgraded connections (status 101)"
                            : "--simulate needs the time of each request: use an access log, or name the column with --log-format start=NAME");
        }
        if (settings.serviceTime() == null
                && entries.stream()
                        .allMatch(entry -> entry.logged().outcome() == Request.Outcome.FAILED
                                && entry.logged().duration() >= 0)) {
            throw new IllegalArgumentException(
                    "every request in the log failed, so its durations are not service times:"
                            + " use a log of normal operation, or add --service-time");
        }
        Map<String, Map<String, String>> policies = policies();
        pool = new PoolModel(entries, servers(), input, settings);
        scenarios = pool.scenarios(policies.values().iterator().next(), arrivals(entries));
        added = newServer();
        for (String condition : CONDITIONS) {
            policies.forEach((name, options) -> {
                progress.report(results.size(), (long) CONDITIONS.size() * policies.size());
                results.add(predict(scenarios, condition, name, options));
            });
        }
    }

    private static List<String> loggedServers(List<ReplayWindow.Entry> part) {
        return part.stream()
                .map(ReplayWindow.Entry::server)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private List<Backend> servers() {
        List<Backend> servers = resolved.isEmpty() ? input.group().rules().backends() : resolved;
        if (servers.isEmpty()) {
            servers = ServerList.of(input.placement().members()).members().given().stream()
                    .map(node -> backend(node, List.of()))
                    .toList();
        }
        if (servers.stream().map(each -> each.server().name()).distinct().count() < servers.size()) {
            throw new IllegalArgumentException(
                    "--simulate does not model a repeated server: use a copy of the file that lists each server once");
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
        boolean isTaken =
                servers().stream().anyMatch(backend -> backend.server().name().equals(node.name()));
        return isTaken ? new Member("new-" + node.name(), node.weight()) : node;
    }

    /** Returns the options of each policy by its name, starting with the user's policy. The others are in the product, or on the class path. */
    private Map<String, Map<String, String>> policies() {
        Map<String, String> common = input.group().rules().options();

        if (!resolved.isEmpty()) {
            common.put("retries", String.valueOf(input.group().rules().retriesAmong(resolved.size())));
        }
        long sentOnce = entries.stream().filter(ReplayWindow.Entry::isSentOnce).count();
        if (sentOnce > 0 && !"refused".equals(common.get("retry-on"))) {
            common.put("non-idempotent", String.valueOf((100 * sentOnce + entries.size() - 1) / entries.size()));
        }
        String factor = common.remove("balance-factor");
        String policy = input.isConfigured() ? common.getOrDefault("policy", "hash") : "hash";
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
        LoadBalancer.ownPolicies().forEach(name -> policies.put(name, with(common, "policy", name)));
        String first = factor != null && input.isConfigured() ? "bounded hash" : policy;
        Map<String, Map<String, String>> ordered = new LinkedHashMap<>();
        ordered.put(first, Objects.requireNonNull(policies.get(first)));
        if (input.group().product() == Algorithm.NGINX
                && !input.group().rules().backups().isEmpty()) {
            // nginx allows no backup server with these policies.
            policies.keySet().removeIf(name -> name.matches(".*hash|two-choices"));
        }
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

    /** Returns the times and keys of requests, starting at 0. */
    private List<TimedRequest> arrivals(List<ReplayWindow.Entry> part) {
        Map<String, String> keys = new LinkedHashMap<>();
        List<TimedRequest> arrivals = new ArrayList<>();
        for (ReplayWindow.Entry entry : part) {
            long at = entry.at() - part.get(0).at();
            String key = keys.computeIfAbsent(entry.key(), logged -> key(logged.getBytes(ISO_8859_1), keys.size()));
            arrivals.add(new TimedRequest(at - at % MICROSECOND, TimedRequest.NO_WORK, key));
        }
        return arrivals;
    }

    /** Returns what is hashed. URLs may hold secrets, so hypothetical hashing gets a pseudonym with the same owner. */
    private String key(byte[] logged, int number) {
        if (!input.assumed() || logged.length == 0) {
            // ip_hash shortens the address itself, and its alternative needs the whole address.
            return new String(
                    settings.placement().method().equals("ip_hash")
                            ? logged
                            : input.hashedPart().apply(logged),
                    UTF_8);
        }
        Placement ring = input.placement();
        Member owner = ring.owner(ring.hash(logged));
        return IntStream.range(0, 10 * MAX_SERVERS)
                .mapToObj(attempt -> "k" + number + "-" + attempt)
                .filter(key -> ring.owner(ring.hash(key.getBytes(UTF_8))).equals(owner))
                .findFirst()
                .orElse("k" + number);
    }

    /** Predicts the requests from a position on, with the servers and service times of the earlier requests alone. */
    Prediction predictFrom(int position) {
        PoolModel earlier = new PoolModel(entries.subList(0, position), servers(), input, settings);
        Map<String, String> options = scenarios.get(0).options();
        List<ProxyScenario> later = earlier.scenarios(options, arrivals(entries.subList(position, entries.size())));
        return predict(later, BASELINE, "", options);
    }

    private Prediction predict(
            List<ProxyScenario> variants, String condition, String policy, Map<String, String> options) {
        Stream<Run> runs = variants.stream().map(each -> run(each, condition, policy, options));
        return new Prediction(condition, policy, runs.toList());
    }

    /** Returns the results under a condition, starting with the user's policy. */
    List<Prediction> under(String condition) {
        return results.stream()
                .filter(result -> result.condition().equals(condition))
                .toList();
    }

    /** Returns the first policy that is near the best in every run with working, slow or dead servers. Faults on different servers are not compared. */
    Optional<String> winner() {
        String victim = victim(results.get(0).policy());
        List<Prediction> rivals = results.stream()
                .filter(each -> victim(each.policy()).equals(victim)
                        && !each.condition().equals(FAILING))
                .toList();
        Set<String> winners =
                new LinkedHashSet<>(rivals.stream().map(Prediction::policy).toList());
        for (Prediction own : rivals) {
            if (!under(own.condition()).stream().filter(rivals::contains).allMatch(own::keepsUpWith)) {
                winners.remove(own.policy());
            }
        }
        return winners.stream().findFirst();
    }

    Prediction of(String condition, String policy) {
        return under(condition).stream()
                .filter(result -> result.policy().equals(policy))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the number of replayed requests that the real proxy rejected. */
    long rejected() {
        return entries.stream().filter(ReplayWindow.Entry::isRejected).count();
    }

    /**
     * Returns the server that slows down or dies, which is the busiest server of the user's baseline. A policy that hashes has its own
     * busiest server instead, because it would look immune if the user's server happened to own few keys.
     */
    String victim(String policy) {
        Prediction baseline = results.stream()
                .filter(result -> result.policy().equals(policy) && policy.endsWith("hash"))
                .findFirst()
                .orElse(results.get(0));
        return baseline.likely().responses().mostLoaded();
    }

    private int positionOfVictim(String policy) {
        return servers().stream()
                .map(backend -> backend.server().name())
                .toList()
                .indexOf(victim(policy));
    }

    private Run run(ProxyScenario scenario, String condition, String policy, Map<String, String> options) {
        List<Machine> servers = new ArrayList<>(scenario.servers());
        if (condition.equals(SLOW)) {
            Machine victim = servers.get(positionOfVictim(policy));
            long percent = ProxyScenario.SLOWDOWN * victim.percent();
            servers.set(positionOfVictim(policy), new Machine(victim.backend(), victim.workers(), percent));
        } else if (condition.equals(ADDED)) {
            Machine like = servers.stream()
                    .filter(each -> each.backend().server().up())
                    .min(Comparator.comparing(
                            each -> Math.abs(each.backend().server().weight() - added.weight())))
                    .orElseThrow();
            servers.add(new Machine(backend(added, like.backend().flags()), like.workers(), like.percent()));
        }
        boolean hasFault = condition.equals(DEAD) || condition.equals(FAILING);
        return scenario.run(options, servers, hasFault ? positionOfVictim(policy) : -1, condition.equals(FAILING));
    }
}
