package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.History;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A check of a history, made when the run is over. */
@API(status = STABLE, since = "0.1.0")
public interface HistoryCheck {

    /** The name that scenarios and results use, in lower case with hyphens. */
    String name();

    /**
     * Checks a history without changing it. A history in which no operation was answered is inconclusive, never a pass.
     * If the history could not have violated the property, mark the pass with {@link CheckResult#notExercisedIf}.
     *
     * @throws IllegalArgumentException if the check does not support an operation
     */
    CheckResult check(History history);

    /** Creates a watch that detects violations during one run; null if the check has none. */
    default @Nullable HistoryWatch watch() {
        return null;
    }

    /**
     * Checks a history like {@link #check(History)}, with the order in which operations took effect according to the system. That
     * may be faster, and supply an order that clients cannot observe. It never overrides what clients observed.
     */
    default CheckResult check(History history, Witness witness) {
        return check(history);
    }

    /**
     * Returns whether the property limits a time without progress, which faults can exceed in a correct system. A hunt leaves such a check
     * out. By default it does not.
     */
    default boolean hasDeadline() {
        return false;
    }
}
