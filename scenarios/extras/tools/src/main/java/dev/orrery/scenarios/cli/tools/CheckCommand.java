package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.history.CheckRequest;
import dev.orrery.scenarios.history.CheckedHistory;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.source.HistorySource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orrery check HISTORY}: checks the consistency of a history, recorded by a run or another tool. */
@Command(
        name = "check",
        description = {
            "Checks a recorded history for consistency violations.",
            "",
            "Supports histories from Orrery, Jepsen, Maelstrom, Elle, Porcupine and other tools (see below).",
            "The format is detected from the content, and the data model from the operations. Each key is checked"
                    + " separately. An operation with an unknown outcome may have taken effect at any time after its"
                    + " invocation, or never. If there are no timestamps, the order of the events is used."
        },
        exitCodeList = {
            " 0:no violation was found",
            " 1:the history violates the consistency level",
            " 2:the history does not exist or cannot be read, or no model supports its operations",
            " 3:inconclusive: no operation completed, or the budget was exhausted"
        },
        footer = {
            "%nExamples:%n",
            "  orrery check runs/latest",
            "  orrery check etcd_002.log",
            "  orrery check counters.edn --model counter --initial 100",
            "  orrery check store/latest/history.edn --model list-append --level serializable",
            "  lein run … | orrery check - --format jepsen-edn --json | jq .verdict"
        })
final class CheckCommand extends Subcommand {

    @Mixin
    private HistoryArgument argument = new HistoryArgument();

    @Option(
            names = {"-m", "--model"},
            paramLabel = "MODEL",
            description = "The data model (see below). Default: detected from the operations.")
    private @Nullable String model;

    @Option(
            names = {"-l", "--level"},
            paramLabel = "LEVEL",
            description = "The consistency level (see below). Default: the run's level, or else the model's strongest"
                    + " level. For grow-only sets, drained queues and counters with final reads, the default"
                    + " is 'eventual'. In a format without timestamps, sessions are always in order.")
    private @Nullable String level;

    @Option(
            names = {"-i", "--initial"},
            paramLabel = "VALUE",
            description = {
                "The initial value of each key: an integer or a string. Applies to registers, counters, strings and"
                        + " a semaphore's permits. Requires the level linearizable, except with the model"
                        + " rw-register."
            })
    private @Nullable String initial;

    @Option(
            names = "--budget",
            paramLabel = "STEPS",
            description = "The maximum number of steps in the search for a legal order. Default: ${DEFAULT-VALUE}. The"
                    + " search also gives up when it would use too much of the JVM heap.")
    private long budget = CheckRequest.DEFAULT_STEPS;

    @Option(
            names = "--blind",
            description = "Use only what clients observed, and ignore the linearization points in a run's history.")
    private boolean blind;

    @Option(
            names = "--json",
            description = "Print the result as JSON instead of text. docs/reference/json.md describes the fields.")
    private boolean json;

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws FolderException, UnreadableFileException {
        HistorySource source = argument.source();
        try {
            return check(source);
        } catch (OutOfMemoryError full) {
            report("error: out of memory: "
                    + source.size().tooLargeFor(Runtime.getRuntime().maxMemory()));
            return ExitCode.INTERNAL;
        }
    }

    private int check(HistorySource source) throws FolderException, UnreadableFileException {
        if (budget < 1) {
            throw new UsageException("--budget must be at least 1, not " + budget);
        }
        CheckedHistory checked =
                new CheckRequest(model, level, initial, budget, blind).check(source.name(), source.read());
        CommandOutput output = outputOptions.of(json);
        if (json) {
            output.printDocument(checked.json(model == null));
        } else {
            HistorySummary summary = new HistorySummary(checked, output.symbols());
            output.print(output.quiet() ? List.of(summary.verdictLine()) : summary.lines());
        }
        return ExitCode.of(checked.verdict());
    }
}
