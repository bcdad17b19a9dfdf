package dev.orrery.sim.check;

import dev.orrery.sim.history.Operation;
import java.util.function.Predicate;

/** A watch for a property that a successful operation can violate, whatever happens later. */
public final class ConflictWatch implements HistoryWatch {
    private final Predicate<Operation> conflicts;
    private boolean isViolated;

    /** Creates a watch that passes each successful operation to a test, which may remember earlier operations. */
    public ConflictWatch(Predicate<Operation> conflicts) {
        this.conflicts = conflicts;
    }

    @Override
    public void invoked(Operation operation) {}

    @Override
    public void completed(Operation operation) {
        isViolated |= operation.outcome() == Operation.Outcome.OK && conflicts.test(operation);
    }

    @Override
    public boolean isViolated() {
        return isViolated;
    }
}
