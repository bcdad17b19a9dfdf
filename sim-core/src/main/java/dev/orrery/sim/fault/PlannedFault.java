package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.require;

import dev.orrery.sim.time.DurationRange;
import org.jspecify.annotations.Nullable;

/**
 * A fault with its timing and duration.
 *
 * @param fault the fault
 * @param timing when the fault starts
 * @param length the duration ({@code for} in a scenario), sampled for each occurrence; null to last until the heal or the end of the run.
 *     Only a fault that {@link Fault#lasts} can have a duration
 */
public record PlannedFault(
        Fault fault, Timing timing, @Nullable DurationRange length) {
    /** Creates a planned fault after checking that its parts are consistent. */
    public PlannedFault {
        require(length == null || fault.lasts(), fault.kind() + " is instantaneous and cannot have a duration");
        require(
                !fault.target().reporter() || timing instanceof Timing.When,
                "only a fault that is triggered by a report can target the reporter");
    }
}
