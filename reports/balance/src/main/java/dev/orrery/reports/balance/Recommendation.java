package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.nodes.ProxyRules;
import dev.orrery.reports.text.Format;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The advice of a report, in at most three lines. It is a change that was tried on the keys, with its result and its cost, or
 * else a statement of the cause.
 *
 * <p>It proposes another setting or algorithm only if the current placement does worse than an ideal hash function plausibly
 * would. Any other win is luck, and does not carry over to tomorrow's keys.
 */
final class Recommendation {
    /** The maximum length of a name from the input, with which the advice fits into its lines. */
    private static final int MAX_NAME = 50;

    /** The gain in max/mean that is worth spreading keys, unless a threshold needs it. */
    private static final double MIN_GAIN = 0.05;

    private final BalanceAnalysis analysis;
    private final Members nodes;
    private final Goals goals;

    /** The name of the load that the advice is about. */
    private final String load;

    private final double target;
    private final double now;
    private final SettingSearch search;
    private final @Nullable HitRates hitRates;

    private Recommendation(BalanceAnalysis analysis, Goals goals, @Nullable HitRates hitRates) {
        this.hitRates = hitRates;
        this.analysis = analysis;
        this.nodes = analysis.current.nodes();
        this.goals = goals;
        load = goals.worstMiss(analysis.loads).orElse(analysis.mainLoad());
        target = goals.limit(load);
        now = analysis.load(load).maxOverMean();
        search = new SettingSearch(analysis, goals, load);
    }

    static String of(
            BalanceAnalysis analysis,
            Goals goals,
            @Nullable HitRates hitRates,
            List<LoadLimit.Result> verdicts,
            boolean hasCaveats) {
        return new Recommendation(analysis, goals, hitRates).advice(verdicts, hasCaveats);
    }

    /** Returns the advice for the most important finding. */
    private String advice(List<LoadLimit.Result> verdicts, boolean hasCaveats) {
        Members lastNodes = Objects.requireNonNullElse(analysis.input.then(), analysis.input.placement())
                .members();
        if (hasCaveats && !analysis.input.group().failedMasters().isEmpty()) {
            return failedMasters();
        } else if (nodes.size() == 1) {
            return "There is only one node, so there is nothing to balance.";
        } else if (goals.isRuledOutBy(lastNodes)) {
            return unevenCapacity(lastNodes);
        } else if (now > target && !goals.isRuledOutBy(nodes)) {
            return imbalance();
        }
        Optional<WhatIf> plan = analysis.changes.stream().findFirst().filter(_ -> analysis.input.then() != null);
        return plan.flatMap(this::unevenPlan)
                .or(() -> Optional.of("The real load may differ from the model: see the warning.")
                        .filter(_ -> hasCaveats))
                .or(this::disruptiveChange)
                .or(() -> missedThreshold(verdicts))
                .or(() -> plan.map(this::evenPlan))
                .orElseGet(this::evenLoad);
    }

    private String imbalance() {
        SettingSearch.Change whole = analysis.ungrouped;
        boolean isBounded = analysis.input.rules().boundsLoad();
        if (whole != null && !isBounded && search.halvesExcess(whole.result()) && hasLargeGroups()) {
            return withEffects(whole);
        } else if (!load.equals(LoadLimit.REQUESTS)) {
            return goals.isLuck(load) ? fewKeys() : poorPlacement();
        } else if (isBounded) {
            return "Your hash-balance-factor already moves requests off busy servers, which these loads do not show."
                    + " To measure its effect, add --simulate.";
        }
        return spreadsKeysPoorly() ? poorPlacement() : hotKeys().orElseGet(this::fewKeys);
    }

    /** Returns whether placing the keys of each group separately can win by more than luck. */
    private boolean hasLargeGroups() {
        return load.equals(LoadLimit.REQUESTS)
                ? now > analysis.wholeSkew.high()
                : analysis.idealKeys.typical() > target;
    }

    /** Returns whether the keys are more uneven than luck explains, and matter beside their popularity. Neither depends on where the hot keys land. */
    private boolean spreadsKeysPoorly() {
        double keys = analysis.usage().keys().maxOverMean();
        return keys > analysis.idealKeys.limitOfLuck()
                && keys - 1 >= (analysis.skew.typical() - 1) / 2
                && now > goals.reachable(load);
    }

    private String poorPlacement() {
        return search.find()
                .map(this::withEffects)
                .orElseGet(() -> load.equals(LoadLimit.REPLICAS) && goals.isLuck(LoadLimit.KEYS)
                        ? "The first nodes of the keys follow the weights, but the further replicas do not."
                        : "None of the settings that were tried evens out the load. " + idealHash());
    }

    private String fewKeys() {
        return search.boundedLoads().map(this::withEffects).orElseGet(this::idealHash);
    }

    private String idealHash() {
        double ideal = goals.ideal(load, nodes);
        String unit = analysis.isKeyless ? "generated key" : analysis.hasGroups() ? "group" : "key";
        String basis = analysis.current.isExact() ? "the whole hash space" : Format.count(analysis.groups.size(), unit);
        return "On " + basis + ", an ideal hash function gives up to " + times(ideal) + " the fair share of " + load
                + (now <= ideal ? ", so chance explains your " : ". Your placement gives ") + times(now) + ".";
    }

    private Optional<String> hotKeys() {
        HotKeySpread spread = HotKeySpread.toReach(analysis.current, target);
        boolean helps = spread.maxOverMean() <= target || search.halvesExcess(spread.maxOverMean());
        if (!helps
                || (now - spread.maxOverMean() < MIN_GAIN && goals.strictest().isEmpty())) {
            return Optional.empty();
        }
        if (analysis.isKafkaNull(analysis.groups.hottest(1)[0])) {
            return Optional.of("The hottest key is 'null'. If these are records without a key, a producer spreads them"
                    + " over the partitions, and this report overstates the imbalance.");
        }
        String keys = spread.keys() == 1 ? "key" : Format.count(spread.keys(), "key");

        return Optional.of("Spread the hottest " + keys + " (" + percent(spread.fraction())
                + " of requests) evenly over all nodes, which " + lowersTo(spread.maxOverMean()) + ". "
                + costOfSpreading(spread.keys()));
    }

    private String costOfSpreading(int keys) {
        if (hitRates != null) {
            return "The hit rate is then " + hitRates.spreading(keys).text() + " instead of "
                    + hitRates.now().text() + ".";
        }
        return analysis.input.algorithm() == Algorithm.KAFKA
                ? "The records of a spread key lose their order."
                : "Every node then stores a copy of each spread key, and a write must update all copies.";
    }

    private String withEffects(SettingSearch.Change change) {
        double moved = Movement.ofReplicas(analysis.current, change.result()).fractionOfKeys();
        String thresholds = !goals.areMetBy(change.result())
                ? " That does not meet your thresholds."
                : goals.hasOtherThresholds ? " It may miss your other limits." : "";
        return change.instruction() + ", which "
                + lowersTo(Goals.value(change.result().loads(), load)) + " and moves " + percent(moved) + " of the "
                + analysis.movedItems() + " once." + thresholds;
    }

    private String lowersTo(double result) {
        return "lowers max/mean" + (load.equals(analysis.mainLoad()) ? "" : " of " + load) + " from " + times(now)
                + " to " + times(result);
    }

    private String failedMasters() {
        List<String> failed = analysis.input.group().failedMasters();
        long requests = failed.stream().mapToLong(analysis::requestsOn).sum();
        return percent(requests, analysis.keys.requests()) + " of the requests go to a failing master: "
                + brief(String.join(", ", failed)) + ".";
    }

    private String unevenCapacity(Members some) {
        Replication replication = analysis.current.replication();
        Load best = replication.bestLoad(some);
        Load withoutZones = new Replication(replication.count(), false).bestLoad(some);
        String cause = best.maxOverMean() > withoutZones.maxOverMean() + 1e-6
                ? "The zones have unequal capacity, and a key's replicas are in different zones, so "
                : "The weights are uneven, and a node stores at most one replica of a key, so ";
        return cause + brief(best.mostLoaded()) + " must store " + times(best.maxOverMean()) + " its fair share"
                + (analysis.input.then() == null ? "" : " after the change") + ", whatever the algorithm.";
    }

    private Optional<String> unevenPlan(WhatIf plan) {
        return goals.worstMiss(plan.loads())
                .map(name -> "The planned change misses the target of " + times(goals.limit(name)) + ": max/mean of "
                        + name + " is " + times(analysis.load(name).maxOverMean()) + " now, and "
                        + times(Goals.value(plan.loads(), name))
                        + " afterwards. For advice on the planned nodes, give them as --nodes.");
    }

    private Optional<String> disruptiveChange() {
        return analysis.changes.stream()
                .filter(change -> change.replicas().isDisruptive())
                .findFirst()
                .map(change -> "The change '" + brief(change.name()) + "' moves "
                        + percent(change.replicas().fractionOfKeys()) + " of the " + analysis.movedItems()
                        + ", where the minimum is " + percent(change.replicas().minimum()) + "." + causeInHaproxy());
    }

    private String causeInHaproxy() {
        if (analysis.input.algorithm() != Algorithm.HAPROXY) {
            return "";
        } else if (!analysis.input.hasRing()) {
            return " With hash-type map-based, a key's server depends on the total weight.";
        }
        List<ProxyRules.Backend> servers = analysis.input.rules().backends();
        boolean hasIds = !servers.isEmpty()
                && servers.stream().allMatch(backend -> backend.server().id() != 0);
        return hasIds ? "" : " Without a fixed id, a server's keys depend on its position in the backend.";
    }

    private Optional<String> missedThreshold(List<LoadLimit.Result> verdicts) {
        return verdicts.stream()
                .filter(verdict -> !verdict.passed())
                .findFirst()
                .map(missed -> "A threshold is not met: " + Format.brief(missed.text(), 4 * MAX_NAME) + ".");
    }

    private String evenPlan(WhatIf plan) {
        return "The planned change keeps the load within the target of " + times(target) + ", and moves "
                + percent(plan.replicas().fractionOfKeys()) + " of the " + analysis.movedItems() + ".";
    }

    private String evenLoad() {
        return (analysis.unprotected.isEmpty() ? "Keep this setup" : "The load is even") + ": no node gets more than "
                + times(now) + " its fair share of " + load + ", which is within the target of " + times(target) + ".";
    }

    private static String brief(String name) {
        return Format.brief(name, MAX_NAME);
    }
}
