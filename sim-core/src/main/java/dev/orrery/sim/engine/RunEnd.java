package dev.orrery.sim.engine;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The reasons for which a run ends. */
@API(status = STABLE, since = "0.1.0")
public enum RunEnd {
    /** The run has reached its end time. */
    REACHED,
    /** The run was stopped from inside, for example by the first violation. */
    STOPPED,
    /** The run was interrupted from outside, and can be continued. */
    INTERRUPTED
}
