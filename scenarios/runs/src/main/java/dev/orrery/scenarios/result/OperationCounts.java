package dev.orrery.scenarios.result;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;

/**
 * The number of operations in a history, by result.
 *
 * @param ok successful operations
 * @param fail failed operations, which definitely had no effect
 * @param info operations with an unknown outcome
 * @param open operations in progress when the run ended
 */
public record OperationCounts(long ok, long fail, long info, long open) {

    /** Counts a history's operations. */
    public static OperationCounts of(History history) {
        long ok = 0;
        long fail = 0;
        long info = 0;
        long open = 0;
        for (Operation operation : history.operations()) {
            switch (operation.outcome()) {
                case OK -> ok++;
                case FAIL -> fail++;
                case INFO -> info++;
                case OPEN -> open++;
            }
        }
        return new OperationCounts(ok, fail, info, open);
    }

    /** Returns the total number of operations. */
    public long all() {
        return ok + fail + info + open;
    }
}
