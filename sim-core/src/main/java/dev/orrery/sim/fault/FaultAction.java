package dev.orrery.sim.fault;

import dev.orrery.sim.fault.Resolution.Resolved;
import org.jspecify.annotations.Nullable;

/** The action of a fault: its kind and parameters, without the target. A kind of fault is one record that implements this interface. */
public interface FaultAction {

    /** Returns the name, the description and the effect, which only this package uses. */
    Behaviour behaviour();

    /**
     * Returns the fault without open choices; null if it cannot happen. By default only its nodes are chosen.
     *
     * @param choices random choices of this occurrence, and the reason if there is none
     */
    default @Nullable Resolved resolve(Target target, Resolution choices) {
        return choices.aim(this, target, node -> true);
    }

    /**
     * Returns the duration in nanoseconds of a fault without a planned one: 0 if it is over at once, and {@link Occurrence#OPEN} if its end
     * is unknown.
     */
    default long ownLength() {
        return behaviour().lasts() ? Occurrence.OPEN : 0;
    }

    /** Returns whether only other faults happen, of which this one consists, as in a rolling restart. */
    default boolean isComposite() {
        return false;
    }

    /** Returns the fault of these targets. */
    default Fault on(Target target) {
        return new AimedFault(target, this);
    }
}
