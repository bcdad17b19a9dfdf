package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;

/**
 * A listener that receives progress reports from a long-running job and can cancel the job. Runs, searches, sweeps, campaigns, shrinking
 * and studies all accept this listener. Some accept a subtype that also receives intermediate results.
 *
 * <pre>{@code
 * search.run((done, total) -> System.err.println(done + " of at most " + total + " states"));
 * }</pre>
 */
@FunctionalInterface
@API(status = STABLE, since = "0.2.0")
public interface Progress {
    /** A listener that ignores all reports and never cancels the job. */
    Progress NONE = (done, total) -> {};

    /**
     * Receives a progress report. This method is called periodically and does not affect the result.
     *
     * @param done the amount of completed work, in a unit that the job defines, such as nanoseconds or runs
     * @param total the total amount of work in the same unit; for a search, the limit at which it gives up
     */
    void report(long done, long total);

    /**
     * Returns whether the job should stop as soon as possible, with an incomplete result. This method is called frequently, and a
     * multithreaded job may call it from any of its threads.
     */
    default boolean isCancelled() {
        return false;
    }

    /** Returns a listener that forwards reports to this listener, and also cancels the job when the condition is true. */
    default Progress cancelledWhen(BooleanSupplier condition) {
        Progress reports = this;
        return new Progress() {
            @Override
            public void report(long done, long total) {
                reports.report(done, total);
            }

            @Override
            public boolean isCancelled() {
                return reports.isCancelled() || condition.getAsBoolean();
            }
        };
    }
}
