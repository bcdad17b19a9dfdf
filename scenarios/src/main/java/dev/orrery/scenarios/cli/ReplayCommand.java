package dev.orrery.scenarios.cli;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.ReplayReport;
import dev.orrery.scenarios.cli.output.ReplaySummary;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.corpus.Corpus;
import dev.orrery.scenarios.corpus.SimilarRuns;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.MountChecksums;
import dev.orrery.scenarios.folder.OutputFile;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.folder.ProgramHash;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.folder.StoredComparison;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.replay.TraceFile;
import dev.orrery.scenarios.replay.UnreadableRunException;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.scenarios.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery replay RUN}: repeats a recorded run, and compares it event by event. */
@Command(
        name = "replay",
        description = {
            "Replays a recorded run or saved cases, and compares the result.",
            "",
            "The scenario and the seed come from the run directory or the trace. Everything that the run stored is"
                    + " compared: the digest, the trace, the history and the result. Only a trace has the message"
                    + " contents, and a passing run stores a trace only with `run --trace`.",
            "For saved cases, which shrink and sweep write, reports whether each case still fails, is fixed, or no"
                    + " longer applies because an event that it refers to did not occur. A case that passes still fails if a similar run does: a neighbour of the case, or a seed of the scenario that it was shrunk from. That run is written to runs/similar."
        },
        exitCodeList = {
            " 0:the run is identical, or all cases are fixed",
            " 1:a case still fails",
            " 2:the run does not exist or cannot be read",
            " 3:the trace is truncated but identical so far, or no case fails but some no longer apply",
            " 4:the run differs"
        },
        footer = {
            "%nExamples:%n",
            "  orrery replay runs/latest",
            "  orrery replay trace.jsonl",
            "  orrery replay failures --junit report.xml",
            "  orrery replay runs/latest/shrunk.yaml"
        })
final class ReplayCommand extends Subcommand {

    @Parameters(
            paramLabel = "RUN|CASES",
            description = "A run directory, a trace, a saved case, or a directory of" + " these.")
    private Path run = Path.of("");

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also write a JUnit report, with a test case for the run or for each saved case.")
    private @Nullable Path junit;

    @Option(
            names = "--similar",
            paramLabel = "N",
            description =
                    "The maximum number of neighbours, and of original seeds, to try when a case passes. Default: "
                            + SimilarRuns.DEFAULT_RUNS + ", or " + SavedCaseReplay.SIMILAR_RUNS_OF_A_PROGRAM
                            + " for real servers, scripts and WebAssembly.")
    private @Nullable Integer similar;

    @Option(names = "--json", description = "Print the result as JSON instead of text.")
    private boolean json;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    /** Possible reasons for a difference, other than a run that is not deterministic. */
    private final List<String> notes = new ArrayList<>();

    private final List<String> compared = new ArrayList<>(List.of("digest"));
    private final List<String> skipped = new ArrayList<>();

    @Override
    int execute() throws UnreadableRunException, RunFolderException, FolderException {
        if (similar != null && similar < 0) {
            throw new UsageException("--similar must be at least 0, not " + similar);
        }
        if (junit != null) {
            OutputFile.check(junit, OutputKind.JUNIT);
        }
        try (Interruption interruption = Interruption.watch()) {
            List<Path> cases = cases();
            if (!cases.isEmpty()) {
                ReplayReport report = new ReplayReport();
                Verdict verdict = new SavedCaseReplay(output(), report, similar).run(cases, interruption);
                return verdict == null ? ExitCode.INTERRUPTED : end(report, verdict, ExitCode.of(verdict));
            }
            Replay replay = Files.isRegularFile(trace()) ? replayTrace(interruption) : replayResult(interruption);
            if (interruption.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
            if (replay instanceof Replay.Same same && Files.isDirectory(run)) {
                StoredComparison files = StoredComparison.of(run, same.run());
                compared.addAll(files.compared());
                skipped.addAll(files.skipped());
                replay = Objects.requireNonNullElse(files.difference(), replay);
            }
            if (!json) {
                output().print(lines(replay, output().symbols()));
            }
            return end(replay);
        } catch (IOException failed) {
            FolderException reason = FolderException.of("read", run, failed);
            throw new UsageException(reason);
        }
    }

    private List<String> lines(Replay replay, StatusSymbols symbols) {
        return ReplaySummary.lines(replay, compared, skipped, notes, symbols);
    }

    private int end(Replay replay) throws FolderException {
        ReplayReport report = new ReplayReport();
        ReplaySummary.Outcome outcome = ReplaySummary.outcome(replay);
        String details = String.join("\n", lines(replay, StatusSymbols.plain()));
        report.add(run.toString(), outcome.verdict(), outcome, details);
        return end(report, outcome.verdict(), ExitCode.of(replay));
    }

    private int end(ReplayReport report, Verdict verdict, int exitCode) throws FolderException {
        if (json) {
            output().print(List.of(report.json(verdict)));
        }
        if (junit != null) {
            OutputFile.write(junit, OutputKind.JUNIT, report.junit());
        }
        return exitCode;
    }

    /** Returns the saved cases of the argument; an empty list if it is a run. */
    private List<Path> cases() throws IOException {
        if (Files.isRegularFile(run)) {
            return Corpus.isYaml(run) ? List.of(run) : List.of();
        }
        boolean isRun = Files.exists(run.resolve(RunFolder.RESULT)) || Files.exists(run.resolve(RunFolder.TRACE));
        return isRun ? List.of() : new Corpus(run).files();
    }

    private Path trace() {
        return Files.isDirectory(run) ? run.resolve(RunFolder.TRACE) : run;
    }

    private Replay replayTrace(Interruption interruption) throws IOException, UnreadableRunException {
        TraceFile file = TraceFile.read(trace());
        Subject subject = ScenarioText.parseStored(file.path() + " (scenario)", file.source());
        TraceFile.End end = file.end();
        if (end != null && !end.intact()) {
            notes.add("the trace was changed after the run: its hash does not match");
        }
        compared.add(String.valueOf(file.path().getFileName()));
        compareOrigin(file.orrery(), file.sha256(), subject);
        ProgressDisplay display = output().progress();
        Replay replay = Replay.of(file, subject, interruption.cancelling(display.ofRun()));
        display.end();
        return withChangedMounts(replay, subject);
    }

    private Replay replayResult(Interruption interruption) throws IOException, RunFolderException {
        Path result = run.resolve(RunFolder.RESULT);
        Path scenario = run.resolve(RunFolder.SCENARIO);
        if (!Files.isRegularFile(result) || !Files.isRegularFile(scenario)) {
            throw new UsageException(
                    Files.exists(run)
                            ? run + " is not a complete run: it has neither a trace nor a result with its scenario"
                            : run + " does not exist");
        }
        RunResult recorded = SavedRun.result(run);
        Subject subject = ScenarioText.parseStored(scenario.toString(), TextFile.read(scenario));
        skipped.add("message contents: the run has no trace, which `run --trace` records");
        compareOrigin(recorded.source().version(), recorded.source().sha256(), subject);
        ProgressDisplay display = output().progress();
        Replay replay = Replay.of(recorded, subject, interruption.cancelling(display.ofRun()));
        display.end();
        return withChangedMounts(replay, subject);
    }

    private Replay withChangedMounts(Replay replay, Subject subject) throws IOException {
        MountChecksums.change(trace().resolveSibling("."), subject.scenario(), replay instanceof Replay.Different)
                .ifPresent(notes::add);
        return replay;
    }

    private void compareOrigin(String writtenBy, String sha256, Subject subject) throws IOException {
        String version = Version.current().stamp();
        if (!writtenBy.equals(version)) {
            notes.add("the run was recorded by orrery " + writtenBy + "; this is " + version);
        }
        if (!sha256.equals(subject.sha256())) {
            notes.add("the scenario was changed after the run: its hash does not match");
        }
        ProgramHash.change(trace().resolveSibling("."), subject.scenario()).ifPresent(notes::add);
    }

    private CommandOutput output() {
        return outputOptions.of(json);
    }
}
