package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.explain.ExplanationText;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Adds support for {@code drain} to a check of queues: an operation that dequeues values one by one until the queue is empty, and returns all
 * of them. A history is legal if each drain can do all that just before it returns. It is illegal if that fails even with the dequeues of a
 * drain in any order, or if nothing overlaps its drains.
 */
public final class DrainCheck implements HistoryCheck {
    private static final String DRAIN = "drain";

    private final LinearizabilityCheck check;

    /** @param check decides histories without drains */
    public DrainCheck(LinearizabilityCheck check) {
        this.check = check;
    }

    @Override
    public String name() {
        return check.name();
    }

    @Override
    public @Nullable HistoryWatch watch() {
        return null;
    }

    @Override
    public CheckResult check(History history) {
        return check(history, Witness.NONE);
    }

    @Override
    public CheckResult check(History history, Witness witness) {
        if (history.operations().stream().noneMatch(DrainCheck::isDrain)) {
            return check.check(history, witness);
        }
        CheckResult inOrder = check(history, new Expansion(history, /* isOrdered= */ true));
        if (inOrder.outcome() != CheckResult.Outcome.FAIL || !hasOverlappingDrain(history)) {
            return inOrder;
        }
        CheckResult inAnyOrder = check(history, new Expansion(history, /* isOrdered= */ false));
        return inAnyOrder.outcome() != CheckResult.Outcome.PASS
                ? inAnyOrder
                : CheckResult.inconclusive(
                        name(),
                        "other operations overlap a drain, so the order of its values cannot be checked: record each dequeue, or use the level eventual");
    }

    private static boolean hasOverlappingDrain(History history) {
        List<History.Event> events = history.events();
        for (int i = 0; i < events.size(); i++) {
            Operation drain = events.get(i).operation();
            if (events.get(i).invocation()
                    && isDrain(drain)
                    && events.get(i + 1).operation().index() != drain.index()) {
                return true;
            }
        }
        return false;
    }

    private CheckResult check(History history, Expansion expansion) {
        CheckResult result = check.showing(expansion.originals::get).check(expansion.dequeues);
        if (!(result.certificate() instanceof Explanation explanation)) {
            return new CheckResult(
                    result.name(),
                    result.outcome(),
                    result.message(),
                    result.event(),
                    List.of(),
                    null,
                    result.notExercised(),
                    result.kind());
        }
        Explanation original = explanation.renumbered(expansion.originals::get);
        return CheckResult.fail(result.name(), ExplanationText.text(original, history), original);
    }

    private static boolean isDrain(Operation operation) {
        return operation.f().equals(DRAIN);
    }

    /** A history in which each drain is replaced by dequeues. */
    private static final class Expansion {
        final History dequeues;

        /** For each operation of the new history, its index in the original one. */
        final List<Integer> originals = new ArrayList<>();

        private final Map<Integer, List<Integer>> copies = new LinkedHashMap<>();

        Expansion(History history, boolean isOrdered) {
            dequeues = history.withoutEvents();
            for (History.Event event : history.events()) {
                Operation operation = event.operation();
                if (isDrain(operation) && operation.outcome() != Outcome.OK && operation.outcome() != Outcome.FAIL) {
                    throw new IllegalArgumentException(
                            "operation " + operation.index()
                                    + " is a drain of unknown outcome, which cannot be checked: it may have removed any number of values");
                }
                List<@Nullable Object> outputs = outputs(operation);
                List<Integer> made = copies.computeIfAbsent(operation.index(), index -> new ArrayList<>());
                boolean isAtItsEnd = isOrdered && isDrain(operation);
                for (int i = 0; i < outputs.size(); i++) {
                    if (event.invocation() != isAtItsEnd) {
                        made.add(invoke(operation, isAtItsEnd ? operation.completedAt() : operation.invokedAt()));
                    }
                    if (!event.invocation()) {
                        complete(operation, made.get(i), outputs.get(i));
                    }
                }
            }
        }

        private int invoke(Operation operation, long at) {
            originals.add(operation.index());
            String f = isDrain(operation) ? "dequeue" : operation.f();
            return dequeues.invoke(originals.size(), operation.client(), f, operation.key(), operation.input(), at, at);
        }

        private void complete(Operation operation, int copy, @Nullable Object output) {
            switch (operation.outcome()) {
                case OK -> dequeues.ok(copy, output, operation.completedAt());
                case FAIL -> dequeues.fail(copy, String.valueOf(operation.error()), operation.completedAt());
                case INFO, OPEN -> dequeues.info(copy, String.valueOf(operation.error()), operation.completedAt());
            }
        }

        /** Returns the response of each copy. The last dequeue of a drain finds the queue empty. */
        private static List<@Nullable Object> outputs(Operation operation) {
            List<@Nullable Object> outputs = new ArrayList<>();
            if (isDrain(operation) && operation.output() != null) {
                outputs.addAll(operation.output() instanceof Collection<?> all ? all : List.of(operation.output()));
            }
            outputs.add(isDrain(operation) ? null : operation.output());
            return outputs;
        }
    }
}
