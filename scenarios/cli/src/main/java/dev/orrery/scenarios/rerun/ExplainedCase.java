package dev.orrery.scenarios.rerun;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.regression.ShrunkCase;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.sim.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * The shrunk case that {@code explain} explains instead of a long run.
 *
 * @param directory the directory of the long run, which need not exist yet
 */
public record ExplainedCase(ShrinkResult shrunk, Path directory) {
    /** The number of events from which on a failed run is shrunk before it is explained. */
    public static final long MANY_EVENTS = 1000;

    /**
     * Shrinks a long run that violates a check. A missed threshold is explained in the user's own scenario, and an unmodified program
     * takes too long.
     *
     * @param ofRun receives the virtual time of the first run
     * @param ofSearch receives the number of runs; if it cancels, the result is the smallest case so far
     */
    public static Optional<ExplainedCase> of(RunArgument argument, Progress ofRun, Progress ofSearch) {
        Subject subject = argument.subject();
        SystemSpec system = subject.scenario().system();
        if (system.isExternal()
                || system.hooks().hasSlowRuns()
                || SavedCase.isMinimal(subject.text())
                || ofSearch.isCancelled()) {
            return Optional.empty();
        }
        RunResult result = argument.recorded() != null
                ? argument.recorded()
                : NodeOutput.muted(() -> Runs.run(subject, argument.seed(), RunOptions.LEAN.progress(ofRun)))
                        .result();
        if (result.extent().events() <= MANY_EVENTS
                || result.checks().stream().noneMatch(check -> check.verdict() == Verdict.FAIL)
                || result.thresholds().stream().anyMatch(limit -> limit.verdict() == Verdict.FAIL)) {
            return Optional.empty();
        }
        try {
            return Shrinker.shrink(subject, argument.seed(), Shrinker.DEFAULT_MAX_RUNS, ofSearch)
                    .filter(shrunk -> shrunk.after().events() < shrunk.before().events())
                    .map(shrunk -> new ExplainedCase(shrunk, argument.directory()));
        } catch (CancellationException tooLong) {
            return Optional.empty();
        }
    }

    /** Saves the case as {@code shrink} does, and gives its run a directory below the long run. Returns that run. */
    public RunArgument save() throws FolderException {
        String name = shrunk.original().scenario().name();
        new ShrunkCase(name, shrunk, directory.resolve(RunFolder.SHRUNK)).save(/* inRun= */ true);
        Subject subject = Subject.of(shrunk.subject().scenario(), SavedCase.text(shrunk));
        try (RunFolder folder = RunFolder.begin(directory, "shrunk", shrunk.seed(), subject.text())) {
            FinishedRun run =
                    NodeOutput.muted(new TracedRun(subject, shrunk.seed(), RunOptions.DEFAULT, folder)::always);
            Reproduction command =
                    new Reproduction(folder.path().resolve(RunFolder.SCENARIO).toString(), shrunk.seed(), List.of());
            SavedRun.save(folder, subject, run, command.anywhere(), command.arguments());
            folder.finish();
            return new RunArgument(subject, shrunk.seed(), folder.path(), run.result(), name);
        }
    }
}
