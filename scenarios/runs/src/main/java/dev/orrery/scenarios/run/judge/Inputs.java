package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.MembershipFault;
import dev.orrery.sim.fault.NetworkFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.Load;
import dev.orrery.sim.workload.shared.Requests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The inputs that a run could not honour, which prevent any pass. */
public final class Inputs {
    private Inputs() {}

    /** Returns the verdict of {@link StandingCheck#INPUTS_HONOURED}; empty if the run honoured all inputs. */
    public static Optional<CheckVerdict> doubt(Scenario scenario) {
        List<String> lines = new ArrayList<>(scenario.notSimulated());
        for (PlannedFault planned : scenario.faults().faults()) {
            Fault fault = planned.fault();
            if (fault.action() instanceof MembershipFault.ReplaceNode && selectsSeveral(fault.target(), scenario)) {
                lines.add("replace-node replaces only the first of its targets: write one fault for each server");
            }
            if (fault instanceof NetworkFault.Partition partition && hasOneSide(partition, scenario)) {
                lines.add("a partition with all servers in one group separates nothing: write two groups");
            }
        }
        long needed = durationForThresholds(scenario);
        if (needed > scenario.duration()) {
            lines.add("the run omits a part of the load that the thresholds must cover: set 'duration' above "
                    + Durations.brief(needed) + ", or shorten the load");
        }
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(Verdicts.unknown(StandingCheck.INPUTS_HONOURED.text(), String.join("\n", lines)));
    }

    /** Returns the nanoseconds that a run needs to send its stages or its log, if it has thresholds; otherwise 0. A safety check holds for any load. */
    public static long durationForThresholds(Scenario scenario) {
        if (scenario.thresholds().isEmpty()) {
            return 0;
        }
        if (scenario.workload().provider() instanceof Requests log
                && !log.arrivals().isEmpty()) {
            return log.arrivals().get(log.arrivals().size() - 1).at() + 1;
        }
        return scenario.workload().load() instanceof Load.Open open
                        && open.stages().size() > 1
                ? open.stages().stream()
                        .mapToLong(Load.Stage::length)
                        .filter(length -> length < Long.MAX_VALUE)
                        .sum()
                : 0;
    }

    private static boolean hasOneSide(NetworkFault.Partition partition, Scenario scenario) {
        return partition.groups().size() == 1
                && scenario.system().nodes().stream()
                        .allMatch(server -> partition.groups().getFirst().contains(server.name()))
                && scenario.faults().faults().stream()
                        .noneMatch(planned -> planned.fault().action() instanceof MembershipFault);
    }

    private static boolean selectsSeveral(Target target, Scenario scenario) {
        String zone = target.zone();
        long candidates = target.nodes().isEmpty()
                ? scenario.system().nodes().stream()
                        .filter(server -> zone == null || zone.equals(server.zone()))
                        .count()
                : target.nodes().size();
        boolean picksOne = target.reporter()
                || target.mode() == Target.Mode.ONE
                || (target.mode() == Target.Mode.FIXED && target.value() == 1);
        return candidates > 1 && !picksOne;
    }
}
