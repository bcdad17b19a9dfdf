package dev.orrery.junit;

import dev.orrery.reports.Report;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explain.Timeline;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.regression.SavedCase;
import dev.orrery.scenarios.regression.TestNote;
import dev.orrery.scenarios.replay.TracedRun;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of a failed seed: HTML reports, logs and the saved case. Each method returns lines with the locations.
 *
 * @param progress cancels the runs that record the traces
 */
record FailureFiles(TestMethod method, Seed seed, Progress progress) {

    /** Writes the HTML report of a scenario's run. */
    List<String> ofRun(Subject subject) throws FolderException {
        return List.of("  report  " + page(subject, seed, method.command(seed)).toUri());
    }

    /** Writes the HTML report and the merged log of a script. */
    List<String> ofScript(ScriptedTrial script) throws FolderException {
        Path page = page(script.subject(), seed, method.command(seed));
        return List.of(
                "  report  " + page.toUri(), "  log     " + FailedScript.writeLog(script, page.resolveSibling("")));
    }

    /**
     * Writes a shrunk case and its HTML report.
     *
     * @param searched the number of seeds that the test ran up to the failed seed; 0 if that seed was chosen
     */
    List<String> ofCase(ShrinkResult shrunk, int searched, Timeline timeline) throws FolderException {
        Scenario scenario = shrunk.subject().scenario();
        Path file = directory().resolve(scenario.name() + ".yaml").toAbsolutePath();
        OutputFile.write(file, OutputKind.CASE, SavedCase.text(shrunk, searched) + testNote());
        // The page shows a failure, not a known bug that fails as expected.
        Subject failing = shrunk.subject().with(scenario.withExpectedFailure(Optional.empty()));
        Path page = page(failing, shrunk.seed(), "@ScenarioTest(\"" + file + "\")");
        addSteps(page.resolveSibling(""), timeline);
        return List.of("  report  " + page.toUri(), "  case    " + file);
    }

    /** Adds the steps of the failure message to the report that {@link #ofRun} has written. */
    void addSteps(Subject subject, Timeline timeline) throws FolderException {
        addSteps(RunFolder.path(directory(), subject.scenario().name(), seed), timeline);
    }

    private static void addSteps(Path run, Timeline timeline) throws FolderException {
        if (!timeline.suspects().isEmpty()) {
            Report.writeSteps(run, timeline.text());
        }
    }

    /** Repeats a run with its trace, and returns the file of its HTML report. */
    private Path page(Subject given, Seed of, String reproduce) throws FolderException {
        Subject subject = Subject.of(given.scenario(), given.text() + testNote());
        try (RunFolder folder = RunFolder.begin(directory(), subject.scenario().name(), of, subject.text())) {
            FinishedRun run =
                    NodeOutput.muted(new TracedRun(subject, of, RunOptions.DEFAULT.progress(progress), folder)::always);
            Report.writePage(folder, SavedRun.save(folder, subject, run, reproduce));
            folder.finish();
            return folder.path().resolve(RunFolder.REPORT).toAbsolutePath();
        }
    }

    private Path directory() {
        return Settings.runs().resolve(method.type().getSimpleName());
    }

    private String testNote() {
        return TestNote.comment(Settings.explaining(method.command(seed)));
    }
}
