package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;

/**
 * The frequency of a failure among other seeds of its scenario. It determines how many passing seeds are evidence of a fix.
 *
 * @param failed the number of seeds that failed the same check
 * @param runs the number of seeds that were run
 */
public record FailureRate(int failed, int runs) {
    /** The measurement ends after this many failures, runs or events. A run of real programs takes seconds, so it gets fewer runs. */
    private static final int ENOUGH_FAILURES = 3;

    private static final int MAX_RUNS = 2_000;
    private static final int MAX_RUNS_OF_PROGRAMS = 6;
    private static final long MAX_EVENTS = 20_000_000;

    /** The accepted probability that a bug which still exists passes all seeds. */
    private static final double RISK = 0.05;

    /** Runs the seeds that follow a failed seed. That seed does not count, because it was selected for its failure. */
    static FailureRate measure(Subject subject, Seed failedSeed, String check, int maxRuns, Progress progress) {
        int limit = Math.min(maxRuns, subject.scenario().system().isExternal() ? MAX_RUNS_OF_PROGRAMS : MAX_RUNS);
        RunOptions options = RunOptions.LEAN.progress(Progress.NONE.cancelledWhen(progress::isCancelled));
        int failed = 0;
        int runs = 0;
        long events = 0;
        while (failed < ENOUGH_FAILURES && runs < limit && events < MAX_EVENTS && !progress.isCancelled()) {
            progress.report(runs, limit);
            try {
                FinishedRun run = Runs.run(subject, new Seed(failedSeed.value() + runs + 1), options);
                runs++;
                failed += Signature.fails(run.result(), check) ? 1 : 0;
                events += run.result().extent().events();
            } catch (RuntimeException | Error crash) {
                // Another seed's crash must not lose the shrunk case. Its cost is unknown, so the measurement ends.
                break;
            }
        }
        return new FailureRate(failed, runs);
    }

    /** Returns the rate with the seeds that ran until the failure was found, the last of which failed. */
    public FailureRate withSearch(int seeds) {
        return seeds == 0 ? this : new FailureRate(failed + 1, runs + seeds);
    }

    /** Returns whether some seed failed, or the measurement was complete. */
    public boolean isKnown() {
        return failed > 0 || runs >= MAX_RUNS;
    }

    /**
     * Returns the number n of passing seeds that show a fix with 95% confidence. Without a fix, all failures fall among the measured seeds
     * with a probability of at most (runs / (runs + n)) ^ failed. If no seed failed, the rate is unknown, and the result assumes that the next
     * seed of a complete measurement would have failed.
     */
    public int seedsNeeded() {
        return (int) Math.ceil(
                (failed == 0 ? MAX_RUNS : runs) * (StrictMath.pow(RISK, -1.0 / Math.max(1, failed)) - 1));
    }
}
