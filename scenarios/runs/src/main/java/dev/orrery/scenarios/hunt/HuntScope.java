package dev.orrery.scenarios.hunt;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.system.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The parts of a scenario that the variations of its hunt do not test.
 *
 * @param set the options that a hunt would vary if the scenario did not set them
 * @param fixed the options for which the system or the workload declares no other safe values
 * @param skipped the checks and thresholds whose limits are meant for the scenario's own load and faults, and which only the seeds that
 *     run as written judge
 */
public record HuntScope(List<String> set, List<String> fixed, List<String> skipped) {
    /** Returns the scope of a scenario's hunt. */
    public static HuntScope of(Scenario scenario) {
        boolean reliesOnTiming =
                scenario.system().hooks().reliesOnTiming(scenario.system().options());
        boolean staysLive = DrawnDurations.needsRecovery(scenario);
        boolean keepsHeal = scenario.faults().heal() != null && (reliesOnTiming || staysLive);
        List<String> set = new ArrayList<>();
        List<String> fixed = new ArrayList<>();
        for (OptionOwner owner : OptionOwner.values()) {
            for (Option<?> option : owner.declared(scenario)) {
                boolean hasValues = Variation.hasSafeValues(option, scenario, keepsHeal);
                if (!hasValues && (reliesOnTiming || !DrawnDurations.mayDraw(option, staysLive))) {
                    fixed.add(option.name());
                } else if (!owner.isOpen(scenario, option)) {
                    set.add(option.name());
                }
            }
        }
        return new HuntScope(set, fixed.stream().distinct().toList(), skipped(scenario));
    }

    static List<String> skipped(Scenario scenario) {
        List<Check> kept = Variation.withoutDeadlines(scenario);
        List<String> skipped = new ArrayList<>();
        scenario.checks().stream().filter(check -> !kept.contains(check)).forEach(check -> skipped.add(check.name()));
        scenario.thresholds()
                .forEach(threshold -> skipped.add(threshold.metric().label()));
        return skipped;
    }

    /** Returns the skipped checks and thresholds that a run has not decided under the written faults. Some seed of the hunt must. */
    public List<FaultWarning> undecidedIn(RunResult result) {
        Set<String> decided = new TreeSet<>();
        if (result.plan().warnings(FaultWarning.Topic.FAULT).isEmpty()) {
            result.checks().stream()
                    .filter(check -> check.verdict() != Verdict.INCONCLUSIVE)
                    .forEach(check -> decided.add(check.name()));
            result.thresholds().forEach(limit -> decided.add(limit.name()));
            result.thresholds().stream()
                    .filter(limit -> limit.verdict() == Verdict.INCONCLUSIVE)
                    .forEach(limit -> decided.remove(limit.name()));
        }
        return skipped.stream()
                .filter(name -> !decided.contains(name))
                .map(name -> FaultWarning.ofCheck(
                        name,
                        "a hunt judges it on the scenario as written, in seed 0 and every " + Variation.UNVARIED_EVERY
                                + "th seed, and none of these decided it. Sweep the scenario without a hunt"))
                .toList();
    }
}
