package dev.orrery.scenarios.hunt;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.system.Option;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a scenario that its hunt does not test.
 *
 * @param set the options that a hunt would vary if the scenario did not set them
 * @param fixed the options for which the system or the workload declares no other safe values
 * @param skipped the checks and thresholds whose limits are meant for the scenario's own load and faults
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
        List<Check> kept = Variation.withoutDeadlines(scenario);
        List<String> skipped = new ArrayList<>();
        scenario.checks().stream().filter(check -> !kept.contains(check)).forEach(check -> skipped.add(check.name()));
        scenario.thresholds()
                .forEach(threshold -> skipped.add(threshold.metric().label()));
        return new HuntScope(set, fixed.stream().distinct().toList(), skipped);
    }
}
