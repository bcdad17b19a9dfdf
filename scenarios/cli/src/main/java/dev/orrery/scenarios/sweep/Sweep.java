package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;

/** Runs the seeds of a part, one simulation on each thread. */
public final class Sweep {
    private final Subject subject;
    private final SweepPlan plan;
    private final boolean failFast;
    private final Listener listener;
    private final ParallelRuns runs;
    private final Ledger ledger;

    /**
     * The limits of a sweep, and the number of its threads.
     *
     * @param jobs the number of threads, at least 1
     * @param failFast whether to stop at the first failure
     * @param nanos the time limit in nanoseconds
     */
    public record Limits(int jobs, boolean failFast, long nanos) {}

    /**
     * Receives the progress of a sweep in seeds, including those before it was resumed, and its intermediate results; all on the
     * thread that started the sweep.
     */
    public interface Listener extends Progress {
        /** Ignores everything, and never cancels the sweep. */
        Listener NONE = (done, total) -> {};

        /** Receives the number of failed runs, before each report. By default ignored. */
        default void failed(long runs) {}

        /**
         * Receives the state from time to time and at the end, so that the sweep can be resumed from it. By default ignored.
         *
         * @param done the number of seeds that were run
         * @param part the text of a {@link PartFile}
         */
        default void save(long done, String part) throws FolderException {}
    }

    private Sweep(Subject subject, Part begun, boolean failFast, Listener listener) {
        this.subject = subject;
        this.plan = begun.plan();
        this.failFast = failFast;
        this.listener = listener;
        ledger = new Ledger(begun);
        begun.tally().coverage.addPossible(subject.scenario());
        Progress progress = (done, total) -> report();
        runs = new ParallelRuns(
                begun.done(), plan.range().count(), this::run, progress.cancelledWhen(listener::isCancelled));
    }

    /** Runs all seeds of a plan. */
    public static Part run(Subject subject, SweepPlan plan, Limits limits, Listener listener) throws FolderException {
        return resume(subject, Part.begin(plan), limits, listener);
    }

    /**
     * Resumes a part. The same seeds give the same part, whatever the limits are and however often it was interrupted and
     * resumed.
     *
     * @throws FolderException if the listener cannot store the part
     */
    public static Part resume(Subject subject, Part begun, Limits limits, Listener listener) throws FolderException {
        Sweep sweep = new Sweep(subject, begun, limits.failFast(), listener);
        sweep.runs.execute(limits.jobs(), limits.nanos(), sweep::save);
        return sweep.part();
    }

    private void report() {
        long done;
        long failed;
        synchronized (ledger) {
            done = ledger.first().end;
            failed = ledger.first().tally.failures.runs();
        }
        listener.failed(failed);
        listener.report(done, plan.range().count());
    }

    private void save() throws FolderException {
        Part part;
        String text;
        synchronized (ledger) {
            part = part();
            text = PartFile.text(part);
        }
        listener.save(part.done(), text);
    }

    private Part part() {
        Ledger.Stretch first = ledger.first();
        Ending ending = first.end == plan.range().count() ? Ending.COMPLETE : runs.ending();
        return new Part(plan, first.end, first.tally, ending);
    }

    private void run(long place, Progress untilUnwanted) {
        Tally tally = new Tally(plan.goals());
        if (!SeedRun.add(subject, new Seed(plan.range().first() + place), tally, untilUnwanted)) {
            return;
        }
        boolean isLast = failFast && tally.failures.runs() > 0;
        if (isLast) {
            runs.stopAfter(place);
        }
        synchronized (ledger) {
            if (isLast) {
                ledger.removeAfter(place);
            }
            if (runs.isWanted(place)) {
                ledger.add(place, tally);
            }
        }
    }
}
