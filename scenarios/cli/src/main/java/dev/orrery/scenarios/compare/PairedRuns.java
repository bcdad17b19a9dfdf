package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.FullHeapException;
import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.system.SetupException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs all variants with each seed. A seed counts only when all variants have run with it. */
public final class PairedRuns {
    private final ComparisonState state;
    private final Limits limits;

    private PairedRuns(ComparisonState state) {
        this.state = state;
        limits = Limits.of(state.variants());
    }

    /**
     * Runs the variants with the seeds that are left, and compares them.
     *
     * @param state the runs so far, to which the new ones are added
     * @param jobs the number of threads, at least 1
     * @param nanos the time limit in nanoseconds
     * @param progress receives the number of seeds with which all variants have run, on the calling thread
     * @param saver called from time to time, and at the end
     */
    public static <E extends Exception> Comparison compare(
            ComparisonState state, int jobs, long nanos, Progress progress, ParallelRuns.Saver<E> saver) throws E {
        Progress counted = (done, total) -> progress.report(state.done(), total);
        ParallelRuns runs = new ParallelRuns(
                0, state.seeds().count(), new PairedRuns(state)::run, counted.cancelledWhen(progress::isCancelled));
        runs.execute(jobs, nanos, saver);
        return state.compare(runs.ending());
    }

    private void run(long place, Progress untilUnwanted) {
        if (state.has(place)) {
            return;
        }
        Seed seed = new Seed(state.seeds().first() + place);
        List<RunFigures> found = new ArrayList<>();
        List<@Nullable RequestLedger> ledgers = new ArrayList<>();
        for (Variant variant : state.variants()) {
            NoteRecorder notes = new NoteRecorder();
            try {
                // A run continues after a violation, so that its figures cover the same time as those of the others.
                RunOptions options =
                        RunOptions.LEAN.keepGoing(true).observer(notes).progress(untilUnwanted);
                FinishedRun run = Runs.run(variant.subject(), seed, options);
                RunResult result = run.result();
                RunOutcome outcome = result.outcome();
                if (!outcome.interrupted() && !outcome.expected() && Signature.fails(run.result(), outcome.expect())) {
                    // A plain run may stop at the expected failure, before anything else fails.
                    result = Runs.run(variant.subject(), seed, RunOptions.LEAN.progress(untilUnwanted))
                            .result();
                }
                if (result.outcome().interrupted()) {
                    return;
                }
                found.add(RunFigures.of(run, notes, result.amongSeeds(), limits));
                ledgers.add(run.broken() == null ? run.measured().requests().ledger() : null);
            } catch (SetupException sameForEverySeed) {
                throw sameForEverySeed;
            } catch (OutOfMemoryError full) {
                throw new FullHeapException(seed, full);
            } catch (RuntimeException | Error thrown) {
                found.add(RunFigures.ofCrash());
                ledgers.add(null);
            }
        }
        state.add(place, found, ledgers);
    }
}
