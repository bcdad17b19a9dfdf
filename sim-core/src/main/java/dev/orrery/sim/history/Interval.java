package dev.orrery.sim.history;

import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * An operation, together with the real-time interval in which it may have taken effect.
 *
 * <p>The endpoints are zero-based positions in the history's sequence of events. Each event has a distinct position, so even events in the
 * same nanosecond are ordered.
 *
 * @param operation an operation whose outcome is not FAIL
 * @param invoked the position of its invocation, at least 0
 * @param returned the position of its completion, greater than {@code invoked}; {@link #NEVER} if the outcome is unknown, because the
 *     operation may then take effect at any later time, or never
 */
public record Interval(Operation operation, int invoked, int returned) {

    /** A position after all events. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** Returns whether the operation returned a response, and is therefore known to have taken effect. */
    public boolean isAnswered() {
        return returned != NEVER;
    }

    /** Returns whether this operation completed before {@code other} was invoked, and therefore comes first in every linearization. */
    public boolean precedes(Interval other) {
        return returned < other.invoked;
    }

    /** Returns all operations in a history that may have taken effect, in invocation order. */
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
