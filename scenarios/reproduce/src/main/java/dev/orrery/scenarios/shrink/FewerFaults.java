package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.MembershipFault.AddNode;
import dev.orrery.sim.fault.PlannedFault;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Removes faults. If the fault that adds a node is removed, so are all faults of that node. */
final class FewerFaults {

    private FewerFaults() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        return oracle.least(scenario, scenario.faults().faults(), faults -> with(scenario, faults));
    }

    /** Removes the heal. A failure that needed it in a long run may not need it any more. */
    static Scenario withoutHeal(Scenario scenario, Oracle oracle) {
        FaultPlan unhealed =
                new FaultPlan(scenario.faults().faults(), scenario.faults().nemesis(), null);
        return oracle.allowsPermanentFaults()
                ? oracle.firstFailing(scenario, Stream.of(scenario.withFaults(unhealed)))
                : scenario;
    }

    /** Returns the scenario with only these of its faults. */
    static Scenario with(Scenario scenario, List<PlannedFault> faults) {
        List<String> removedNewcomers = scenario.faults().faults().stream()
                .filter(planned -> !faults.contains(planned))
                .map(planned -> planned.fault().action() instanceof AddNode newcomer ? newcomer.name() : null)
                .filter(Objects::nonNull)
                .toList();
        return NodeRemoval.withoutNodes(ScenarioEdits.withFaults(scenario, faults), removedNewcomers);
    }
}
