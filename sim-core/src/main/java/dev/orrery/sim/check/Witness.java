package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * The order in which operations took effect according to the system, such as their indices in a replicated log.
 *
 * <p>A checker can try this order first and avoid a search. It need not trust it: an order that explains all answers is a proof
 * whatever its source, and one that does not explain them proves no violation.
 */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface Witness {

    /** The place of an operation that took no effect, or whose place is unknown. */
    long NOWHERE = -1;

    /** A witness that knows no place. */
    Witness NONE = operation -> NOWHERE;

    /**
     * The place of an operation, at least 0, or {@link #NOWHERE}. Operations with the same place took effect in the order of their
     * invocation.
     *
     * @param operation the index of the operation in the history
     */
    long placeOf(int operation);
}
