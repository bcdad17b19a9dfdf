package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.PoolConfig.Policy;
import dev.orrery.reports.balance.Prediction.Run;
import dev.orrery.reports.balance.ProxyScenario.Machine;
import dev.orrery.reports.balance.ProxyScenario.Variant;
import dev.orrery.reports.balance.ReplayWindow.Entry;
import dev.orrery.reports.balance.WarmCaches.State;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.nodes.ProxyRules.Backend;
import dev.orrery.sim.Progress;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.workload.TimedRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The runs of {@code balance --simulate}: the user's policy and its alternatives, each under several conditions, and a planned change. */
public final class PolicyComparison {
    static final String BASELINE = "baseline";
    static final String SLOW = "slow server";
    static final String DEAD = "dead server";
    static final String ADDED = "extra server";
    static final String FAILING = "failing server";
    static final String PLANNED = "planned change";
    private static final List<String> CONDITIONS = List.of(BASELINE, SLOW, DEAD, FAILING, ADDED);

    final ChosenPlacement input;
    final SimulationInput settings;

    /** The requests from which the model is inferred. */
    final List<Entry> entries;

    /** The requests that are simulated. With caches, the first half of the entries only warms them. */
    final List<Entry> replayed;

    final @Nullable WarmCaches caches;
    final PoolModel pool;
    final List<ProxyScenario> scenarios;
    final Member added;

    /** The user's policy, and then its alternatives. */
    final List<Policy> policies;

    /** The results by condition. The user's policy is the first in each condition. */
    final List<Prediction> results = new ArrayList<>();

    private final PoolConfig config;
    private final LoggedArrivals arrivals;

    /** The caches with which the runs of each policy start. */
    private final Map<Policy, State> warm = new LinkedHashMap<>();

    /**
     * Runs all simulations.
     *
     * @param replay the requests for the servers' caches; null if the servers have none
     * @throws IllegalArgumentException if the configuration or the log cannot be simulated
     */
    public PolicyComparison(
            ChosenPlacement input,
            KeyCounts keys,
            SimulationInput settings,
            @Nullable CacheReplay replay,
            Progress progress) {
        this.input = input;
        this.settings = settings;
        config = Objects.requireNonNull(input.simulated());
        entries = settings.window().entries();
        checkEntries();
        replayed = entries.subList(replay == null ? 0 : entries.size() / 2, entries.size());
        caches = replay == null
                ? null
                : new WarmCaches(new Routes(replay, keys, input.placement().members()), input, config, replayed);
        arrivals = new LoggedArrivals(input, caches);
        policies = config.policies(sharedOptions());
        policies.forEach(policy -> warm.put(policy, warmedBy(policy)));
        pool = new PoolModel(entries, config.servers(), input, settings, caches);
        scenarios = pool.scenarios(own().options(), arrivals.of(replayed, config));
        added = newServer();
        for (String condition : CONDITIONS) {
            for (Policy policy : policies) {
                progress.report(results.size(), (long) CONDITIONS.size() * policies.size());
                results.add(predict(scenarios, condition, policy));
            }
        }
        if (input.planned() != null) {
            results.add(predictPlanned(input.planned()));
        }
    }

    private void checkEntries() {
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
    }

    /** Returns the options that follow from the traffic and the caches, whatever the configuration. */
    private Map<String, String> sharedOptions() {
        Map<String, String> options = new LinkedHashMap<>();
        long sentOnce = entries.stream().filter(Entry::isSentOnce).count();
        if (sentOnce > 0) {
            options.put("non-idempotent", String.valueOf(Math.ceilDiv(100 * sentOnce, entries.size())));
        }
        if (caches != null) {
            options.put(
                    "cache-size",
                    String.valueOf(Math.min(Integer.MAX_VALUE, caches.replay.capacity(caches.replay.size))));
        }
        return options;
    }

    private State warmedBy(Policy policy) {
        if (caches == null) {
            return State.NONE;
        }
        return policy.equals(own()) && config.isConfigured() ? caches.asLogged() : caches.under(policy);
    }

    Policy own() {
        return policies.getFirst();
    }

    Prediction baseline() {
        return results.getFirst();
    }

    /** Returns whether a result is for the present policy and configuration. */
    boolean isOwn(Prediction row) {
        return row.policy().equals(own().name()) && !row.condition().equals(PLANNED);
    }

    /** Returns the change that a result stands for, if it differs from the baseline in one way. */
    String change(Prediction row) {
        String victim = victim(own().name());
        return switch (row.condition()) {
            case SLOW -> victim + " is " + ProxyScenario.SLOWDOWN + "x slower";
            case DEAD -> victim + " dies";
            case FAILING -> victim + " fails " + ProxyScenario.ERROR_PERCENT + "%";
            case ADDED -> added.name() + " joins";
            case PLANNED -> row.condition();
            default -> row.equals(baseline()) ? "no change" : describe(row.policy());
        };
    }

    /** Returns the policy that wrote the log. It differs from the user's policy if an option replaces it by hashing. */
    Policy logged() {
        String configured = input.group().rules().options().get("policy");
        return policies.stream()
                .filter(policy -> policy.hashing() == null && policy.name().equals(configured))
                .findFirst()
                .orElse(own());
    }

    /** Returns a policy's name, with the setting that a user needs to get the same result. */
    String describe(String policy) {
        return policies.stream()
                .filter(each -> each.name().equals(policy) && each.options().containsKey("balance-factor"))
                .map(each -> policy + " (factor " + each.options().get("balance-factor") + ")")
                .findFirst()
                .orElse(policy);
    }

    /** Returns the node that the rest of the report adds, under another name if a backup server already has that name. */
    private Member newServer() {
        Members nodes = input.placement().members();
        Member node = NodeChange.defaults(nodes).get(0).next().given().get(nodes.size());
        boolean isTaken = config.servers().stream()
                .anyMatch(backend -> backend.server().name().equals(node.name()));
        return isTaken ? new Member("new-" + node.name(), node.weight()) : node;
    }

    /** Returns the text of the user's scenario. Its caches start empty, so it has the requests that warm them too. */
    String scenarioText() {
        ProxyScenario whole = caches == null
                ? scenarios.getFirst()
                : pool.scenarios(own().options(), arrivals.of(entries, config)).getFirst();
        return whole.text(entries.size() - replayed.size());
    }

    /** Predicts the requests from a position on, with the servers and service times of the earlier requests alone. */
    Prediction predictFrom(int position) {
        PoolModel earlier = new PoolModel(entries.subList(0, position), config.servers(), input, settings, caches);
        List<TimedRequest> later = arrivals.of(entries.subList(position, entries.size()), config);
        return predict(earlier.scenarios(own().options(), later), BASELINE, logged());
    }

    private Prediction predict(List<ProxyScenario> variants, String condition, Policy policy) {
        State state = Objects.requireNonNull(warm.get(policy));
        List<Run> runs = new ArrayList<>();
        for (ProxyScenario scenario : variants) {
            List<Machine> servers = new ArrayList<>(scenario.servers());
            int victim = condition.equals(BASELINE) ? -1 : names(servers).indexOf(victim(policy.name()));
            if (condition.equals(SLOW)) {
                Machine slow = servers.get(victim);
                servers.set(
                        victim, new Machine(slow.backend(), slow.workers(), ProxyScenario.SLOWDOWN * slow.percent()));
            } else if (condition.equals(ADDED)) {
                Machine like = like(servers, added.weight());
                servers.add(like.as(PoolConfig.server(added, like.backend().flags())));
            }
            boolean hasFault = condition.equals(DEAD) || condition.equals(FAILING);
            runs.add(scenario.run(new Variant(
                    policy.options(),
                    servers,
                    hasFault ? victim : -1,
                    condition.equals(FAILING),
                    state.of(names(servers)))));
        }
        return new Prediction(condition, policy.name(), runs, state.cold());
    }

    /** Runs the planned configuration from the moment of the change. A remaining server keeps its speed, its workers and its cache. */
    private Prediction predictPlanned(PoolConfig planned) {
        Policy policy = planned.policies(sharedOptions()).getFirst();
        Iterator<Member> active =
                Objects.requireNonNull(input.then()).members().given().iterator();
        List<String> presentNames = planned.servers().stream()
                .map(backend -> backend.server().up()
                        ? active.next().name()
                        : backend.server().name())
                .toList();
        State state = Objects.requireNonNull(warm.get(own()));
        List<Run> runs = new ArrayList<>();
        for (ProxyScenario scenario : pool.scenarios(own().options(), arrivals.withRealKeys(replayed, planned))) {
            List<Machine> servers = new ArrayList<>();
            for (Backend backend : planned.servers()) {
                int present = names(scenario.servers()).indexOf(presentNames.get(servers.size()));
                Machine machine = present < 0
                        ? like(scenario.servers(), backend.server().weight())
                        : scenario.servers().get(present);
                servers.add(machine.as(backend));
            }
            runs.add(scenario.run(new Variant(policy.options(), servers, -1, false, state.of(presentNames))));
        }
        return new Prediction(PLANNED, policy.name(), runs, state.cold());
    }

    private static List<String> names(List<Machine> servers) {
        return servers.stream()
                .map(machine -> machine.backend().server().name())
                .toList();
    }

    /** Returns the active server that a new server of some weight resembles. */
    private static Machine like(List<Machine> servers, double weight) {
        return servers.stream()
                .filter(each -> each.backend().server().up())
                .min(Comparator.comparing(
                        each -> Math.abs(each.backend().server().weight() - weight)))
                .orElseThrow();
    }

    /** Returns the results under a condition, starting with the user's policy. */
    List<Prediction> under(String condition) {
        return results.stream()
                .filter(result -> result.condition().equals(condition))
                .toList();
    }

    Prediction of(String condition, String policy) {
        return under(condition).stream()
                .filter(result -> result.policy().equals(policy))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the number of replayed requests that the real proxy rejected. */
    long rejected() {
        return replayed.stream().filter(Entry::isRejected).count();
    }

    /**
     * Returns the server that slows down or dies, which is the busiest server of the user's baseline. A policy that hashes has its own
     * busiest server instead, because it would look immune if the user's server happened to own few keys.
     */
    String victim(String policy) {
        return (policy.endsWith("hash") ? of(BASELINE, policy) : baseline())
                .likely()
                .responses()
                .mostLoaded();
    }

    /** Returns the fraction of the requests that fail while a condition holds. */
    double errorRate(Prediction result) {
        long errors = result.likely().errors();
        if (!List.of(DEAD, FAILING).contains(result.condition())) {
            return (double) errors / replayed.size();
        }
        // The requests before a failure have their share of the baseline's errors.
        long usual = Math.min(errors, of(BASELINE, result.policy()).likely().errors());
        double before = ProxyScenario.BEFORE_FAILURE;
        return Math.min(1, (errors - before * usual) / (1 - before) / replayed.size());
    }

    /** Returns the origin load over time, relative to the user's baseline. It is empty without caches, or if the log does not fill them. */
    List<OriginRequests.Point> originLoad(Prediction result) {
        OriginRequests own = result.likely().origin();
        OriginRequests usual = baseline().likely().origin();
        return own == null
                        || usual == null
                        || result.hits().isTooCold()
                        || baseline().hits().isTooCold()
                ? List.of()
                : own.over(usual);
    }
}
