package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.History;
import java.util.Set;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A check that examines the history after the run. */
@API(status = STABLE, since = "0.1.0")
public interface HistoryCheck {

    /** Returns the name used in scenarios and results, in lower case with hyphens. */
    String name();

    /**
     * Checks a history without modifying it. If no operation received a response, the result is inconclusive, never a pass. If the history
     * could not have violated the property, mark the pass with {@link CheckResult#notExercisedIf}.
     *
     * @throws IllegalArgumentException if the check does not support an operation
     */
    CheckResult check(History history);

    /**
     * Returns the kind of workload that this check needs, if it can never pass on the given operations. Validation then warns. The default,
     * null, means that the check applies.
     *
     * @param operations the names of the operations in the workload's mix
     * @return a noun phrase, such as {@code the bank workload}, or null
     */
    default @Nullable String unmetNeed(Set<String> operations) {
        return null;
    }

    /** Creates a watch that detects violations during one run, or returns null if this check has no watch. */
    default @Nullable HistoryWatch watch() {
        return null;
    }

    /**
     * Checks a history like {@link #check(History)}, using the order in which the system claims that the operations took effect. The
     * witness can speed up the check and supply an order that clients cannot observe. It never overrides what clients observed.
     */
    default CheckResult check(History history, Witness witness) {
        return check(history);
    }

    /**
     * Returns whether the property limits the time without progress. Faults can make a correct system exceed such a limit, so a hunt omits
     * these checks. The default is false.
     */
    default boolean hasDeadline() {
        return false;
    }
}
