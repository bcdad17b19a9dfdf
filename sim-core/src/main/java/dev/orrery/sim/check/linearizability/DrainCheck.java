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
 * Adds support for {@code drain} to a check of queues: an operation that dequeues values one by one and returns all of them. Each
 * value is treated as a separate {@code dequeue} with the same invocation and return.
 */
public final class DrainCheck implements HistoryCheck {
    private static final String DRAIN = "drain";

    private final HistoryCheck check;

    /** @param check decides histories without drains */
    public DrainCheck(HistoryCheck check) {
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
        Expansion expansion = new Expansion(history);
        CheckResult result = check.check(expansion.dequeues);
        if (!(result.certificate() instanceof Explanation explanation)) {
            return new CheckResult(
                    result.name(),
                    result.outcome(),
                    result.message(),
                    result.event(),
                    List.of(),
                    null,
                    result.notExercised());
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

        Expansion(History history) {
            dequeues = history.withoutEvents();
            for (History.Event event : history.events()) {
                if (event.invocation()) {
                    invoke(event.operation());
                } else {
                    complete(event.operation());
                }
            }
        }

        private void invoke(Operation operation) {
            if (isDrain(operation) && operation.outcome() != Outcome.OK && operation.outcome() != Outcome.FAIL) {
                throw new IllegalArgumentException(
                        "operation " + operation.index()
                                + " is a drain of unknown outcome, which cannot be checked: it may have removed any number of values");
            }
            List<Integer> made = copies.computeIfAbsent(operation.index(), index -> new ArrayList<>());
            int count = isDrain(operation) ? values(operation).size() : 1;
            for (int i = 0; i < count; i++) {
                made.add(dequeues.invoke(
                        originals.size(),
                        operation.client(),
                        isDrain(operation) ? "dequeue" : operation.f(),
                        operation.key(),
                        operation.input(),
                        operation.invokedAt(),
                        operation.invokedAt()));
                originals.add(operation.index());
            }
        }

        private void complete(Operation operation) {
            List<?> values = isDrain(operation) ? values(operation) : List.of();
            List<Integer> made = copies.getOrDefault(operation.index(), List.of());
            for (int i = 0; i < made.size(); i++) {
                String why = String.valueOf(operation.error());
                switch (operation.outcome()) {
                    case OK ->
                        dequeues.ok(
                                made.get(i),
                                isDrain(operation) ? values.get(i) : operation.output(),
                                operation.completedAt());
                    case FAIL -> dequeues.fail(made.get(i), why, operation.completedAt());
                    case INFO, OPEN -> dequeues.info(made.get(i), why, operation.completedAt());
                }
            }
        }

        private static List<?> values(Operation drain) {
            if (drain.output() == null) {
                return List.of();
            }
            return drain.output() instanceof Collection<?> all ? List.copyOf(all) : List.of(drain.output());
        }
    }
}
