package dev.orrery.algorithms.lock.check;

import dev.orrery.algorithms.lock.DistributedLock;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.explain.ExplanationText;
import dev.orrery.sim.check.linearizability.LinearizabilityCheck;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.List;

/** The acquisitions and releases of a history are linearizable as those of one lock. */
public final class LockHistoryCheck implements HistoryCheck {
    private static final String NAME = "linearizable";

    private final Model<?> model;
    private final long steps;

    /**
     * Creates a check of one run.
     *
     * @param model the sequential specification of the lock
     * @param steps the maximum number of steps of the search
     */
    public LockHistoryCheck(Model<?> model, long steps) {
        this.model = model;
        this.steps = steps;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        LockHistory lock = LockHistory.of(history);
        if (lock.history().operations().isEmpty()) {
            return CheckResult.inconclusive(NAME, "the lock was never acquired, so there is nothing to check");
        }
        CheckResult result =
                new LinearizabilityCheck(model, steps).showing(lock::original).check(lock.history());
        String message = result.certificate() instanceof Explanation explanation
                ? describe(explanation, lock, history)
                : result.message();
        return new CheckResult(NAME, result.outcome(), message, result.event(), lock.originals(result.operations()))
                .ofKind(result.kind())
                .notExercisedIf(hasNothingToCompare(history), "only one client requested the lock");
    }

    /** Describes a violation. An assumed release is not in the run's history, so an order that contains it cannot be listed. */
    private static String describe(Explanation violation, LockHistory lock, History history) {
        Explanation renumbered = violation.renumbered(lock::original);
        boolean assumesRelease = violation.operations().stream()
                .anyMatch(index -> lock.history().get(index).outcome() != Operation.Outcome.OK);
        return assumesRelease ? renumbered.sentence() : ExplanationText.text(renumbered, history);
    }

    /** Returns whether there are neither two clients that could overlap nor two fencing tokens that could be out of order. */
    private static boolean hasNothingToCompare(History history) {
        List<Operation> requests =
                history.operations().stream().filter(LockHistory::acquires).toList();
        return requests.stream().map(Operation::client).distinct().count() < 2
                && requests.stream()
                                .filter(request ->
                                        request.output() instanceof Long fence && fence != DistributedLock.NO_FENCE)
                                .count()
                        < 2;
    }
}
