package dev.orrery.sim.fault;

import dev.orrery.sim.fault.PermanentDamage.Degree;

/**
 * A fault to inject, described by its kind, its parameters and its target. The enclosing {@link PlannedFault} specifies its timing and
 * duration.
 */
public sealed interface Fault permits AimedFault, NetworkFault {

    /** Returns the name of the fault in the scenario language, in lower case with hyphens, such as {@code clock-skew}. */
    default String kind() {
        return action().behaviour().kind();
    }

    /** Returns the kind and parameters of the fault. */
    FaultAction action();

    /** Returns the target, which is resolved when the fault starts. */
    Target target();

    /** Returns the same fault with another target. */
    Fault aimedAt(Target target);

    /** Returns whether the fault may cause permanent harm, such as a server that never returns or a corrupted disk. */
    default boolean isPermanent() {
        return action().behaviour().damage() != Degree.NONE;
    }

    /**
     * Returns whether a plan can set the fault's duration. Other faults are instantaneous, or have their own parameter that determines when
     * they end.
     */
    default boolean lasts() {
        return action().behaviour().lasts();
    }
}
