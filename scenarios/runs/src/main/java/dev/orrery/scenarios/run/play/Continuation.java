package dev.orrery.scenarios.run.play;

/** The way in which a run has to continue after its duration. */
public enum Continuation {
    /** More time would change no verdict. */
    NONE,

    /** A measurement has not ended, so the load and the faults go on. */
    RUN_ON,

    /** A check has to see the system recover, so no further fault starts. */
    SETTLING
}
