package dev.orrery.programs.hook;

/**
 * The switch between a carrier thread and the simulated threads that run on it. Its only implementation is generated when the agent starts,
 * because it calls parts of the JDK that source code cannot name.
 */
public abstract class ThreadSwitch {
    /** Creates a continuation: code that can be left and entered again. */
    public abstract Object continuation(Runnable code);

    /** Runs a continuation until it ends or suspends. */
    public abstract void run(Object continuation);

    /** Returns whether a continuation has ended. */
    public abstract boolean isDone(Object continuation);

    /** Returns the frames of a suspended continuation, the innermost first. */
    public abstract StackTraceElement[] stack(Object continuation);

    /** Leaves the current continuation. Returns when it is run again. */
    public abstract void suspend();

    /** Sets the thread that {@link Thread#currentThread} returns on a carrier. */
    public abstract void setCurrent(Thread carrier, Thread current);
}
