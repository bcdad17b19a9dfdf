package dev.orrery.sim.system;

/** The effect of an operation on a lock, which decides whether its response shows that the lock is available. */
public enum LockStep {
    /** Waits for the lock. */
    ACQUIRE,
    /** Acquires the lock if it is free, and otherwise fails by design. */
    TRY,
    /** Extends the lease. Returns false, perhaps without asking a server, if the client has lost the lock. */
    EXTEND,
    /** Releases the lock. Returns false in the same case as {@link #EXTEND}. */
    RELEASE
}
