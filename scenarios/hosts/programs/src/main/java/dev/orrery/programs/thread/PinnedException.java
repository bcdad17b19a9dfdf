package dev.orrery.programs.thread;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.hook.Reflections;
import java.util.Arrays;
import java.util.stream.Collectors;

/** A thread cannot wait where it is: in a static initializer that was not moved, or in a native method. */
public final class PinnedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private final String thread;
    private boolean isHarmless;

    PinnedException(SimulatedThread waiting) {
        thread = waiting.toString();
    }

    @Override
    public String getMessage() {
        String classes = Arrays.stream(getStackTrace())
                .filter(frame -> Reflections.methodName(frame.getMethodName()).equals("<clinit>"))
                .map(StackTraceElement::getClassName)
                .collect(Collectors.joining(","));
        if (classes.isEmpty()) {
            return "thread '" + thread
                    + "' waits inside a native method, for example while it loads a class. This cannot be simulated";
        }
        return "thread '" + thread
                + "' waits inside a static initializer that was not expected to wait. To allow this, add "
                + classes + " to the system property " + Hooks.INITIALIZERS
                + ". If that does not help, call Class.forName before the first use. The initializer of a JDK class can never wait";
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
