package dev.orrery.sim.runtime;

/** The one thread that may use a simulation: the one that created it. */
@OutsideTheClockwork("It compares threads to refuse all but one, and no event can see which one that is.")
public final class OwnerThread {
    private final Thread owner = Thread.currentThread();

    /** Throws an {@link IllegalStateException} on any other thread. */
    public void check() {
        if (Thread.currentThread() != owner) {
            throw new IllegalStateException("thread '" + Thread.currentThread().getName()
                    + "' accessed a simulation that belongs to thread '" + owner.getName()
                    + "': using other threads would make runs nondeterministic");
        }
    }
}
