package dev.orrery.sim.engine;

/** The reason why a run ended. */
public enum RunEnd {
    /** The run has reached its end time. */
    REACHED,
    /** The run was stopped internally, for example by the first violation. */
    STOPPED,
    /** The run was interrupted externally and can be continued. */
    INTERRUPTED
}
