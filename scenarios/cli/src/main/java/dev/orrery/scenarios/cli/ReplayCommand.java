package dev.orrery.scenarios.cli;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.cli.output.ReplaySummary;
import dev.orrery.scenarios.cli.output.StatusSymbols;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.regression.Corpus;
import dev.orrery.scenarios.regression.SimilarRuns;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.replay.UnreadableRunException;
import dev.orrery.scenarios.rerun.RecordedRun;
import dev.orrery.scenarios.rerun.ReplayReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
                    + " longer applies because an event that it refers to did not occur. A case that passes still fails if a similar run does: a neighbour of the case, or a seed of the scenario that it was shrunk from. That run is written to runs/similar. Cases in subdirectories are included."
        },
        exitCodeList = {
            " 0:the run is identical, or all cases are fixed",
            " 1:a case still fails",
            " 2:the run does not exist or cannot be read",
            " 3:the trace is truncated but identical so far, or no case fails but some no longer apply or have only weak evidence of a fix",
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
                            + SimilarRuns.DEFAULT_RUNS + ", or " + SimilarRuns.RUNS_OF_A_PROGRAM
                            + " for real servers, scripts and WebAssembly. A rare failure gets more seeds.")
    private @Nullable Integer similar;

    @Option(names = "--json", description = "Print the result as JSON instead of text.")
    private boolean json;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws UnreadableRunException, RunFolderException, FolderException {
        if (similar != null && similar < 0) {
            throw new UsageException("--similar must be at least 0, not " + similar);
        }
        if (junit != null) {
            OutputFile.check(junit, OutputKind.JUNIT);
        }
        CommandOutput output = outputOptions.of(json);
        ReplayReport report = new ReplayReport();
        try (Interruption interruption = Interruption.watch()) {
            List<Path> cases = cases();
            int exitCode = cases.isEmpty()
                    ? replayRun(report, output, interruption)
                    : new SavedCaseReplay(run, output, report, similar).run(cases, interruption);
            if (exitCode != ExitCode.INTERRUPTED && json) {
                output.print(List.of(report.json()));
            }
            if (exitCode != ExitCode.INTERRUPTED && junit != null) {
                OutputFile.write(junit, OutputKind.JUNIT, report.junit());
            }
            return exitCode;
        } catch (IOException failed) {
            throw new UsageException(FolderException.of("read", run, failed));
        }
    }

    /** Returns the saved cases of the argument; an empty list if it is a run. */
    private List<Path> cases() throws IOException {
        if (Files.isRegularFile(run)) {
            return Corpus.isYaml(run) ? List.of(run) : List.of();
        }
        return new Corpus(run).filesAtAnyDepth();
    }

    private int replayRun(ReplayReport report, CommandOutput output, Interruption interruption)
            throws IOException, UnreadableRunException, RunFolderException {
        RecordedRun recorded = new RecordedRun(run);
        ProgressDisplay display = output.progress();
        Replay replay = recorded.replay(interruption.cancelling(display.ofRun()));
        display.end();
        if (interruption.isRequested()) {
            return ExitCode.INTERRUPTED;
        }
        if (!json) {
            output.print(ReplaySummary.lines(recorded, replay, output.symbols()));
        }
        RecordedRun.Outcome outcome = RecordedRun.outcome(replay);
        String details = String.join("\n", ReplaySummary.lines(recorded, replay, StatusSymbols.plain()));
        report.add(run.toString(), outcome.verdict(), outcome, details);
        return ExitCode.of(outcome);
    }
}
