package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The highest max/mean that the advice aims at, by the name of a load: the user's thresholds, and defaults for the other main loads. */
final class Goals {
    private static final double DEFAULT = 1.10;

    private final BalanceAnalysis analysis;
    private final Map<String, Double> asked = new LinkedHashMap<>();
    private final Map<String, Double> all = new LinkedHashMap<>();

    /** Whether the user also limits moves, bytes or the hit rate, at which no advice aims. */
    final boolean hasOtherThresholds;

    Goals(BalanceAnalysis analysis, List<LoadLimit> thresholds) {
        this.analysis = analysis;
        thresholds.forEach(each -> each.loads(analysis).forEach(load -> asked.merge(load, each.highest(), Math::min)));
        hasOtherThresholds = asked.remove("bytes") != null
                || thresholds.stream().anyMatch(each -> each.loads(analysis).isEmpty());
        all.put(analysis.demand(), DEFAULT);
        if (analysis.current.hasReplicas()) {
            all.put(LoadLimit.REPLICAS, DEFAULT);
        }
        all.putAll(asked);
    }

    double limit(String load) {
        return all.getOrDefault(load, DEFAULT);
    }

    /** Returns the lowest of the user's limits. */
    Optional<Map.Entry<String, Double>> strictest() {
        return asked.entrySet().stream().min(Map.Entry.comparingByValue());
    }

    /** Returns the highest load that misses its goal. The user's thresholds come first, and then the main load. */
    Optional<String> worstMiss(Map<String, Load> loads) {
        return all.keySet().stream()
                .filter(load -> value(loads, load) > limit(load))
                .max(Comparator.<String, Boolean>comparing(asked::containsKey)
                        .thenComparing(analysis.mainLoad()::equals)
                        .thenComparingDouble(load -> value(loads, load)));
    }

    /** Returns the max/mean that a good placement rarely exceeds with these keys. */
    double ideal(String load, Members nodes) {
        double ofKeys = analysis.current.isExact() ? 1 : analysis.idealKeys.high();
        return switch (load) {
            case LoadLimit.REQUESTS -> analysis.skew.high();
            case LoadLimit.REPLICAS ->
                ofKeys * analysis.current.replication().bestLoad(nodes).maxOverMean();
            default -> ofKeys;
        };
    }

    /** Returns whether chance explains the present load of keys or replicas. */
    boolean isLuck(String load) {
        double rare = analysis.current.isExact() ? 1 : analysis.idealKeys.limitOfLuck() / analysis.idealKeys.high();
        return analysis.load(load).maxOverMean() <= rare * ideal(load, analysis.current.nodes()) + 1e-9;
    }

    /** Returns whether the zones and weights of some nodes keep any algorithm from reaching the goal for replicas. */
    boolean isRuledOutBy(Members nodes) {
        return analysis.current.hasReplicas()
                && analysis.current.replication().bestLoad(nodes).maxOverMean() > limit(LoadLimit.REPLICAS) + 1e-9;
    }

    /** Returns the goal, or else what a good placement reaches. */
    double reachable(String load) {
        return Math.max(limit(load), ideal(load, analysis.current.nodes()));
    }

    /** Returns whether a placement is as good as a setting can be expected to make one load, the keys and replicas, and each load with a threshold. */
    boolean isReachedBy(Assignment tried, String focus) {
        Map<String, Load> loads = tried.loads();
        return all.keySet().stream()
                        .filter(load -> load.equals(focus) || !load.equals(LoadLimit.REQUESTS))
                        .allMatch(load -> value(loads, load) <= reachable(load))
                && holds(tried, loads, this::reachable);
    }

    /** Returns whether a placement meets the user's thresholds on loads. */
    boolean areMetBy(Assignment tried) {
        return holds(tried, tried.loads(), this::limit);
    }

    private boolean holds(Assignment tried, Map<String, Load> loads, ToDoubleFunction<String> limit) {
        Placement then = analysis.input.then();
        boolean holdsNow = holds(loads, limit);
        if (!holdsNow || then == null || asked.isEmpty()) {
            return holdsNow;
        }
        // A setting that multiplies the weights applies to the planned nodes too.
        Members planned = NodeChange.scaled(
                then.members(),
                tried.nodes().weight() / analysis.current.nodes().weight());
        try {
            return holds(tried.under(tried.placement().with(planned)).loads(), limit);
        } catch (IllegalArgumentException impossibleChange) {
            return false;
        }
    }

    private boolean holds(Map<String, Load> loads, ToDoubleFunction<String> limit) {
        return asked.keySet().stream()
                .allMatch(load -> loads.containsKey(load) && value(loads, load) <= limit.applyAsDouble(load));
    }

    /** Returns the max/mean of a load; 1 if a placement lacks it. */
    static double value(Map<String, Load> loads, String name) {
        Load load = loads.get(name);
        return load == null ? 1 : load.maxOverMean();
    }
}
