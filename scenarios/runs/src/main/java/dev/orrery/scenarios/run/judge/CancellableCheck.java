package dev.orrery.scenarios.run.judge;

import dev.orrery.sim.Progress;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Witness;
import dev.orrery.sim.history.History;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * A check that can be cancelled. It may take minutes on a hard history and has no way to be interrupted, so it runs on its own
 * thread, which is abandoned when the run is cancelled.
 */
final class CancellableCheck {
    private static final long CANCEL_CHECK_MILLIS = 50;

    private CancellableCheck() {}

    /** Returns the result of a check; null if it was cancelled. */
    static @Nullable CheckResult result(HistoryCheck check, History history, Witness witness, Progress progress) {
        FutureTask<CheckResult> result = new FutureTask<>(() -> check.check(history, witness));
        Thread thread = new Thread(result, Thread.currentThread().getName() + ", checking");
        thread.setDaemon(true);
        thread.start();
        try {
            while (thread.isAlive()) {
                thread.join(CANCEL_CHECK_MILLIS);
                if (thread.isAlive() && progress.isCancelled()) {
                    return null;
                }
            }
            return result.get();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException thrown) {
            if (thrown.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) Objects.requireNonNull(thrown.getCause());
        }
    }
}
