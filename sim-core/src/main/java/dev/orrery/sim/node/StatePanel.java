package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** A panel on which a process shows its state as named values. See {@link Process#describe}. */
@API(status = STABLE, since = "0.1.0")
public interface StatePanel {
    /**
     * Shows a value.
     *
     * @param name name in the algorithm's paper, such as {@code votedFor}
     * @param value immutable, like the contents of messages; null if there is nothing to show
     */
    void show(String name, @Nullable Object value);

    /** Shows and highlights a value that currently needs attention, such as a log whose end is not committed yet. */
    void highlight(String name, @Nullable Object value);
}
