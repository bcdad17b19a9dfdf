package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/**
 * The course of an interactive transaction: its client sends one step at a time, and then ends it. All times are in nanoseconds since the
 * beginning of the transaction. A step whose time has passed, because an earlier one had to wait, is sent at once.
 *
 * @param steps the time of each step
 * @param end the time at which the client ends the transaction; {@link #NEVER} if it does not
 * @param commits whether the client commits; otherwise it aborts
 */
@API(status = STABLE, since = "0.2.0")
public record Interaction(List<Long> steps, long end, boolean commits) {
    /** The end of a transaction that its client forgets. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Keeps a copy of the list. */
    public Interaction {
        steps = List.copyOf(steps);
    }

    /**
     * Returns the time of the next step, or of the end.
     *
     * @param done the number of steps that are done
     */
    public long next(int done) {
        return done < steps.size() ? steps.get(done) : end;
    }
}
