package dev.orrery.tcp;

import java.io.InterruptedIOException;
import java.util.List;

/** The way in which the code that uses a {@link Tcp} stack waits. The defaults are for event handlers, which call only operations that are ready. */
public interface Scheduler {
    /** Returns the monotonic clock, in nanoseconds. */
    long monotonic();

    /** Does something to the simulation as soon as that is allowed. */
    default void afterwards(Runnable effect) {
        effect.run();
    }

    /**
     * Blocks the current thread.
     *
     * @param wakers holds an action that wakes the thread, while it waits
     * @param nanos the maximum time; 0 for no limit
     */
    default void await(List<Runnable> wakers, long nanos) {
        throw new IllegalStateException("an event handler cannot wait for a socket");
    }

    /** Throws if an interrupt must end the current thread's I/O. */
    default void requireUninterrupted() throws InterruptedIOException {}

    /** Rethrows an exception, unless {@link #await} threw it because the thread cannot block at this place. */
    default void requireUnableToWait(RuntimeException thrown) {
        throw thrown;
    }
}
