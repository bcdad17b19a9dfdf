package dev.orrery.scenarios.rerun;

import dev.orrery.reports.Report;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.explain.Explanation;
import dev.orrery.scenarios.explain.KeyStepsText;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.KeyStepsFile;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.replay.StoredComparison;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.source.InvalidScenarioException;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.sim.BrokenInvariant;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The trace, the key steps and the suspect steps, which a run directory may lack. A rerun of the seed adds them. */
public final class ViewerFiles {
    private ViewerFiles() {}

    /** Adds the missing files to a run directory, if the rerun equals the stored run. Otherwise, returns the reason. */
    public static Optional<String> complete(Path directory, Progress progress) {
        try {
            RunResult stored = SavedRun.result(directory);
            boolean hasTrace = Files.exists(directory.resolve(RunFolder.TRACE));
            // A counterexample has no plan, and no seed reproduces it.
            boolean lacksSteps =
                    KeyStepsFile.read(directory).stream().noneMatch(line -> line.startsWith(KeyStepsFile.HEADING))
                            && Files.exists(directory.resolve(RunFolder.PLAN))
                            && stored.checks().stream().anyMatch(check -> check.verdict() == Verdict.FAIL);
            return hasTrace && !lacksSteps ? Optional.empty() : rerun(directory, stored, hasTrace, progress);
        } catch (InvalidScenarioException | NoSuchFileException unreadable) {
            return Optional.of(
                    "its scenario cannot be loaded; if it uses your own classes, set CLASSPATH as you did for the run");
        } catch (IOException | RunFolderException | FolderException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        } catch (RuntimeException | LinkageError thrown) {
            return Optional.of("the rerun threw " + BrokenInvariant.describe(thrown));
        }
    }

    /**
     * Stores an explanation in a run directory. If it is about the stored run and has suspect steps, the HTML report shows them.
     *
     * @return the report, if it was written
     */
    public static Optional<Path> add(Explanation explanation, String json, Path directory, RunResult stored)
            throws FolderException {
        OutputFile.write(directory.resolve(RunFolder.EXPLANATION), OutputKind.RUN, json);
        Timeline timeline = explanation.timeline();
        boolean hasReport = Files.exists(directory.resolve(RunFolder.REPORT));
        if (timeline == null
                || explanation.result().extent().digest() != stored.extent().digest()
                || (hasReport && timeline.suspects().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(Report.writeSteps(directory, timeline.text()));
    }

    private static Optional<String> rerun(Path directory, RunResult stored, boolean hasTrace, Progress progress)
            throws IOException, RunFolderException, FolderException {
        Path scenario = directory.resolve(RunFolder.SCENARIO);
        Subject subject = ScenarioText.parseStored(
                scenario, TextFile.read(scenario), stored.source().version());
        if (subject.scenario().system().isExternal()) {
            // The directory may come from someone else.
            return hasTrace
                    ? Optional.empty()
                    : Optional.of("view does not start the programs that a scenario names; run it with --trace");
        } else if (stored.extent().events() > TracedRun.MAX_TRACED_BY_DEFAULT) {
            return Optional.of("it has " + Format.count(stored.extent().events(), "event")
                    + (hasTrace ? "; shrink it first" : "; run it with --trace"));
        }
        RunOptions options = Replay.optionsOf(stored, subject, RunOptions.DEFAULT.progress(progress));
        try (Draft draft = Draft.begin(directory, OutputKind.RUN)) {
            List<FinishedRun> reruns = new ArrayList<>();
            Consumer<Recording> rerun = recording -> reruns.add(
                    NodeOutput.muted(() -> Runs.run(subject, stored.source().seed(), options.recording(recording))));
            if (hasTrace) {
                rerun.accept(new Recording.Off());
            } else {
                draft.writeBytes(RunFolder.TRACE, out -> rerun.accept(new Recording.Stream(out, /* threaded= */ true)));
            }
            FinishedRun run = reruns.get(0);
            if (run.result().extent().digest() != stored.extent().digest()
                    || StoredComparison.of(directory, run).difference() != null) {
                return Optional.of("its seed now gives a different run; "
                        + Reproduction.typed("replay", directory.toString()) + " shows the difference");
            }
            Optional<String> steps = KeyStepsText.of(subject, stored, /* withSuspects= */ true, progress);
            if (steps.isPresent()) {
                draft.write(KeyStepsFile.NAME, steps.get());
            }
            draft.extend();
            return Optional.empty();
        }
    }
}
