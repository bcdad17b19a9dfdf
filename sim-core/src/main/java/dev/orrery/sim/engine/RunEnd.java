package dev.orrery.sim.engine;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The reason why a run ended. */
@API(status = STABLE, since = "0.1.0")
public enum RunEnd {
    /** The run has reached its end time. */
    REACHED,
    /** The run was stopped internally, for example by the first violation. */
    STOPPED,
    /** The run was interrupted externally and can be continued. */
    INTERRUPTED
}
