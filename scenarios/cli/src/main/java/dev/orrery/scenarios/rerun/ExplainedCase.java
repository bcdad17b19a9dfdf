package dev.orrery.scenarios.rerun;

import dev.orrery.reports.document.Codec;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.explain.Shrinking;
import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.regression.Corpus;
import dev.orrery.scenarios.regression.InvalidCaseException;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.regression.ShrunkCase;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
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
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * The shrunk case that {@code explain} explains instead of a long run.
 *
 * @param run the run of the case. It has a directory if the long run has one
 */
public record ExplainedCase(RunArgument run, Shrinking shrinking) {
    /** The number of events from which on a failed run is shrunk before it is explained. */
    private static final long MANY_EVENTS = 200;

    /** Returns whether a run violates a check, and is so long that a smaller case would be easier to understand. */
    public static boolean needsShrinking(Subject subject, RunResult result) {
        boolean isMinimal = SavedCase.isMinimal(subject.text())
                && subject.text().contains(Codec.hexadecimal(result.extent().digest()));
        return !isMinimal
                && result.extent().events() > MANY_EVENTS
                && result.checks().stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
    }

    /**
     * Returns the case of a long run. A missed threshold is explained in the user's own scenario, and an unmodified program takes too long.
     *
     * @param ofRun receives the virtual time of the first run
     * @param ofSearch receives the number of runs; if it cancels, the result is the smallest case so far
     */
    public static Optional<ExplainedCase> of(RunArgument given, Progress ofRun, Progress ofSearch) {
        Subject subject = given.subject();
        SystemSpec system = subject.scenario().system();
        if (system.isExternal() || system.hooks().hasSlowRuns() || ofSearch.isCancelled()) {
            return Optional.empty();
        }
        RunResult result = given.isStored()
                ? Objects.requireNonNull(given.recorded())
                : NodeOutput.muted(() -> Runs.run(subject, given.seed(), RunOptions.LEAN.progress(ofRun)))
                        .result();
        if (!needsShrinking(subject, result)
                || result.thresholds().stream().anyMatch(limit -> limit.verdict() == Verdict.FAIL)) {
            return Optional.empty();
        }
        Path directory = given.isStored() ? given.folder() : null;
        return Optional.ofNullable(directory)
                .flatMap(stored -> saved(stored.resolve(RunFolder.SHRUNK), result))
                .or(() -> shrink(given, directory, ofSearch))
                .map(found -> new ExplainedCase(
                        run(found, directory),
                        new Shrinking(given.seed(), result.extent().events(), SavedCase.isMinimal(found.text()))));
    }

    /** Returns the minimal case in a file, if it still fails the check of a run. */
    private static Optional<Subject> saved(Path file, RunResult result) {
        try {
            SavedCase saved = Corpus.read(file);
            return Optional.ofNullable(saved.subject())
                    .filter(subject -> SavedCase.isMinimal(subject.text())
                            && Signature.fails(result, saved.signature().check()))
                    .filter(subject -> NodeOutput.muted(() -> Shrinker.size(subject, saved.seed(), saved.signature()))
                            .isPresent());
        } catch (IOException | InvalidCaseException none) {
            return Optional.empty();
        }
    }

    /** Shrinks a run, and saves the case in its directory as {@code shrink} does. */
    private static Optional<Subject> shrink(RunArgument given, @Nullable Path directory, Progress progress) {
        Optional<ShrinkResult> result;
        try {
            result = Shrinker.shrink(given.subject(), given.seed(), Shrinker.DEFAULT_MAX_RUNS, progress)
                    .filter(shrunk -> shrunk.after().events() < shrunk.before().events());
        } catch (CancellationException tooLong) {
            return Optional.empty();
        }
        try {
            if (result.isPresent() && directory != null) {
                new ShrunkCase(given.name(), result.get(), directory.resolve(RunFolder.SHRUNK)).save(/* inRun= */ true);
            }
        } catch (FolderException kept) {
            Invocation.note(RunFolder.SHRUNK + " is not replaced: " + kept.getMessage());
        }
        return result.map(shrunk -> Subject.of(shrunk.subject().scenario(), SavedCase.text(shrunk)));
    }

    /** Returns the run of a case, which is stored below the directory of the long run if that is possible. */
    private static RunArgument run(Subject subject, @Nullable Path directory) {
        Seed seed = subject.scenario().seed().orElseThrow();
        String name = subject.scenario().name();
        if (directory != null) {
            try (RunFolder folder = RunFolder.begin(directory, "shrunk", seed, subject.text())) {
                FinishedRun run = NodeOutput.muted(new TracedRun(subject, seed, RunOptions.DEFAULT, folder)::always);
                Reproduction command = new Reproduction(
                        folder.path().resolve(RunFolder.SCENARIO).toString(), seed, List.of());
                SavedRun.save(folder, subject, run, command.anywhere(), command.arguments());
                folder.finish();
                return new RunArgument(subject, seed, folder.path(), run.result(), name);
            } catch (FolderException kept) {
                Invocation.note("the shrunk case gets no report: " + kept.getMessage());
            }
        }
        return new RunArgument(subject, seed, null, null, name);
    }
}
