package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Interval;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the proof that a history is linearizable, one order of its operations, in a single pass. It shares no code with
 * the searches that find such orders.
 *
 * <p>It applies the definition of Herlihy and Wing: the order contains every answered operation once, and an operation of
 * unknown outcome at most once; an operation that returned before another one was invoked comes before it; and the model,
 * stepped through the operations in this order, gives every answer that was recorded.
 */
public final class LinearizationVerifier {
    private LinearizationVerifier() {}

    /**
     * Looks for a flaw in an order.
     *
     * @param object the operations on one object, as {@link Interval#of} lists them
     * @param order the claimed order, of all or some of them
     * @return the flaw, or null if the order proves that the operations are linearizable
     */
    public static @Nullable String flaw(Model<?> model, List<Interval> object, List<Interval> order) {
        String flaw = membershipFlaw(object, order);
        flaw = flaw == null ? timeFlaw(order) : flaw;
        return flaw == null ? answerFlaw(model, order) : flaw;
    }

    private static @Nullable String membershipFlaw(List<Interval> object, List<Interval> order) {
        BitSet ordered = new BitSet();
        for (Interval interval : order) {
            int index = interval.operation().index();
            if (ordered.get(index)) {
                return "operation " + index + " occurs twice";
            }
            ordered.set(index);
        }
        for (Interval interval : object) {
            int index = interval.operation().index();
            if (interval.isAnswered() && !ordered.get(index)) {
                return "operation " + index + " completed, but is missing";
            }
            ordered.clear(index);
        }
        return ordered.isEmpty() ? null : "operation " + ordered.nextSetBit(0) + " does not belong to the object";
    }

    private static @Nullable String timeFlaw(List<Interval> order) {
        Interval latest = null;
        for (Interval interval : order) {
            if (latest != null && interval.precedes(latest)) {
                return "operation " + interval.operation().index() + " returned before operation "
                        + latest.operation().index() + " was invoked, but comes after it";
            }
            if (latest == null || interval.invoked() > latest.invoked()) {
                latest = interval;
            }
        }
        return null;
    }

    private static <S> @Nullable String answerFlaw(Model<S> model, List<Interval> order) {
        S state = model.initial();
        for (Interval interval : order) {
            S next = model.step(state, interval.operation());
            if (next == null) {
                return "operation " + interval.operation().index() + " cannot return its result in state "
                        + model.describe(state);
            }
            state = next;
        }
        return null;
    }
}
