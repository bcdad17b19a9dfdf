package dev.orrery.algorithms.lock;

/** A read-only view of a process that enters critical sections, for invariants. */
public interface Holder {

    /** Whether it holds the lock, according to its own clock, even while it is paused. */
    boolean holds();

    /** Whether it has requested the lock and has no response yet. */
    boolean isWaiting();

    /** The number of processes that may hold the lock at the same time. */
    int permits();

    /** The number of times that it lost the lock although it had renewed its lease in time. */
    long revocations();

    /** The number of its acquisitions. */
    long entries();

    /** The fencing token of its last acquisition, or {@link DistributedLock#NO_FENCE}. */
    long fence();
}
