package dev.orrery.sim.check.explain;

import dev.orrery.sim.history.Interval;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A procedure that decides whether some operations on one object are linearizable. */
@FunctionalInterface
public interface Decider {

    /** The result of a decision. */
    enum Answer {
        /** The operations are linearizable. */
        LEGAL,
        /** The operations are not linearizable. */
        ILLEGAL,
        /** The search gave up, since its budget was spent. */
        UNKNOWN
    }

    /**
     * Decides whether the operations have a legal order.
     *
     * @param operations in the order of invocation
     */
    Answer decide(List<Interval> operations);

    /** A legal order of the operations; null, the default, if there is none or this procedure does not find orders. */
    default @Nullable List<Interval> legalOrder(List<Interval> operations) {
        return null;
    }
}
