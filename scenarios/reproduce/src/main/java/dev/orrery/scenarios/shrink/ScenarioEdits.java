package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes single faults of a scenario. */
final class ScenarioEdits {

    private ScenarioEdits() {}

    /** Returns the scenario with other faults, and the same nemesis and heal. */
    static Scenario withFaults(Scenario scenario, List<PlannedFault> faults) {
        return scenario.withFaults(new FaultPlan(
                faults, scenario.faults().nemesis(), scenario.faults().heal()));
    }

    /** Returns the fault at another time, in nanoseconds of virtual time. */
    static PlannedFault at(PlannedFault planned, long time) {
        return new PlannedFault(planned.fault(), new Timing.At(time), planned.length());
    }

    /**
     * Returns the faults in the order of time, with shorter pauses between them.
     *
     * @param maxPause the maximum time between the end of a fault and the beginning of the next, and before the first,
     *     in nanoseconds
     * @return the faults; unchanged if one of them has no fixed time
     */
    static List<PlannedFault> withShorterPauses(List<PlannedFault> faults, long maxPause) {
        if (!faults.stream().allMatch(fault -> fault.timing() instanceof Timing.At)) {
            return faults;
        }
        List<PlannedFault> moved = new ArrayList<>();
        long end = 0;
        long saved = 0;
        for (PlannedFault fault : faults.stream()
                .sorted(Comparator.comparingLong(ScenarioEdits::time))
                .toList()) {
            saved += Math.max(0, time(fault) - saved - end - maxPause);
            long begin = time(fault) - saved;
            moved.add(at(fault, begin));
            end = Math.max(
                    end, begin + (fault.length() == null ? 0 : fault.length().max()));
        }
        return moved;
    }

    /** Returns the time of a fault, in nanoseconds of virtual time; 0 if it has no fixed time. */
    static long time(PlannedFault planned) {
        return planned.timing() instanceof Timing.At at ? at.time() : 0;
    }

    /** Returns the fault with another length, in nanoseconds; null for none. */
    static PlannedFault lasting(PlannedFault planned, @Nullable Long length) {
        return new PlannedFault(
                planned.fault(), planned.timing(), length == null ? null : DurationRange.exactly(length));
    }

    /** Returns another fault at the same time and with the same length. */
    static PlannedFault replacing(PlannedFault planned, Fault fault) {
        return new PlannedFault(fault, planned.timing(), planned.length());
    }
}
