package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;

/**
 * An operation with the interval of real time in which it took effect, if it did.
 *
 * <p>The ends of the interval are places: positions among the events of the history, from 0. Each event has its own place, so events at
 * the same nanosecond are ordered too.
 *
 * @param operation an operation whose outcome is not FAIL
 * @param invoked the place of its invocation, at least 0
 * @param returned the place of its completion, more than {@code invoked}; {@link #NEVER} if its outcome is unknown, since it may then
 *     take effect at any later time, or never
 */
@API(status = STABLE, since = "0.1.0")
public record Interval(Operation operation, int invoked, int returned) {

    /** A place after all events. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** Returns whether the operation returned an answer, and so is known to have taken effect. */
    public boolean isAnswered() {
        return returned != NEVER;
    }

    /** Returns whether this operation completed before the other one was invoked, so that it comes first in each linearization. */
    public boolean precedes(Interval other) {
        return returned < other.invoked;
    }

    /** Returns all operations of a history that may have taken effect, in the order of invocation. */
    public static List<Interval> of(History history) {
        int[] invoked = new int[history.size()];
        int[] returned = new int[history.size()];
        int place = 0;
        for (History.Event event : history.events()) {
            (event.invocation() ? invoked : returned)[event.operation().index()] = place++;
        }
        List<Interval> intervals = new ArrayList<>(history.size());
        for (Operation operation : history.operations()) {
            int i = operation.index();
            if (operation.outcome() != Outcome.FAIL) {
                boolean answered = operation.outcome() == Outcome.OK;
                intervals.add(new Interval(operation, invoked[i], answered ? returned[i] : NEVER));
            }
        }
        return intervals;
    }
}
