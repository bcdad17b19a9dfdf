package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The clocks of a node. They may drift and jump. A process cannot read the true virtual time. */
@API(status = STABLE, since = "0.1.0")
public interface Clock {
    /**
     * Returns the monotonic clock: the time since the start of the simulation, as measured by this node. It drifts, but never jumps.
     *
     * @return nanoseconds
     */
    long monotonic();

    /**
     * Returns the wall clock: it has an offset, drifts, and may jump forward and back.
     *
     * @return nanoseconds since the start of the simulation; may be negative
     */
    long wall();
}
