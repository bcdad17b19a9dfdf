package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.TwemproxyHash;
import dev.orrery.reports.nodes.BalancerSettings;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.keys.KeyCounts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One sentence of advice. It proposes another setting or algorithm only if the current one gives a node too many keys,
 * and does worse than an ideal hash function plausibly would. Any other win is luck, and does not carry over to tomorrow's keys.
 */
final class Recommendation {
    /** The max/mean of requests that counts as balanced, unless the user sets a threshold. */
    static final double DEFAULT_TARGET = 1.10;

    private static final double SMALL_GAIN = 0.1;
    private static final double LARGE_MOVE = 0.25;
    private static final int MAX_POINTS = 2_000_000;
    private static final int NGINX_POINTS_PER_WEIGHT = 160;

    private static final int SAMPLE_PER_NODE = 20_000;

    /** Four standard errors of a node's load in that sample. */
    private static final double SAMPLING_MARGIN = 0.03;

    /** The algorithms to suggest, because they are widely implemented. */
    private static final List<String> PORTABLE = List.of("rendezvous", "maglev");

    private final BalanceAnalysis analysis;
    private final Members nodes;
    private final double target;
    private final double now;
    private final boolean hasCaveats;

    /** The max/mean that a better placement should reach. */
    private final double reachable;

    private Recommendation(BalanceAnalysis analysis, double target, boolean hasCaveats) {
        this.hasCaveats = hasCaveats;
        this.analysis = analysis;
        this.nodes = analysis.current.nodes();
        this.target = target;
        this.now = analysis.usage().requests().maxOverMean();
        this.reachable = Math.max(target, analysis.skew.high());
    }

    /** Returns the advice for reaching a max/mean of requests. */
    static String of(BalanceAnalysis analysis, double target, List<Threshold.Verdict> verdicts, boolean hasCaveats) {
        return new Recommendation(analysis, target, hasCaveats).advice(verdicts);
    }

    private String advice(List<Threshold.Verdict> verdicts) {
        Optional<String> problem = Optional.ofNullable(problem());
        String advice = problem.orElseGet(() -> aboutEvenLoad(verdicts)) + failover();
        if (analysis.input.assumed()) {
            return "These nodes do not use hashing now, so this report does not describe their current load. If you switch to hashing: "
                    + advice;
        }
        return disruption()
                .filter(unused -> problem.isPresent() && analysis.input.then() != null)
                .map(disruption -> advice + " Also, " + disruption)
                .orElse(advice);
    }

    private String failover() {
        if (analysis.unprotected.isEmpty() || nodes.size() == 1) {
            return "";
        }
        return " To survive the failure of a server, "
                + (analysis.input.algorithm() == Algorithm.HAPROXY
                        ? "add 'check' to each server."
                        : "enable proxy_next_upstream or max_fails.");
    }

    /** Returns the advice if the load is uneven, in doubt or trivial; otherwise null. */
    private @Nullable String problem() {
        List<String> failed = analysis.input.group().failedMasters();
        if (hasCaveats && !failed.isEmpty()) {
            return "Restore or fail over " + String.join(", ", failed) + " first, because "
                    + percent((double) failed.stream()
                                    .mapToLong(analysis::requestsOn)
                                    .sum()
                            / analysis.keys.requests())
                    + " of the requests go to a failing master.";
        }
        if (nodes.size() == 1) {
            return "There is only one node, so there is nothing to balance.";
        }
        if (analysis.input.rules().boundsLoad() && now > target) {
            return "Your hash-balance-factor already moves requests off busy servers, which these loads do not show. Use --simulate to measure its effect.";
        }
        if (now > reachable && ownsTooManyKeys()) {
            return avalanche().or(this::betterSetting).or(this::betterAlgorithm).orElseGet(this::unevenPlacement);
        }
        if (now > target) {
            return aboutKeys();
        }
        Load planned = analysis.input.then() == null
                ? null
                : analysis.changes.get(0).movement().after().requests();
        if (planned != null && planned.maxOverMean() > target) {
            return "Check the planned change: max/mean is " + times(now) + " now, but afterwards "
                    + planned.mostLoaded()
                    + " gets " + times(planned.maxOverMean()) + " its fair share of requests, above the target of "
                    + times(target) + ".";
        }
        if (hasCaveats) {
            return "Resolve the warning about the configuration first. If its cause does not affect these keys, check a copy of the file without it.";
        }
        return null;
    }

    private String aboutEvenLoad(List<Threshold.Verdict> verdicts) {
        String balanced = "no node gets more than " + times(now) + " its fair share of requests";
        return disruption()
                .map(disruption -> "Plan changes with care: " + balanced + ", but " + disruption)
                .or(() -> verdicts.stream()
                        .filter(verdict -> !verdict.passed())
                        .findFirst()
                        .map(verdict -> "Check the exceeded threshold: " + balanced + ", but " + verdict.text() + "."))
                .orElseGet(() -> analysis.input.then() == null
                        ? (analysis.input.assumed()
                                        ? "The load would be even: "
                                        : analysis.unprotected.isEmpty() ? "Keep this setup: " : "The load is even: ")
                                + balanced + ", which is within the target of " + times(target) + "."
                        : "The planned change keeps the load within the target of " + times(target)
                                + ", so you only need to prepare for the "
                                + percent(analysis.changes.get(0).movement().fractionOfKeys()) + " of keys that move.");
    }

    /** Returns whether the busiest node's number of keys, rather than their popularity, explains a third of its excess. */
    private boolean ownsTooManyKeys() {
        int busiest = nodes.indexOf(analysis.usage().requests().mostLoaded());
        return analysis.usage().keys().relative(busiest) - 1 >= (now - 1) / 3;
    }

    private Optional<String> disruption() {
        return analysis.changes.stream()
                .filter(change -> change.movement().isDisruptive())
                .findFirst()
                .map(change -> "the change '" + change.name() + "' moves "
                        + percent(change.movement().fractionOfKeys())
                        + " of the keys where consistent hashing would move "
                        + percent(change.movement().minimum())
                        + (analysis.input.algorithm() == Algorithm.HAPROXY ? stableHaproxy() : "."));
    }

    private String stableHaproxy() {
        List<ProxyRules.Backend> servers = analysis.input.rules().backends();
        boolean hasIds = !servers.isEmpty()
                && servers.stream().allMatch(backend -> backend.server().id() != 0);
        return "; " + (analysis.input.hasRing() ? "" : "use hash-type consistent, and ")
                + (hasIds ? "keep each server's id." : "give each server a fixed id.");
    }

    private String aboutKeys() {
        KeyCounts keys = analysis.groups;
        int hottest = keys.hottest(1)[0];
        if (analysis.isKafkaNull(hottest)) {
            return "Remove the 'null' lines if they are records without a key, because a producer spreads such records over the partitions.";
        }
        boolean isSkewed = keys.requests(hottest) > 2.0 * keys.requests() / keys.size()
                || keys.requests(hottest) > Math.max(1, 0.1 * keys.requests());
        if (!isSkewed) {
            String bounded = ", or bounded loads (--algorithm bounded --size "
                    + Math.max(1, Math.round(100 * (target - 1))) + ") if these are all your keys";
            return "Use a larger sample"
                    + (analysis.input.algorithm() == analysis.input.group().product() ? "" : bounded) + ": with only "
                    + Format.count(keys.size(), "key") + ", even an ideal hash function gives up to "
                    + times(analysis.skew.high()) + ".";
        }
        String cause = analysis.skew.floor() > target
                ? "no algorithm gets below " + times(analysis.skew.floor()) + " while each "
                        + (analysis.hasGroups() ? "group" : "key") + " is on one node"
                : now > reachable
                        ? "several of them happen to share "
                                + analysis.usage().requests().mostLoaded()
                                + " and another hash would only reshuffle them"
                        : "even an ideal hash function gives " + times(analysis.skew.low()) + " to "
                                + times(analysis.skew.high()) + " on these keys";
        return "Spread the hot keys instead of changing the algorithm, because " + cause + ": "
                + (analysis.hasGroups()
                        ? "split, cache or replicate groups such as " + Format.key(keys.text(hottest))
                        : analysis.input.algorithm() == Algorithm.KAFKA
                                ? "split them with a suffix, if their records need not stay in order,"
                                : "cache or replicate them")
                + loadBound()
                + " to take " + percent(analysis.usage().requests().excessOver(target))
                + " of all requests off the nodes above " + times(target) + ".";
    }

    /** Returns the alternative of bounding the load per request, if the balancer can do that. */
    private String loadBound() {
        long factor = (long) Math.floor(100 * target + 1e-9);
        return switch (analysis.input.algorithm()) {
            // HAProxy ignores the factor without a ring, and rejects a factor of 100.
            case HAPROXY ->
                analysis.input.hasRing() && factor > 100 ? ", or set hash-balance-factor " + factor + "," : "";
            case ENVOY -> ", or set hash_balance_factor to " + factor + ",";
            case NGINX, TWEMPROXY, REDIS, KAFKA, KETAMA -> "";
            default -> ", or bound the load per request at " + times(target) + ",";
        };
    }

    /** Returns whether any node can serve any request, which rules out stores that own their keys. */
    private boolean isProxy() {
        return analysis.input.algorithm() != Algorithm.REDIS && analysis.input.algorithm() != Algorithm.KAFKA;
    }

    private Optional<String> betterSetting() {
        Placement placement = analysis.input.placement();
        return switch (analysis.input.algorithm()) {
            case RING ->
                smallest(
                        doublings(placement.table().size() / nodes.weight()),
                        1,
                        size -> Algorithm.RING.place(nodes, size),
                        size -> "Use " + Format.count(size) + " virtual nodes per node (--size " + size + ")");
            case NGINX, HAPROXY ->
                !analysis.input.hasRing()
                        ? Optional.empty()
                        : smallest(
                                doublings(1).subList(0, 8),
                                NGINX_POINTS_PER_WEIGHT,
                                factor -> placement.with(NodeChange.scaled(nodes, factor)),
                                factor -> "Multiply every weight by " + factor
                                        + " to get more virtual nodes on the ring");
            case ENVOY ->
                !analysis.input.hasRing()
                        ? Optional.empty()
                        : smallest(
                                doublings(placement.table().size()),
                                0,
                                size -> Algorithm.ENVOY.place(nodes, size),
                                size -> "Set minimum_ring_size to " + size);
            case REDIS ->
                smallest(
                        List.of(1),
                        0,
                        unused -> placement.with(nodes),
                        unused -> "Run redis-cli --cluster rebalance --cluster-use-empty-masters");
            case TWEMPROXY -> otherTwemproxyHash();
            default -> Optional.empty();
        };
    }

    /** Returns the powers of two that are clearly above the current setting. A lower setting can win only by luck. */
    private static List<Integer> doublings(double current) {
        return IntStream.iterate(2, setting -> setting <= MAX_POINTS, setting -> 2 * setting)
                .filter(setting -> setting >= 1.5 * current && setting <= Math.max(8192, 256 * current))
                .boxed()
                .toList();
    }

    /** Finds the smallest setting that is good enough, and whose successor is too, so that a lucky ring is not chosen. */
    private Optional<String> smallest(
            List<Integer> settings, int pointsPerUnit, IntFunction<Placement> placement, IntFunction<String> advice) {
        Optional<String> candidate = Optional.empty();
        Assignment sample = analysis.current.limitedTo(Math.max(Assignment.SAMPLE, SAMPLE_PER_NODE * nodes.size()));
        for (int setting : settings) {
            if (nodes.weight() * setting * pointsPerUnit > MAX_POINTS) {
                break;
            }
            Assignment tried;
            try {
                tried = sample.under(placement.apply(setting));
            } catch (IllegalArgumentException outOfRange) {
                break;
            }
            // A sample is enough to reject a poor setting. A good one is confirmed with all keys.
            if (sample.size() < analysis.current.size()
                    && tried.usage().keys().maxOverMean() > reachable + SAMPLING_MARGIN) {
                candidate = Optional.empty();
                continue;
            }
            tried = analysis.current.under(tried.placement());
            double result = tried.usage().requests().maxOverMean();
            if (result > reachable) {
                candidate = Optional.empty();
            } else if (candidate.isPresent()) {
                break;
            } else {
                candidate = Optional.of(withEffects(advice.apply(setting), tried));
            }
        }
        return candidate;
    }

    /** Tries HAProxy's avalanche step, without which similar keys get similar hashes. */
    private Optional<String> avalanche() {
        ChosenPlacement input = analysis.input;
        return Optional.ofNullable(input.group().settings())
                .filter(settings -> settings.equals(input.settings()))
                .flatMap(BalancerSettings::withAvalanche)
                .flatMap(settings -> {
                    Assignment tried = new Assignment(
                            analysis.keys, settings.place(input.group().servers(Algorithm.HAPROXY), null));
                    String directive = "hash-type " + settings.method() + " "
                            + settings.hash().replace('+', ' ');
                    return halvesExcess(tried)
                            ? Optional.of(withEffects("Set '" + directive + "'", tried))
                            : Optional.empty();
                });
    }

    private boolean halvesExcess(Assignment tried) {
        return tried.usage().requests().maxOverMean() - 1 < (now - 1) / 2;
    }

    /** Tries murmur, because twemproxy's default function gives similar keys similar hashes. */
    private Optional<String> otherTwemproxyHash() {
        Assignment tried = new Assignment(
                analysis.keys,
                analysis.input.placement(),
                key -> Integer.toUnsignedLong(
                        TwemproxyHash.MURMUR.of(analysis.input.hashedPart().apply(key))));
        return halvesExcess(tried) ? Optional.of(withEffects("Set 'hash: murmur'", tried)) : Optional.empty();
    }

    private String withEffects(String advice, Assignment tried) {
        double result = tried.usage().requests().maxOverMean();
        double moved = new Movement(analysis.current, tried).fractionOfKeys();
        return now - result < SMALL_GAIN && moved > LARGE_MOVE
                ? advice + " only if you can afford to move " + percent(moved) + " of the keys, because it only "
                        + lowers(result) + "."
                : advice + ", which " + lowers(result) + " and moves " + percent(moved) + " of the keys once"
                        + rest(result);
    }

    private Optional<String> betterAlgorithm() {
        if (analysis.ranking == null || !isProxy()) {
            return Optional.empty();
        }
        return analysis.ranking.entries().stream()
                .filter(entry ->
                        PORTABLE.contains(entry.name()) && !entry.isDisruptive() && entry.maxOverMean() <= reachable)
                .findFirst()
                .map(entry -> "Switch to a balancer or client with " + entry.name() + " hashing if you can, which "
                        + lowers(entry.maxOverMean()) + rest(entry.maxOverMean()));
    }

    private String lowers(double result) {
        return "lowers the highest load from " + times(now) + " to " + times(result) + " the fair share";
    }

    private String rest(double result) {
        return result > target && result <= reachable ? "; the remaining imbalance comes from the keys." : ".";
    }

    private String unevenPlacement() {
        return String.format(
                Locale.ROOT,
                "Look for uneven ownership of the hash space, or a hash function that suits these keys badly: %s gets %s its fair share of"
                        + " requests, while an ideal hash function rarely gives more than %s.",
                analysis.usage().requests().mostLoaded(),
                times(now),
                times(analysis.skew.high()));
    }
}
