package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.reports.text.Format;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * One sentence of advice. It proposes another setting or algorithm only if the current one gives a node too many keys,
 * and does worse than an ideal hash function plausibly would. Any other win is luck, and does not carry over to tomorrow's keys.
 */
final class Recommendation {
    private static final double SMALL_GAIN = 0.1;
    private static final double LARGE_MOVE = 0.25;

    private final BalanceAnalysis analysis;
    private final Members nodes;
    private final Goals goals;

    /** The name of the load that the advice is about. */
    private final String load;

    private final double target;
    private final double now;
    private final boolean hasCaveats;
    private final List<LoadLimit.Result> missed;
    private final SettingSearch search;

    private Recommendation(BalanceAnalysis analysis, Goals goals, List<LoadLimit.Result> verdicts, boolean hasCaveats) {
        this.missed = verdicts.stream().filter(verdict -> !verdict.passed()).toList();
        this.hasCaveats = hasCaveats;
        this.analysis = analysis;
        this.nodes = analysis.current.nodes();
        this.goals = goals;
        load = goals.worstMiss(analysis.loads).orElse(analysis.mainLoad());
        target = goals.limit(load);
        now = analysis.load(load).maxOverMean();
        search = new SettingSearch(analysis, goals, load);
    }

    static String of(BalanceAnalysis analysis, Goals goals, List<LoadLimit.Result> verdicts, boolean hasCaveats) {
        return new Recommendation(analysis, goals, verdicts, hasCaveats).advice();
    }

    /** The most important finding about the load. */
    private enum Finding {
        FAILED_MASTER,
        ONE_NODE,
        ALREADY_BOUNDED,
        UNEVEN_CAPACITY,
        GROUPED_KEYS,
        POOR_PLACEMENT,
        NULL_KEYS,
        HOT_KEYS,
        FEW_KEYS,
        UNEVEN_PLAN,
        DOUBTFUL_INPUT,
        DISRUPTIVE_CHANGE,
        MISSED_THRESHOLD,
        EVEN_PLAN,
        EVEN
    }

    private Finding decide() {
        boolean hasPlan = analysis.input.then() != null;
        if (hasCaveats && !analysis.input.group().failedMasters().isEmpty()) {
            return Finding.FAILED_MASTER;
        } else if (nodes.size() == 1) {
            return Finding.ONE_NODE;
        } else if (goals.isRuledOutBy(lastNodes())) {
            return Finding.UNEVEN_CAPACITY;
        } else if (now > target && !goals.isRuledOutBy(nodes)) {
            return causeOfImbalance();
        } else if (hasPlan && goals.worstMiss(plan().loads()).isPresent()) {
            return Finding.UNEVEN_PLAN;
        } else if (hasCaveats) {
            return Finding.DOUBTFUL_INPUT;
        } else if (disruption().isPresent()) {
            return Finding.DISRUPTIVE_CHANGE;
        } else if (!missed.isEmpty()) {
            return Finding.MISSED_THRESHOLD;
        }
        return hasPlan ? Finding.EVEN_PLAN : Finding.EVEN;
    }

    private Finding causeOfImbalance() {
        SettingSearch.Change whole = analysis.ungrouped;
        // Unless the groups are large, placing their keys separately can win only by luck.
        if (whole != null
                && !analysis.input.rules().boundsLoad()
                && search.halvesExcess(whole.result())
                && (load.equals(LoadLimit.REQUESTS)
                        ? now > analysis.wholeSkew.high()
                        : analysis.idealKeys.typical() > target)) {
            return Finding.GROUPED_KEYS;
        } else if (!load.equals(LoadLimit.REQUESTS)) {
            return goals.isLuck(load) ? Finding.FEW_KEYS : Finding.POOR_PLACEMENT;
        } else if (analysis.input.rules().boundsLoad()) {
            return Finding.ALREADY_BOUNDED;
        } else if (spreadsKeysPoorly()) {
            return Finding.POOR_PLACEMENT;
        }
        KeyCounts keys = analysis.groups;
        int hottest = keys.hottest(1)[0];
        boolean isHot = keys.requests(hottest) > 2.0 * keys.requests() / keys.size()
                || keys.requests(hottest) > Math.max(1, 0.1 * keys.requests());
        return analysis.isKafkaNull(hottest) ? Finding.NULL_KEYS : isHot ? Finding.HOT_KEYS : Finding.FEW_KEYS;
    }

    /** Returns the planned nodes, or else the present nodes. */
    private Members lastNodes() {
        return Objects.requireNonNullElse(analysis.input.then(), analysis.input.placement())
                .members();
    }

    private BalanceAnalysis.WhatIf plan() {
        return analysis.changes.get(0);
    }

    private String advice() {
        Finding finding = decide();
        String advice = sentence(finding) + failover();

        return disruption()
                .filter(unused -> finding != Finding.DISRUPTIVE_CHANGE && analysis.input.then() != null)
                .map(disruption -> advice + " Also, " + disruption)
                .orElse(advice);
    }

    private String sentence(Finding finding) {
        String balanced = "no node gets more than " + times(now) + " its fair share of " + load;
        return switch (finding) {
            case FAILED_MASTER -> failedMasters();
            case ONE_NODE -> "There is only one node, so there is nothing to balance.";
            case ALREADY_BOUNDED ->
                "Your hash-balance-factor already moves requests off busy servers, which these loads do not show. Use --simulate to measure its effect.";
            case UNEVEN_CAPACITY -> unevenCapacity(lastNodes());
            case GROUPED_KEYS -> withEffects(Objects.requireNonNull(analysis.ungrouped));
            case POOR_PLACEMENT -> search.find().map(this::withEffects).orElseGet(this::unevenPlacement);
            case NULL_KEYS ->
                "Remove the 'null' lines if they are records without a key, because a producer spreads such records over the partitions.";
            case HOT_KEYS -> hotKeys(analysis.groups);
            case FEW_KEYS -> fewKeys(analysis.groups);
            case UNEVEN_PLAN -> unevenPlan(goals.worstMiss(plan().loads()).orElseThrow());
            case DOUBTFUL_INPUT ->
                "Resolve the warning about the configuration first. If its cause does not affect these keys, check a copy of the file without it.";
            case DISRUPTIVE_CHANGE ->
                "Plan changes with care: " + balanced + ", but " + disruption().orElseThrow();
            case MISSED_THRESHOLD ->
                "Check the exceeded threshold: " + balanced + ", but "
                        + missed.get(0).text() + ".";
            case EVEN_PLAN ->
                "The planned change keeps the load within the target of " + times(target)
                        + ", so you only need to prepare for the "
                        + percent(plan().replicas().fractionOfKeys()) + " of " + analysis.movedItems() + " that move.";
            case EVEN ->
                (analysis.unprotected.isEmpty() ? "Keep this setup: " : "The load is even: ") + balanced
                        + ", which is within the target of " + times(target) + ".";
        };
    }

    private String failedMasters() {
        List<String> failed = analysis.input.group().failedMasters();
        double requests =
                (double) failed.stream().mapToLong(analysis::requestsOn).sum();
        return "Restore or fail over " + String.join(", ", failed) + " first, because "
                + percent(requests / analysis.keys.requests()) + " of the requests go to a failing master.";
    }

    private String unevenPlan(String name) {
        Load planned = Objects.requireNonNull(plan().loads().get(name));
        double limit = goals.limit(name);
        return "Check the planned change: max/mean is "
                + times(analysis.load(name).maxOverMean()) + " now, but afterwards " + planned.mostLoaded()
                + " gets " + times(planned.maxOverMean()) + " its fair share of " + name + ", "
                + (times(planned.maxOverMean()).equals(times(limit)) ? "just " : "") + "above the target of "
                + times(limit) + ". For advice on the planned nodes, give them as --nodes.";
    }

    private String unevenCapacity(Members some) {
        Load best = analysis.current.replication().bestLoad(some);
        Member worst = some.get(some.indexOf(best.mostLoaded()));
        boolean byZone = best.maxOverMean()
                > new Replication(analysis.current.replication().count(), false)
                                .bestLoad(some)
                                .maxOverMean()
                        + 1e-6;
        return (byZone
                        ? "Give the zones equal capacity: with replicas in different zones, " + worst.name()
                                + " in zone " + worst.zone()
                        : "Even out the weights or add nodes: a node stores at most one replica of a key, so "
                                + worst.name())
                + " must store " + times(best.maxOverMean()) + " its fair share"
                + (analysis.input.then() == null ? "" : " after the change") + ", whatever the algorithm.";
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

    /** Returns whether the keys are more uneven than luck explains, and matter beside their popularity. Neither depends on where the hot keys land. */
    private boolean spreadsKeysPoorly() {
        double keys = analysis.usage().keys().maxOverMean();
        return keys > analysis.idealKeys.limitOfLuck()
                && keys - 1 >= (analysis.skew.typical() - 1) / 2
                && now > goals.reachable(load);
    }

    private Optional<String> disruption() {
        return analysis.changes.stream()
                .filter(change -> change.replicas().isDisruptive())
                .findFirst()
                .map(change -> "the change '" + change.name() + "' moves "
                        + percent(change.replicas().fractionOfKeys())
                        + " of the " + analysis.movedItems() + " where the minimum is "
                        + percent(change.replicas().minimum())
                        + (analysis.input.algorithm() == Algorithm.HAPROXY ? stableHaproxy() : "."));
    }

    private String stableHaproxy() {
        List<ProxyRules.Backend> servers = analysis.input.rules().backends();
        boolean hasIds = !servers.isEmpty()
                && servers.stream().allMatch(backend -> backend.server().id() != 0);
        return "; " + (analysis.input.hasRing() ? "" : "use hash-type consistent, and ")
                + (hasIds ? "keep each server's id." : "give each server a fixed id.");
    }

    private String fewKeys(KeyCounts keys) {
        String bounded = search.boundedLoads()
                .map(change -> ", or " + change.instruction() + " if these are all your keys")
                .orElse("");
        return (analysis.isKeyless ? "Add --keys" : "Use a larger sample" + bounded) + ": with only "
                + Format.count(keys.size(), "key") + ", " + luck() + ".";
    }

    private String luck() {
        return "even an ideal hash function gives up to " + times(goals.ideal(load, nodes));
    }

    private String hotKeys(KeyCounts keys) {
        int hottest = keys.hottest(1)[0];
        String cause = analysis.skew.floor() > target
                ? "no algorithm gets below " + times(analysis.skew.floor()) + " while each "
                        + (analysis.hasGroups() ? "group" : "key") + " is on one node"
                : now > goals.reachable(load)
                        ? "they happen to be on " + analysis.usage().requests().mostLoaded()
                                + " and another hash would only reshuffle them"
                        : "even an ideal hash function gives " + times(analysis.skew.low()) + " to "
                                + times(analysis.skew.high()) + " on these keys";
        return "Spread the hot keys instead of changing the algorithm, because " + cause + ": "
                + (analysis.hasGroups()
                        ? "split, cache or replicate groups such as " + Format.key(analysis.label(keys, hottest))
                        : analysis.input.algorithm() == Algorithm.KAFKA
                                ? "split them with a suffix, if their records need not stay in order"
                                : "cache or replicate them")
                + loadBound()
                + ". The excess of the nodes above " + times(target) + " is "
                + percent(analysis.usage().requests().excessOver(target)) + " of all requests.";
    }

    /** Returns the alternative of bounding the load per request, if the balancer can do that. */
    private String loadBound() {
        long factor = (long) Math.floor(100 * target + 1e-9);
        return switch (analysis.input.algorithm() instanceof Algorithm builtIn ? builtIn : Algorithm.RING) {
            // HAProxy ignores the factor without a ring, and rejects a factor of 100.
            case HAPROXY -> analysis.input.hasRing() && factor > 100 ? ", or set hash-balance-factor " + factor : "";
            case ENVOY -> ", or set hash_balance_factor to " + factor;
            case NGINX, TWEMPROXY, REDIS, KAFKA, KETAMA -> "";
            default ->
                factor > 100
                        ? ", or bound the requests per server, as HAProxy's hash-balance-factor " + factor + " does"
                        : "";
        };
    }

    private String withEffects(SettingSearch.Change change) {
        double result = Goals.value(change.result().loads(), load);
        double fraction = Movement.ofReplicas(analysis.current, change.result()).fractionOfKeys();
        String moved = percent(fraction) + " of the " + analysis.movedItems();
        boolean isCostly = missed.isEmpty() && now - result < SMALL_GAIN && fraction > LARGE_MOVE;
        if (isCostly) {
            return change.instruction() + " only if you can afford to move " + moved + ", because it only "
                    + lowers(result) + ".";
        }
        return change.instruction() + ", which " + lowers(result) + " and moves " + moved + " once"
                + (result > target && result <= goals.reachable(load) && !change.equals(analysis.ungrouped)
                        ? "; the remaining imbalance comes from the keys, on which " + luck() + "."
                        : ".")
                + (!goals.areMetBy(change.result())
                        ? " That does not meet your thresholds."
                        : goals.hasOtherThresholds ? " It may miss your other limits." : "");
    }

    private String lowers(double result) {
        return "lowers the highest load" + (analysis.current.hasReplicas() ? " of " + load : "") + " from " + times(now)
                + " to " + times(result) + " the fair share";
    }

    private String unevenPlacement() {
        if (load.equals(LoadLimit.REPLICAS) && goals.isLuck(LoadLimit.KEYS)) {
            return "Even out the weights and zones: the first nodes of the keys follow them, but the further replicas do not, so "
                    + analysis.load(load).mostLoaded() + " gets " + times(now) + " its fair share.";
        }
        return String.format(
                Locale.ROOT,
                "Look for uneven ownership of the hash space, or a hash function that suits these keys badly: %s gets %s its fair share of"
                        + " %s, while an ideal hash function rarely gives more than %s.",
                analysis.load(load).mostLoaded(),
                times(now),
                load,
                times(goals.ideal(load, nodes)));
    }
}
