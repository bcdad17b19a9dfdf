package dev.orrery.sim.system;

import java.util.List;

/**
 * The timing of an interactive transaction, in which the client sends one step at a time and then commits or aborts. All times are in
 * nanoseconds since the transaction started. If a step is overdue because an earlier step had to wait, it is sent immediately.
 *
 * @param steps the time of each step
 * @param end the time at which the client ends the transaction; {@link #NEVER} if it does not
 * @param commits whether the client commits; otherwise it aborts
 */
public record Interaction(List<Long> steps, long end, boolean commits) {
    /** The end time of a transaction that its client abandons. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Keeps a copy of the list. */
    public Interaction {
        steps = List.copyOf(steps);
    }

    /**
     * Returns the time of the next step, or of the end.
     *
     * @param done the number of completed steps
     */
    public long next(int done) {
        return done < steps.size() ? steps.get(done) : end;
    }
}
