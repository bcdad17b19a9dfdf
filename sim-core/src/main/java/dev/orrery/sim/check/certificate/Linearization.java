package dev.orrery.sim.check.certificate;

import dev.orrery.sim.history.Interval;
import java.util.List;

/**
 * A proof that a history is linearizable: a legal order for each object, confirmed by a verifier that is independent of the search.
 *
 * @param objects the legal orders, in the order in which the objects were decided
 */
public record Linearization(List<LegalOrder> objects) implements Certificate {

    /** Copies the list. */
    public Linearization {
        objects = List.copyOf(objects);
    }

    /**
     * An order in which the operations on one object could have taken effect.
     *
     * @param object the name of the object, such as {@code key 3}; empty if the history has only one object
     * @param order all operations that received a response, plus the operations with an unknown outcome that are needed to explain the
     *     responses
     */
    public record LegalOrder(String object, List<Interval> order) {

        /** Returns the history indices of the operations, in this order. */
        public List<Integer> indices() {
            return order.stream().map(interval -> interval.operation().index()).toList();
        }
    }
}
