package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A named timer of one incarnation. It runs on the node's own clock, so a drifting clock makes it fire late or early. A crash cancels it.
 */
@API(status = STABLE, since = "0.1.0")
public interface Timer {
    /**
     * Sets the timer to fire once after a delay measured on the node's clock. This replaces an earlier setting.
     *
     * @param delayNanos delay in nanoseconds, at least 0; with 0 it fires after the events that are already due
     */
    void set(long delayNanos);

    /** Sets the timer to fire once, as {@link #set(long)} does. */
    default void set(Duration delay) {
        set(delay.toNanos());
    }

    /** Cancels the timer until it is set again. */
    void cancel();

    /** Returns whether the timer is set and has not fired yet. */
    boolean isSet();
}
