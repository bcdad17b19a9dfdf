package dev.orrery.sim.trace;

/** Runs the writing of a trace in parts: between the events of the run, or beside it. */
@FunctionalInterface
public interface TraceExecutor {
    /**
     * Runs the steps of a part, now or later. May wait while many parts are pending.
     *
     * @throws java.io.UncheckedIOException if this part or an earlier one failed
     */
    void execute(Part part);

    /**
     * Waits for all parts.
     *
     * @throws java.io.UncheckedIOException if one failed
     */
    default void await() {}

    /** Returns an executor that runs both steps of a part at once. */
    static TraceExecutor direct() {
        TraceLine format = new TraceLine();
        return part -> {
            part.format(format);
            part.write();
        };
    }

    /** Consecutive events of a trace, which nothing changes any more. */
    interface Part {
        /**
         * Turns the events into text. May run at the same time as the steps of other parts.
         *
         * @param format used by no other thread at the same time; best used again for later parts
         */
        void format(TraceLine format);

        /** Writes the text. Runs after {@link #format}, and after this step of all earlier parts. */
        void write();
    }
}
