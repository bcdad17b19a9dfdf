package dev.orrery.sim.check;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.History;
import org.apiguardian.api.API;

/**
 * Detects early, while a history is being written, that a {@link HistoryCheck} will fail. It may miss violations, which the check
 * then finds at the end, but never reports one in a history that passes the check.
 */
@API(status = STABLE, since = "0.1.0")
public interface HistoryWatch extends History.Listener {

    /** Called before the first event, with the history that will grow. */
    default void begins(History history) {}

    /** Whether the history so far is a violation, whatever follows. */
    boolean isViolated();
}
