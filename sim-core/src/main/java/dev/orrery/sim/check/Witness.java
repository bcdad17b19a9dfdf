package dev.orrery.sim.check;

/**
 * The order in which the system claims that operations took effect, such as their indices in a replicated log.
 *
 * <p>A checker can try this order first to avoid a search. It does not have to trust the witness: an order that explains all responses is a
 * proof regardless of its source, and an order that fails to explain them does not prove a violation.
 */
@FunctionalInterface
public interface Witness {

    /** The position of an operation that had no effect, or whose position is unknown. */
    long NOWHERE = -1;

    /** A witness that returns {@link #NOWHERE} for every operation. */
    Witness NONE = operation -> NOWHERE;

    /**
     * Returns the non-negative position of an operation, or {@link #NOWHERE}. Operations with the same position took effect in invocation
     * order.
     *
     * @param operation the index of the operation in the history
     */
    long placeOf(int operation);
}
