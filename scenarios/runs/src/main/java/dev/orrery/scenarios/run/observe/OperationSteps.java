package dev.orrery.scenarios.run.observe;

import dev.orrery.sim.engine.Digest;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The step in which each operation completed or, while it is open, started. */
public final class OperationSteps implements History.Listener {
    private final Digest digest;
    private long[] steps = {};

    public OperationSteps(Digest digest) {
        this.digest = digest;
    }

    @Override
    public void invoked(Operation operation) {
        if (operation.index() >= steps.length) {
            steps = Arrays.copyOf(steps, 2 * operation.index() + 1);
        }
        completed(operation);
    }

    @Override
    public void completed(Operation operation) {
        steps[operation.index()] = digest.events() + 1;
    }

    /** Returns the step of the operation with an index; null if steps were not recorded. */
    @Nullable
    public Long of(int operation) {
        return operation < steps.length ? steps[operation] : null;
    }
}
