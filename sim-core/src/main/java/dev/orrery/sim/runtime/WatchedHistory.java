package dev.orrery.sim.runtime;

import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;

/**
 * Ends a run when a watch of the history sees a violation. A watch that throws is ignored from then on; the check at the end of the
 * run reports its problem.
 */
public final class WatchedHistory implements History.Listener {
    private final HistoryWatch watch;
    private final Runnable endRun;
    private boolean over;

    /** Creates a listener for a history. */
    public WatchedHistory(HistoryWatch watch, Runnable endRun) {
        this.watch = watch;
        this.endRun = endRun;
    }

    @Override
    public void invoked(Operation operation) {
        notifyWatch(() -> watch.invoked(operation));
    }

    @Override
    public void completed(Operation operation) {
        notifyWatch(() -> watch.completed(operation));
        if (!over && watch.isViolated()) {
            over = true;
            endRun.run();
        }
    }

    private void notifyWatch(Runnable notification) {
        if (!over) {
            try {
                notification.run();
            } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
                over = true;
            }
        }
    }
}
