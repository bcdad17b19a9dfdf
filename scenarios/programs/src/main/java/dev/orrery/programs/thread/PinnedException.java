package dev.orrery.programs.thread;

/** A thread cannot wait where it is: in a static initializer or a native method, or, before JDK 24, in a monitor of the JDK. */
public final class PinnedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private boolean isHarmless;

    PinnedException(SimulatedThread waiting) {
        super("thread '" + waiting + "' waits inside a static initializer or a native method"
                + (Runtime.version().feature() < 24
                        ? ", or in a synchronized method of the JDK, which needs JDK 24"
                        : "")
                + ". This cannot be simulated");
    }

    /** Lets the run continue, since the program cannot tell that its thread did not wait. */
    public void ignore() {
        isHarmless = true;
    }

    /** Ends the run if this was not ignored. The program may have caught it, and would continue as no real one does. */
    void endRun() {
        if (!isHarmless) {
            throw this;
        }
    }
}
