package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.certificate.Linearization;
import dev.orrery.sim.check.certificate.Linearization.LegalOrder;
import dev.orrery.sim.check.explain.DeadEnds;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.Interval;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations whose answers a model ignores, such as the previous value that a write returned: a legal order says nothing
 * about these. It gives the first such answer of each function another number, and asks whether that would have been legal too.
 */
final class IgnoredAnswers {
    private IgnoredAnswers() {}

    /** The end of the sentence about a legal history: {@code ; the numbers answered by add were not checked}; empty if there are none. */
    static <S> String of(Model<S> model, Linearization proof) {
        Set<String> undecided = new TreeSet<>();
        for (LegalOrder order : proof.objects()) {
            for (Interval interval : order.order()) {
                if (interval.isAnswered() && otherNumber(interval.operation().output()) != null) {
                    undecided.add(interval.operation().f());
                }
            }
        }
        List<String> ignored = new ArrayList<>();
        for (LegalOrder order : proof.objects()) {
            S state = model.initial();
            for (Interval interval : undecided.isEmpty() ? List.<Interval>of() : order.order()) {
                Operation operation = interval.operation();
                Object other = interval.isAnswered() ? otherNumber(operation.output()) : null;
                if (other != null
                        && undecided.remove(operation.f())
                        && DeadEnds.isLegal(model, state, operation.withOutput(other))) {
                    ignored.add(operation.f());
                }
                S next = model.step(state, operation);
                state = next == null ? state : next;
            }
        }
        return ignored.isEmpty() ? "" : "; the numbers returned by " + String.join(", ", ignored) + " were not checked";
    }

    private static @Nullable Object otherNumber(@Nullable Object answer) {
        return answer instanceof Long number
                ? (Object) (number + 1)
                : answer instanceof Integer number ? (Object) (number + 1) : null;
    }
}
