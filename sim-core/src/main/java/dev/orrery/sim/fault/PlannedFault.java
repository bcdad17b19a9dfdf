package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.require;
import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.time.DurationRange;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A fault with its timing and duration.
 *
 * @param fault the fault
 * @param timing time of its beginning
 * @param length duration ({@code for} in the scenario language), drawn each time; null until the heal or the end of the run. Only a
 *     fault that {@link Fault#lasts} has one
 */
@API(status = STABLE, since = "0.1.0")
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
