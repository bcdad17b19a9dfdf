package dev.orrery.algorithms.paxos.synod;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All answers name the same value, proposed before the first of them. A recorded history may lack the answers, which then count
 * as repetitions of the proposal; if all are missing, the chosen value is unknown.
 */
final class ConsensusCheck implements HistoryCheck {
    private static final String NAME = "consensus";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        Operation first = null;
        long answers = 0;
        boolean areAnswersKnown = false;
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Operation.Outcome.OK) {
                continue;
            }
            answers++;
            areAnswersKnown |= operation.output() != null;
            if (first == null || operation.completedAt() < first.completedAt()) {
                first = operation;
            }
        }
        if (first == null) {
            return CheckResult.inconclusive(NAME, "no client received a value");
        }
        if (!areAnswersKnown && answers > 1) {
            return CheckResult.inconclusive(
                    NAME,
                    "each response echoes the proposed value, so the history may not show which value was" + " chosen");
        }
        Operation other = other(history, first);
        if (other != null) {
            return CheckResult.fail(
                            NAME,
                            first.client() + " was told that " + chosen(first) + " was chosen, and " + other.client()
                                    + " that " + chosen(other) + " was",
                            List.of(other.index(), first.index()))
                    .ofKind("two-values-chosen");
        }
        if (!wasProposed(history, first)) {
            return CheckResult.fail(
                            NAME,
                            first.client() + " was told that " + chosen(first)
                                    + " was chosen, which no client had proposed by then",
                            List.of(first.index()))
                    .ofKind("unproposed-value");
        }
        return CheckResult.pass(NAME, answers + " responses contain the same value, " + chosen(first));
    }

    private static @Nullable Operation other(History history, Operation first) {
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Operation.Outcome.OK && !Objects.equals(chosen(operation), chosen(first))) {
                return operation;
            }
        }
        return null;
    }

    private static @Nullable Object chosen(Operation answered) {
        return answered.output() == null ? answered.input() : answered.output();
    }

    private static boolean wasProposed(History history, Operation first) {
        return history.operations().stream()
                .anyMatch(operation -> Objects.equals(operation.input(), chosen(first))
                        && operation.invokedAt() <= first.completedAt());
    }
}
