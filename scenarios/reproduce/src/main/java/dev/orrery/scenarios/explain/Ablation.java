package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.network.Delivery;
import java.util.ArrayList;
import java.util.List;

/**
 * The necessary faults of a failure, found by repeating the run without each fault, and without each pair of faults.
 *
 * @param faults the faults in the order of their execution
 * @param pairs the pairs of which at least one fault is necessary, although either can be omitted
 * @param pairsTried whether pairs were tried; with many faults there are too many pairs
 * @param deliveries the pinned deliveries without which the run does not fail
 */
public record Ablation(List<Single> faults, List<Pair> pairs, boolean pairsTried, List<Delivery> deliveries) {
    /** The maximum number of faults for which all pairs are tried. */
    static final int MAX_FOR_PAIRS = 16;

    /** The same for runs that take seconds. */
    private static final int MAX_FOR_PAIRS_OF_SLOW_RUNS = 4;

    /** Keeps copies of the lists. */
    public Ablation {
        faults = List.copyOf(faults);
        pairs = List.copyOf(pairs);
        deliveries = List.copyOf(deliveries);
    }

    /**
     * A fault.
     *
     * @param id the id in results and traces
     * @param necessary whether the run does not fail without it
     * @param without the missed thresholds, as measured in the run without it
     * @param values their rounded values, with lower bounds marked
     */
    public record Single(String id, boolean necessary, List<RunResult.Threshold> without, List<String> values) {
        Single(int fault, boolean necessary, RunResult rerun) {
            this(
                    Ablation.id(fault),
                    necessary,
                    rerun.thresholds(),
                    rerun.thresholds().stream().map(rerun.details()::valueOf).toList());
        }
    }

    /** The ids of two faults of which at least one is necessary. */
    public record Pair(String one, String other) {}

    /** Returns whether a fault is necessary, alone or as one of a pair. */
    public boolean implicates(String id) {
        return faults.stream().anyMatch(fault -> fault.necessary() && fault.id().equals(id))
                || pairs.stream()
                        .anyMatch(pair -> pair.one().equals(id) || pair.other().equals(id));
    }

    /** Returns "necessary", "unnecessary", or "interchangeable" for one of a pair. */
    public String verdict(String id) {
        boolean isNecessary = faults.stream()
                .anyMatch(fault -> fault.necessary() && fault.id().equals(id));
        return isNecessary ? "necessary" : implicates(id) ? "interchangeable" : "unnecessary";
    }

    /** Tries a scenario, whose faults have absolute times, without some of its faults. */
    static Ablation of(Scenario executed, RunVariations variations, boolean withPairs) {
        List<PlannedFault> all = executed.faults().faults();
        List<Single> singles = new ArrayList<>();
        for (int fault = 0; fault < all.size(); fault++) {
            RunResult rerun = without(executed, variations, fault, fault);
            singles.add(new Single(fault, !variations.fails(rerun), rerun));
        }
        List<Pair> pairs = new ArrayList<>();
        boolean tryPairs = withPairs
                && all.size() <= (executed.system().hooks().hasSlowRuns() ? MAX_FOR_PAIRS_OF_SLOW_RUNS : MAX_FOR_PAIRS);
        for (int one = 0; one < all.size() && tryPairs; one++) {
            for (int other = one + 1; other < all.size(); other++) {
                boolean bothOptional =
                        !singles.get(one).necessary() && !singles.get(other).necessary();
                if (bothOptional && !variations.fails(without(executed, variations, one, other))) {
                    pairs.add(new Pair(id(one), id(other)));
                }
            }
        }
        List<Delivery> necessary = executed.network().deliveries().stream()
                .filter(delivery -> !failsWithout(executed, variations, delivery))
                .toList();
        return new Ablation(singles, pairs, tryPairs, necessary);
    }

    /** Adds the thresholds of a complete run without each of its faults, which may include faults after the violation. */
    Ablation measuring(Scenario complete, RunVariations variations) {
        List<Single> singles = new ArrayList<>();
        for (int fault = 0; fault < complete.faults().faults().size(); fault++) {
            boolean isNecessary = fault < faults.size() && faults.get(fault).necessary();
            RunResult rerun = without(complete, variations, fault, fault);
            singles.add(new Single(fault, isNecessary, rerun));
        }
        return new Ablation(singles, pairs, pairsTried, deliveries);
    }

    private static boolean failsWithout(Scenario executed, RunVariations variations, Delivery delivery) {
        List<Delivery> left = new ArrayList<>(executed.network().deliveries());
        left.remove(delivery);
        return variations.fails(executed.withNetwork(executed.network().withDeliveries(left)), RunOptions.LEAN);
    }

    private static String id(int fault) {
        return "f" + (fault + 1);
    }

    private static RunResult without(Scenario executed, RunVariations variations, int one, int other) {
        List<PlannedFault> left = new ArrayList<>(executed.faults().faults());
        left.remove(other);
        if (one != other) {
            left.remove(one);
        }
        FaultPlan plan = new FaultPlan(left, null, executed.faults().heal());
        // Only a complete run has values for its thresholds.
        return variations
                .run(
                        executed.withFaults(plan),
                        RunOptions.LEAN.keepGoing(!executed.thresholds().isEmpty()))
                .result();
    }
}
