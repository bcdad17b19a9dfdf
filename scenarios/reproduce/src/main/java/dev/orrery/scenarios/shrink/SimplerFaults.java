package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.Links;
import dev.orrery.sim.fault.NetworkFault.Partition;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault.Kill;
import dev.orrery.sim.fault.ProcessFault.Shutdown;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Simplifies each fault: fewer targets, a shorter duration, and an earlier, rounder time. */
final class SimplerFaults {

    private SimplerFaults() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        Scenario least = scenario.system().hooks().allowsHarsherFaults() ? allEarlier(scenario, oracle) : scenario;
        for (int fault = 0; fault < scenario.faults().faults().size(); fault++) {
            least = simplify(least, fault, oracle);
        }
        return least;
    }

    /** Moves all faults to an earlier time and keeps the time between them. */
    private static Scenario allEarlier(Scenario scenario, Oracle oracle) {
        List<PlannedFault> faults = scenario.faults().faults();
        if (faults.size() < 2 || !faults.stream().allMatch(fault -> fault.timing() instanceof Timing.At)) {
            return scenario;
        }
        long first = faults.stream().mapToLong(ScenarioEdits::time).min().orElse(0);
        for (long time : RoundDurations.below(first)) {
            List<PlannedFault> moved = faults.stream()
                    .map(fault -> ScenarioEdits.at(fault, ScenarioEdits.time(fault) - first + time))
                    .toList();
            Scenario candidate = ScenarioEdits.withFaults(scenario, moved);
            if (oracle.fails(candidate)) {
                return candidate;
            }
        }
        return scenario;
    }

    private static Scenario simplify(Scenario scenario, int fault, Oracle oracle) {
        PlannedFault[] current = {scenario.faults().faults().get(fault)};
        Predicate<PlannedFault> accepts = candidate -> {
            boolean fails = !candidate.equals(current[0]) && oracle.fails(with(scenario, fault, candidate));
            if (fails) {
                current[0] = candidate;
            }
            return fails;
        };
        fewerNodes(current[0], accepts);
        fewerGroups(current[0], accepts);
        if (!scenario.system().hooks().allowsHarsherFaults()) {
            // A simpler kill is more severe.
            acceptFirst(shorter(current[0]), accepts);
        } else {
            acceptFirst(oracle.allowsPermanentFaults() ? simpler(current[0]) : List.of(), accepts);
            acceptFirst(shorter(current[0]), accepts);
            acceptFirst(moved(current[0], RoundDurations::below), accepts);
        }
        acceptFirst(moved(current[0], RoundDurations::rounder), accepts);
        return with(scenario, fault, current[0]);
    }

    /** Offers the candidates until one is accepted. */
    private static void acceptFirst(List<PlannedFault> candidates, Predicate<PlannedFault> accepts) {
        for (PlannedFault candidate : candidates) {
            if (accepts.test(candidate)) {
                return;
            }
        }
    }

    private static Scenario with(Scenario scenario, int place, PlannedFault fault) {
        List<PlannedFault> faults = new ArrayList<>(scenario.faults().faults());
        faults.set(place, fault);
        return ScenarioEdits.withFaults(scenario, faults);
    }

    private static void fewerNodes(PlannedFault planned, Predicate<PlannedFault> accepts) {
        List<String> nodes = planned.fault().target().nodes();
        if (nodes.size() > 1) {
            DeltaDebugging.least(
                    nodes,
                    left -> !left.isEmpty()
                            && NodeRemoval.among(planned, left).filter(accepts).isPresent());
        }
    }

    /** Removes each group of a partition that another group contains, because it connects no further nodes. */
    private static void fewerGroups(PlannedFault planned, Predicate<PlannedFault> accepts) {
        if (planned.fault() instanceof Partition cut) {
            List<List<String>> groups = new ArrayList<>(cut.groups());
            // The first group defines the direction.
            for (int i = groups.size() - 1; i >= (cut.direction() == Links.Direction.BOTH ? 0 : 1); i--) {
                List<String> group = groups.remove(i);
                if (groups.stream().noneMatch(other -> other.containsAll(group))) {
                    groups.add(i, group);
                }
            }
            acceptFirst(List.of(ScenarioEdits.replacing(planned, cut.withGroups(groups))), accepts);
        }
    }

    /** Returns simpler faults of the same kind. */
    private static List<PlannedFault> simpler(PlannedFault planned) {
        List<FaultAction> simpler = new ArrayList<>();
        if (planned.fault().action() instanceof Kill kill) {
            simpler.add(new Kill(null, CrashPolicy.LOSE_UNSYNCED, null));
            simpler.add(new Kill(kill.restartAfter(), CrashPolicy.LOSE_UNSYNCED, kill.moment()));
            simpler.add(new Kill(kill.restartAfter(), kill.disk(), null));
        }
        if (planned.fault().action() instanceof Shutdown shutdown) {
            simpler.add(shutdown.restartingAfter(null));
        }
        return simpler.stream().map(action -> with(planned, action)).toList();
    }

    private static PlannedFault with(PlannedFault planned, FaultAction action) {
        return ScenarioEdits.replacing(planned, action.on(planned.fault().target()));
    }

    /** Returns the fault with shorter or rounder durations, the shortest first. */
    private static List<PlannedFault> shorter(PlannedFault planned) {
        List<PlannedFault> shorter = new ArrayList<>();
        if (planned.length() != null) {
            long length = planned.length().max();
            RoundDurations.below(length).forEach(less -> shorter.add(ScenarioEdits.lasting(planned, less)));
            RoundDurations.rounder(length).forEach(round -> shorter.add(ScenarioEdits.lasting(planned, round)));
        } else if (planned.fault().action() instanceof Shutdown shutdown && shutdown.restartAfter() != null) {
            RoundDurations.below(shutdown.restartAfter().max())
                    .forEach(less -> shorter.add(with(planned, shutdown.restartingAfter(DurationRange.exactly(less)))));
        }
        return shorter;
    }

    /** Returns the fault at each alternative to its time; empty if it has no fixed time. */
    private static List<PlannedFault> moved(PlannedFault planned, Function<Long, List<Long>> times) {
        return planned.timing() instanceof Timing.At at
                ? times.apply(at.time()).stream()
                        .map(time -> ScenarioEdits.at(planned, time))
                        .toList()
                : List.of();
    }
}
