package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.require;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The faults of a run.
 *
 * @param faults planned faults
 * @param nemesis generator of additional random faults, or null
 * @param heal end of the faults, or null if they continue to the end of the run
 */
public record FaultPlan(
        List<PlannedFault> faults,
        @Nullable Nemesis nemesis,
        @Nullable Heal heal) {
    /** A plan without faults. */
    public static final FaultPlan NONE = new FaultPlan(List.of(), null, null);

    /** Creates a plan after checking that no fault starts after the heal. */
    public FaultPlan {
        faults = List.copyOf(faults);
        for (PlannedFault planned : faults) {
            require(
                    heal == null || !(planned.timing() instanceof Timing.At at) || at.time() <= heal.at(),
                    "a " + planned.fault().kind() + " is scheduled after the heal");
        }
    }

    /** Returns whether the plan has any planned or random faults. */
    public boolean hasFaults() {
        return !faults.isEmpty() || nemesis != null;
    }
}
