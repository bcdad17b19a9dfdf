package dev.orrery.scenarios.output;

import dev.orrery.reports.document.InvalidDocumentException;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.EdnReader;
import dev.orrery.sim.history.file.EdnWriter;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The contents of a run directory, except its trace.
 *
 * @param result the result
 * @param reproduce the command that reproduces the run
 * @param history the operations of the clients; empty if the file is missing
 * @param scenario the text of the scenario; empty if the file is missing
 * @param insight the results of the failure analyses
 * @param notices notices about missing files, and the result's notices
 */
public record SavedRun(
        RunResult result, String reproduce, History history, String scenario, Insight insight, List<String> notices) {
    /** Copies the list. */
    public SavedRun {
        notices = List.copyOf(notices);
    }

    /**
     * Writes all of a run's files except the trace and the HTML report. The result is written last.
     *
     * @param reproduce the command that reproduces the run
     * @return the contents, from which the HTML report can be generated
     * @throws FolderException if a file cannot be written
     */
    public static SavedRun save(RunFolder folder, Subject subject, FinishedRun run, String reproduce)
            throws FolderException {
        return save(folder, subject, run, reproduce, List.of());
    }

    /** Writes the same files, and keeps the command's scenario and options for the other commands that the report suggests. */
    public static SavedRun save(
            RunFolder folder, Subject subject, FinishedRun run, String reproduce, List<String> arguments)
            throws FolderException {
        // A run whose nodes a test has started has no plan that could run without the test.
        if (!subject.scenario().system().nodes().isEmpty()) {
            folder.write(RunFolder.PLAN, out -> out.write(ScenarioWriter.write(run.executedScenario())));
        }
        if (!run.log().isEmpty()) {
            folder.write(RunFolder.LOG, out -> out.write(NodeLog.text(run.log())));
        }
        return save(folder, subject, new ResultDocument(run.result(), reproduce, arguments), run.history(), run.log());
    }

    /**
     * Writes the path to a violation that an exhaustive search found. It is saved like a run, but without a trace, client measurements or a
     * fault plan.
     *
     * @param reproduce the command that reproduces the search
     * @return the contents, from which the HTML report can be generated
     * @throws FolderException if a file cannot be written
     */
    public static SavedRun save(RunFolder folder, Subject subject, RunResult result, String reproduce)
            throws FolderException {
        return save(folder, subject, new ResultDocument(result, reproduce), new History(), List.of());
    }

    private static SavedRun save(
            RunFolder folder, Subject subject, ResultDocument document, History history, List<NodeLog.Line> log)
            throws FolderException {
        folder.write(RunFolder.SCENARIO, out -> out.write(subject.text()));
        Fingerprint.save(folder, subject.scenario());
        folder.write(RunFolder.HISTORY, out -> EdnWriter.write(history, out));
        folder.write(RunFolder.RESULT, out -> ResultJson.DOCUMENT.write(document, out));
        List<String> notices = new ArrayList<>(document.result().notices());
        try {
            Insight kept = Insight.readShrunk(folder.shrunkDirectory(), log, document.arguments(), notices);
            return new SavedRun(document.result(), document.reproduce(), history, subject.text(), kept, notices);
        } catch (IOException failed) {
            throw FolderException.of("read", folder.path(), failed);
        }
    }

    /**
     * Reads a run directory. A missing history or scenario causes a notice, not an error.
     *
     * @throws RunFolderException if the result is missing, corrupt or from another version
     * @throws IOException if an existing file cannot be read
     */
    public static SavedRun read(Path directory) throws RunFolderException, IOException {
        Path folder = LatestRun.resolve(directory);
        ResultDocument document = document(folder);
        List<String> notices = new ArrayList<>(document.result().notices());
        return new SavedRun(
                document.result(),
                document.reproduce(),
                history(folder, notices),
                scenario(folder, notices),
                Insight.read(folder, document.arguments(), notices),
                notices);
    }

    /**
     * Reads only the result.
     *
     * @throws RunFolderException if it is missing, corrupt or from another version
     */
    public static RunResult result(Path folder) throws RunFolderException, IOException {
        return document(LatestRun.resolve(folder)).result();
    }

    private static ResultDocument document(Path folder) throws RunFolderException, IOException {
        Path file = folder.resolve(RunFolder.RESULT);
        try {
            return ResultJson.DOCUMENT.read(TextFile.read(file));
        } catch (NoSuchFileException e) {
            throw new RunFolderException(folder + " is not a run directory: it has no " + RunFolder.RESULT, e);
        } catch (InvalidDocumentException e) {
            throw new RunFolderException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    private static History history(Path folder, List<String> notices) throws IOException {
        try {
            return EdnReader.read(TextFile.read(folder.resolve(RunFolder.HISTORY)));
        } catch (NoSuchFileException e) {
            notices.add(RunFolder.HISTORY + " is missing, so no operations are shown.");
        } catch (UnreadableHistoryException e) {
            notices.add(RunFolder.HISTORY + " cannot be read, so no operations are shown: " + e.getMessage());
        }
        return new History();
    }

    private static String scenario(Path folder, List<String> notices) throws IOException {
        try {
            return TextFile.read(folder.resolve(RunFolder.SCENARIO));
        } catch (NoSuchFileException e) {
            notices.add(RunFolder.SCENARIO + " is missing, so the scenario is not shown.");
            return "";
        }
    }
}
