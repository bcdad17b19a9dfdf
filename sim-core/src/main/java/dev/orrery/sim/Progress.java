package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;

/**
 * Receives the progress of a long job, and may cancel the job. Runs, searches, sweeps, campaigns, shrinking and studies all
 * take one, and some of them an extension that also receives their intermediate results.
 *
 * <pre>{@code
 * search.run((done, total) -> System.err.println(done + " of at most " + total + " states"));
 * }</pre>
 */
@FunctionalInterface
@API(status = STABLE, since = "0.2.0")
public interface Progress {
    /** Ignores all reports, and never cancels the job. */
    Progress NONE = (done, total) -> {};

    /**
     * Receives a report. Called from time to time, which has no influence on the result.
     *
     * @param done the part of the job that is done, in a unit that the job defines, such as nanoseconds or runs
     * @param total the whole job in the same unit; for a search, the limit at which it gives up
     */
    void report(long done, long total);

    /**
     * Returns whether the job should end as soon as possible, with an incomplete result. Called often, and by jobs with several
     * threads from any of them.
     */
    default boolean isCancelled() {
        return false;
    }

    /** Returns a progress that passes reports on to this one, and is also cancelled when the condition holds. */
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
