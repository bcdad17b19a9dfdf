package dev.orrery.sim;

import dev.orrery.sim.random.Seed;
import dev.orrery.sim.runtime.RunFailure;
import dev.orrery.sim.time.Durations;
import org.jspecify.annotations.Nullable;

/**
 * An exception thrown when a run cannot continue, because a handler threw an exception or an event limit was exceeded. The message includes
 * the seed, the time and the node.
 */
public final class SimulationException extends RunFailure {
    private static final long serialVersionUID = 1;

    private final String what;

    SimulationException(Seed seed, long at, String what, String lastEvents, @Nullable Throwable cause) {
        super("seed " + seed.brief() + ", at " + Durations.format(at) + ": " + what + lastEvents, cause);
        this.what = what;
    }

    /** Returns the node and its problem, without the seed, the time and the preceding events. */
    public String what() {
        return what;
    }
}
