package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.measure.FaultReport;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.FaultInjector;
import dev.orrery.sim.fault.IneffectiveFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The warnings about planned faults that a run did not test. */
final class FaultWarnings {
    private FaultWarnings() {}

    /** Returns the faults and named messages of a scenario that never occurred or had no effect. A run is complete if all faults had their time. */
    static List<FaultWarning> of(RunSetup setup, boolean isComplete) {
        Scenario scenario = setup.scenario();
        FaultInjector faults = setup.faults();
        Simulation simulation = setup.simulation();
        List<FaultWarning> warnings = new ArrayList<>();
        for (IneffectiveFault fault : faults.ineffective(isComplete)) {
            warnings.add(FaultWarning.ofFault(
                    "faults." + fault.index(), describe(fault.planned()), fault.fired(), fault.reason()));
        }
        if (isComplete && scenario.faults().nemesis() != null) {
            idleNemesis(faults).ifPresent(warnings::add);
        }
        List<Delivery> unsent = isComplete ? simulation.unsentDeliveries() : List.of();
        if (!unsent.isEmpty()) {
            List<String> kinds = FaultReport.messageKinds(simulation);
            List<Delivery> all = scenario.network().deliveries();
            // The unsent deliveries have the order of the scenario.
            for (int i = 0, next = 0; i < all.size() && next < unsent.size(); i++) {
                if (all.get(i).equals(unsent.get(next))) {
                    warnings.add(FaultWarning.ofFault(
                            "network.deliveries." + i,
                            "delivery",
                            false,
                            FaultReport.neverSent(unsent.get(next++), kinds)));
                }
            }
        }
        return warnings;
    }

    /** Returns a warning for each of these executed faults that had no effect. */
    static List<FaultWarning> ofSteps(List<Step> steps, FaultInjector faults) {
        if (steps.isEmpty()) {
            return List.of();
        }
        Map<String, String> reasons = faults.withoutEffect();
        List<FaultWarning> idle = new ArrayList<>();
        for (Step step : steps) {
            String reason = reasons.get(step.id());
            if (reason != null) {
                idle.add(FaultWarning.ofStep(step.id(), step.kind(), reason));
            }
        }
        return idle;
    }

    /** Returns a warning if no random fault had an effect. */
    private static Optional<FaultWarning> idleNemesis(FaultInjector faults) {
        List<ExecutedFault> random = faults.random();
        Map<String, String> reasons = faults.withoutEffect();
        if (!random.stream().allMatch(fault -> reasons.containsKey(fault.id()))) {
            return Optional.empty();
        }
        String reason = random.isEmpty()
                ? "none was due and possible in this time; "
                        + (faults.isAimed() ? "make sure that a node matches 'nemesis.targets', or " : "")
                        + "raise 'duration' or 'nemesis.intensity'"
                : "the first was " + random.get(0).planned().fault().kind() + ", and "
                        + reasons.get(random.get(0).id());
        return Optional.of(FaultWarning.ofFault(FaultWarning.NO_FAULT, "the random faults", !random.isEmpty(), reason));
    }

    private static String describe(PlannedFault planned) {
        String kind = planned.fault().kind();
        if (planned.timing() instanceof Timing.At at) {
            return kind + " at " + Durations.format(at.time());
        }
        return planned.timing() instanceof Timing.Every every ? kind + " every " + every.period() : kind;
    }
}
