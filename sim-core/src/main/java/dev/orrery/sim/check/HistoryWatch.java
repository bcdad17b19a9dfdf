package dev.orrery.sim.check;

import dev.orrery.sim.history.History;

/**
 * A listener that detects, while a history is being recorded, that a {@link HistoryCheck} will fail. A watch may miss violations, which the
 * check then finds at the end of the run. It never reports a violation in a history that passes the check.
 */
public interface HistoryWatch extends History.Listener {

    /** Called before the first event, with the history to which events will be appended. */
    default void begins(History history) {}

    /** Returns whether the history so far violates the property, regardless of later events. */
    boolean isViolated();
}
