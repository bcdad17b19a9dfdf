package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.diff.DifferenceJson;
import dev.orrery.scenarios.diff.RunDifference;
import dev.orrery.scenarios.diff.RunPair;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery diff RUN_A RUN_B}: compares two runs event by event. */
@Command(
        name = "diff",
        description = {
            "Compares two runs, and shows where they diverge.",
            "",
            "Events are matched by node, name and number, and messages by link, kind and number, not by position. A"
                    + " run without a stored trace is replayed into a temporary file. To compare two versions, record"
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

    @Parameters(index = "0", paramLabel = "RUN_A", description = "A run directory, or a scenario with a seed.")
    private String first = "";

    @Parameters(index = "1", paramLabel = "RUN_B", description = "The run to compare it with.")
    private String second = "";

    @Option(names = "--json", description = "Print the difference as JSON instead of text.")
    private boolean json;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() {
        RunPair runs = new RunPair();
        CommandOutput output = outputOptions.of(json);
        RunDifference difference;
        try (ProgressDisplay display = output.progress()) {
            difference = runs.compare(first, second, display.ofBar("rerunning"));
        }
        DifferenceSummary summary = new DifferenceSummary(difference, runs.notes());
        output.print(
                json
                        ? List.of(DifferenceJson.of(difference, runs.notes()))
                        : summary.lines(output.symbols(), output.quiet()));
        return ExitCode.of(difference.isNone() ? Verdict.PASS : Verdict.FAIL);
    }
}
