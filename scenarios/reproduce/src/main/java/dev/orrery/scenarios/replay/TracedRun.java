package dev.orrery.scenarios.replay;

import dev.orrery.scenarios.explain.KeyStepsText;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.KeyStepsFile;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.RunFolder.NewFile;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A run whose trace is written to its folder. As a run is determined by scenario and seed, a trace is only recorded when
 * it is needed: a failed run is simply repeated.
 */
public final class TracedRun {
    /** The maximum number of events of which all are traced by default. */
    public static final long MAX_TRACED_BY_DEFAULT = 2_000_000;

    /** The number of last events that are traced in longer runs. */
    private static final int LAST = 1_000_000;

    /** The number of last events that are traced in a run that exceeded an event limit. They only repeat each other. */
    private static final int LAST_OF_RUNAWAY = 1_000;

    /** The number of events up to which a run selects its key steps. For a longer run that takes seconds, so {@code orrery view} does it. */
    private static final long MAX_EXPLAINED = 3_000;

    private final Subject subject;
    private final Seed seed;
    private final RunOptions options;
    private final RunFolder folder;

    /** Creates a run without starting it. */
    public TracedRun(Subject subject, Seed seed, RunOptions options, RunFolder folder) {
        this.subject = subject;
        this.seed = seed;
        this.options = options;
        this.folder = folder;
    }

    /**
     * Runs the scenario and traces all events.
     *
     * @throws FolderException if the trace cannot be written
     */
    public FinishedRun always() throws FolderException {
        FinishedRun run = traced(any -> true);
        if (hasFailed(run) && run.result().extent().events() <= MAX_EXPLAINED) {
            Optional<String> steps =
                    KeyStepsText.of(subject, run.result(), /* withSuspects= */ false, options.progress());
            if (steps.isPresent()) {
                folder.write(KeyStepsFile.NAME, out -> out.write(steps.get()));
            }
        }
        return run;
    }

    private FinishedRun traced(Predicate<FinishedRun> keepsTrace) throws FolderException {
        try (NewFile file = folder.open(RunFolder.TRACE)) {
            FinishedRun run = Runs.run(subject, seed, options.recording(new Recording.Stream(file.out(), true)));
            if (keepsTrace.test(run)) {
                file.keep();
            }
            return run;
        } catch (UncheckedIOException failed) {
            throw FolderException.of("write", folder.path().resolve(RunFolder.TRACE), failed);
        } catch (IOException failed) {
            throw FolderException.of("write", folder.path().resolve(RunFolder.TRACE), failed);
        }
    }

    /**
     * Runs the scenario and, if a check fails, repeats the run to trace all events, or the last ones of a very long run. A missed
     * threshold gets no trace, because it concerns the whole run and no single event.
     *
     * @throws FolderException if the trace cannot be written
     * @throws NotDeterministicException if the two runs differ
     */
    public FinishedRun ifItFails() throws FolderException, NotDeterministicException {
        return ifItFails(() -> Runs.run(subject, seed, options));
    }

    /** Does the same as {@link #ifItFails()} for a seed that has run before, and so has already printed its output. */
    public FinishedRun againIfItFails() throws FolderException, NotDeterministicException {
        return ifItFails(() -> NodeOutput.muted(() -> Runs.run(subject, seed, options)));
    }

    private FinishedRun ifItFails(Supplier<FinishedRun> untraced) throws FolderException, NotDeterministicException {
        if (subject.scenario().system().hooks().hasSlowRuns()) {
            // Such a run costs far more than its trace, so its first execution is traced.
            return traced(TracedRun::hasFailed);
        }
        FinishedRun first = untraced.get();
        RunResult result = first.result();
        if (!hasFailed(first)) {
            return first;
        }
        SimulationException broken = first.broken();
        long events = result.extent().events();
        // Only the key steps of a short run need the figures of the report again.
        TracedRun again =
                events <= MAX_EXPLAINED ? this : new TracedRun(subject, seed, options.withoutReports(), folder);
        FinishedRun second = NodeOutput.muted(() -> broken != null && broken.getCause() == null
                ? again.lastOnly(LAST_OF_RUNAWAY)
                : events > MAX_TRACED_BY_DEFAULT ? again.lastOnly(LAST) : again.always());
        // A check that throws ends the run, and may do so at another moment the second time.
        if (!second.result().outcome().interrupted() && first.brokenChecks().isEmpty()) {
            requireSame(first, second);
        }

        return first;
    }

    private static boolean hasFailed(FinishedRun run) {
        return run.result().checks().stream().anyMatch(check -> check.verdict() == Verdict.FAIL)
                && !run.result().outcome().interrupted();
    }

    private static void requireSame(FinishedRun first, FinishedRun second) throws NotDeterministicException {
        if (first.result().extent().digest() != second.result().extent().digest()) {
            throw new NotDeterministicException(first.result(), second.result());
        }
        Replay.Different difference = StoredComparison.ofHistories(first, second);
        if (difference != null) {
            throw new NotDeterministicException(difference);
        }
    }

    private FinishedRun lastOnly(int events) throws FolderException {
        FinishedRun run = Runs.run(subject, seed, options.recording(new Recording.Last(events, true)));
        folder.writeBytes(RunFolder.TRACE, run::writeTrace);
        folder.note("the trace contains only the last " + events + " events; --trace records all of them");
        return run;
    }

    /**
     * Runs the scenario twice, and compares the runs event by event.
     *
     * @throws FolderException if the trace cannot be written or read
     * @throws NotDeterministicException if the two runs differ
     */
    public FinishedRun twice() throws FolderException, NotDeterministicException {
        FinishedRun first = always();
        Path trace = folder.unfinished().resolve(RunFolder.TRACE);
        try {
            Replay replay = Replay.of(TraceFile.read(trace), subject, options.progress());
            boolean whole = !first.result().outcome().interrupted()
                    && first.brokenChecks().isEmpty();
            if (whole) {
                switch (replay) {
                    case Replay.Different different -> throw new NotDeterministicException(different);
                    case Replay.Same(FinishedRun second) -> requireSame(first, second);
                    case Replay.SamePath _, Replay.Truncated _ -> {}
                }
            }
            return first;
        } catch (IOException failed) {
            throw FolderException.of("read", trace, failed);
        } catch (UnreadableRunException ours) {
            throw new IllegalStateException("a trace that was just written cannot be read", ours);
        }
    }
}
