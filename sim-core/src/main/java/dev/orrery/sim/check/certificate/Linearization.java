package dev.orrery.sim.check.certificate;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Interval;
import java.util.List;
import org.apiguardian.api.API;

/**
 * Proof that a history is linearizable: a legal order for each object, confirmed by {@link LinearizationVerifier}.
 *
 * @param objects the legal orders, in the order in which the objects were decided
 */
@API(status = STABLE, since = "0.1.0")
public record Linearization(List<LegalOrder> objects) implements Certificate {

    /** Keeps a copy of the list. */
    public Linearization {
        objects = List.copyOf(objects);
    }

    /**
     * An order in which the operations on one object can have taken effect.
     *
     * @param object the object in words, such as {@code key 3}; empty if the history has only one object
     * @param order all operations that were answered, and those of unknown outcome that the answers require
     */
    @API(status = STABLE, since = "0.1.0")
    public record LegalOrder(String object, List<Interval> order) {

        /** The order as indices of the operations in the history. */
        public List<Integer> indices() {
            return order.stream().map(interval -> interval.operation().index()).toList();
        }
    }
}
