package dev.orrery.scenarios.cli;

import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.DifferenceSummary;
import dev.orrery.scenarios.diff.ComparedRun;
import dev.orrery.scenarios.diff.RunDifference;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.folder.StoredComparison;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Recording;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.source.RunArgument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;

/** {@code orrery diff RUN_A RUN_B}: compares two runs event by event. */
@Command(
        name = "diff",
        description = {
            "Compares two runs, and shows where they diverge.",
            "",
            "Events are matched by node, name and number, and messages by link, kind and number, not by position. A"
                    + " run without a stored trace is replayed with this version. To compare two versions, record"
                    + " traces with `orrery run --trace`."
        },
        exitCodeList = {" 0:no difference", " 1:the runs differ", " 2:the run does not exist or cannot be read"},
        footer = {
            "%nExamples:%n",
            "  orrery diff runs/raft-steady/0x1 runs/raft-steady/0x2",
            "  orrery diff before/raft-steady/0x1 after/raft-steady/0x1 --json",
            "  orrery diff runs/latest runs/latest/shrunk.yaml"
        })
final class DiffCommand extends Subcommand {
    private static final int MAX_EVENTS = 1 << 21;

    @Parameters(index = "0", paramLabel = "RUN_A", description = "A run directory, or a scenario with a seed.")
    private String first = "";

    @Parameters(index = "1", paramLabel = "RUN_B", description = "The run to compare it with.")
    private String second = "";

    @Option(names = "--json", description = "Print the difference as JSON instead of text.")
    private boolean json;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    private final List<String> notes = new ArrayList<>();

    @Override
    int execute() {
        ComparedRun one = read("a", first);
        ComparedRun other = read("b", second);

        if (!one.version().equals(other.version())) {
            notes.add(
                    "the runs come from different versions, so checks are compared by their verdicts and not by their messages");
            one = one.withoutMessages();
            other = other.withoutMessages();
        }
        if (one.hasSteps() != other.hasSteps()) {
            notes.add("one trace has no steps, so state and disks are not compared");
            one = one.withoutState();
            other = other.withoutState();
        }
        RunDifference difference = RunDifference.between(one, other);
        CommandOutput output = outputOptions.of(json);
        DifferenceSummary summary = new DifferenceSummary(difference, notes);
        output.print(json ? List.of(summary.json()) : summary.lines(output.symbols(), output.quiet()));
        return ExitCode.of(difference.isNone() ? Verdict.PASS : Verdict.FAIL);
    }

    /** Reads a run from its directory, or reruns it if it has no trace. */
    private ComparedRun read(String label, String word) {
        Path folder = Path.of(word);
        try {
            if (Files.isRegularFile(folder.resolve(RunFolder.RESULT))
                    && Files.isRegularFile(folder.resolve(RunFolder.TRACE))) {
                return ComparedRun.read(folder);
            }
            return rerun(label, RunArgument.read(word, null));
        } catch (IOException | RunFolderException | JacksonException failed) {
            throw new UsageException("cannot read the run in " + word + ": " + failed.getMessage(), failed);
        }
    }

    private ComparedRun rerun(String label, RunArgument argument) throws IOException, RunFolderException {
        RunOptions options = RunOptions.DEFAULT.recording(new Recording.Last(MAX_EVENTS, true));
        Path folder = argument.folder();
        RunResult stored = argument.recorded();
        if (folder == null || stored == null) {
            return ComparedRun.of(Runs.run(argument.subject(), argument.seed(), options));
        }

        FinishedRun run =
                Runs.run(argument.subject(), argument.seed(), Replay.optionsOf(stored, argument.subject(), options));
        String note = label + " has no trace, so its events come from a rerun with this version";
        Replay.Different files = StoredComparison.of(folder, run).difference();
        if (run.result().extent().digest() == stored.extent().digest() && files == null) {
            notes.add(note);
            return ComparedRun.of(run);
        }
        notes.add(note + ". That rerun differs from the stored run: see `orrery replay " + folder + "`");
        return ComparedRun.of(stored, run)
                .withStored("digest " + Codec.hexadecimal(stored.extent().digest())
                        + (files == null ? "" : ", " + files.recorded()));
    }
}
