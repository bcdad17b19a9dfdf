package dev.orrery.sim.fault;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.fault.PermanentDamage.Degree;
import org.apiguardian.api.API;

/**
 * A fault: a plain record of its kind, its parameters and its target. The {@link PlannedFault} around it has the time and the duration.
 */
@API(status = STABLE, since = "0.1.0")
public sealed interface Fault permits AimedFault, NetworkFault {

    /** Returns the name of the fault in the scenario language, in lower case with hyphens, such as {@code clock-skew}. */
    default String kind() {
        return action().behaviour().kind();
    }

    /** Returns the kind and parameters of the fault. */
    FaultAction action();

    /** Returns the target, which is resolved when the fault begins. */
    Target target();

    /** Returns the same fault with another target. */
    Fault aimedAt(Target target);

    /** Returns whether the fault may leave a permanent damage, such as a server that never returns or a changed disk. */
    default boolean isPermanent() {
        return action().behaviour().damage() != Degree.NONE;
    }

    /**
     * Returns whether the fault lasts for a time that a plan can set. Other faults are over at once, or have their own parameter for
     * their end.
     */
    default boolean lasts() {
        return action().behaviour().lasts();
    }
}
