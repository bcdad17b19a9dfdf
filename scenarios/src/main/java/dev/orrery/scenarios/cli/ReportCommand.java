package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.scenarios.cli.options.HistoryArgument;
import dev.orrery.scenarios.cli.options.ScenarioSource;
import dev.orrery.scenarios.cli.options.UnreadableFileException;
import dev.orrery.scenarios.cli.options.VersionProvider;
import dev.orrery.scenarios.cli.output.Browser;
import dev.orrery.scenarios.cli.output.Reproduction;
import dev.orrery.scenarios.cli.output.TextLayout;
import dev.orrery.scenarios.folder.Draft;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.folder.FolderName;
import dev.orrery.scenarios.folder.OutputKind;
import dev.orrery.scenarios.folder.RunFolder;
import dev.orrery.scenarios.history.TimedHistory;
import dev.orrery.scenarios.input.LatencyUnit;
import dev.orrery.scenarios.measured.MeasurementException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code orrery report}: writes the HTML report and the charts of a run or a recorded history, or the index of a directory of runs. */
@Command(
        name = "report",
        description = {
            "Writes an HTML report with latency charts for a run or history.",
            "",
            "For a history with timestamps, in any format that `orrery check` reads, prints the latency percentiles"
                    + " and draws the latency and throughput charts.",
            "For a directory with many runs, sweeps and studies, writes index.html, which lists and compares them."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            " 0:written",
            " 2:the input does not exist or cannot be read, the history has no timestamps, or a file cannot be written"
        },
        footer = {
            "%nExamples:%n",
            "  orrery report runs/latest --open",
            "  orrery report runs",
            "  orrery report store/latest/history.edn",
            "  orrery report requests.csv --time-unit ms --out latency"
        })
final class ReportCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "RUN|HISTORY",
            arity = "1..*",
            description = "A run directory, a directory of runs, or a history: a file, one file per client, a Jepsen"
                    + " or Maelstrom store, or - for standard input.")
    private List<String> words = List.of();

    @Option(names = "--open", description = "Open the HTML report in your browser.")
    private boolean open;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "For a history: the directory for the report. Default: runs/history/NAME.")
    private @Nullable Path directory;

    @Option(
            names = "--time-unit",
            paramLabel = "UNIT",
            description = "For a history: the unit of its timestamps, if the file does not state it: ns, us, ms or s.")
    private @Nullable String timeUnit;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "For a history: its format. Default: detected from the content. See `orrery check --help`.")
    private @Nullable String format;

    @Override
    public Integer call() throws FolderException, UnreadableFileException {
        Path first = Path.of(words.get(0));
        if (Files.notExists(first) && !words.get(0).equals(ScenarioSource.STANDARD_INPUT)) {
            throw new ParameterException(spec.commandLine(), "the file or directory " + first + " does not exist");
        }
        Path page = Files.isDirectory(first) && !HistoryArgument.isStore(first) ? reportRuns(first) : reportHistory();
        spec.commandLine().getOut().flush();
        if (open && !Browser.open(page)) {
            spec.commandLine().getErr().println("orrery: no browser found");
            spec.commandLine().getErr().flush();
        }
        return ExitCode.OK;
    }

    private Path reportHistory() throws FolderException, UnreadableFileException {
        LatencyUnit unit = timeUnit == null ? null : LatencyUnit.named(timeUnit);
        if (timeUnit != null && unit == null) {
            throw new ParameterException(
                    spec.commandLine(), "--time-unit must be ns, us, ms or s, not '" + timeUnit + "'");
        }
        HistoryArgument argument = HistoryArgument.of(spec, words, format);
        Path target = directory != null ? directory : Path.of("runs", "history", directoryName());
        Draft.check(target, OutputKind.LATENCY, RunFolder.REPORT);
        TimedHistory history;
        try {
            history = TimedHistory.of(argument.readLatencies(unit == null ? "" : unit.toString()), unit);
        } catch (MeasurementException unusable) {
            throw new ParameterException(
                    spec.commandLine(),
                    "cannot report the latencies of " + argument.name() + ": " + unusable.getMessage(),
                    unusable);
        }

        HistoryReport report = new HistoryReport(argument.name(), history);
        Path page = report.write(
                target,
                Reproduction.anywhere(spec.root().commandLine().getParseResult().originalArgs()));
        PrintWriter out = spec.commandLine().getOut();
        report.summary().forEach(out::println);
        out.println(TextLayout.field("report", page.toString()));
        out.println(TextLayout.field("charts", target.resolve(Report.CHARTS).toString()));
        return page;
    }

    private String directoryName() {
        Path name = Path.of(words.get(0)).toAbsolutePath().normalize().getFileName();
        return name == null || words.get(0).equals(ScenarioSource.STANDARD_INPUT)
                ? "stdin"
                : FolderName.of(name.toString());
    }

    private Path reportRuns(Path run) throws FolderException {
        if (words.size() > 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    "expected one directory: to list several runs, specify the directory that contains them");
        }
        if (directory != null || timeUnit != null || format != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--out, --time-unit and --format apply only to a history, but " + run + " is a directory of runs");
        }
        PrintWriter out = spec.commandLine().getOut();
        try {
            boolean one = Files.exists(run.resolve(RunFolder.RESULT));
            Path page = one ? Report.write(run) : Report.writeIndex(run);
            out.println(TextLayout.field("report", page.toString()));
            if (one) {
                out.println(
                        TextLayout.field("charts", run.resolve(Report.CHARTS).toString()));
            }
            return page;
        } catch (RunFolderException none) {
            throw new ParameterException(spec.commandLine(), String.valueOf(none.getMessage()), none);
        } catch (IOException failed) {
            throw FolderException.of("write the report of", run, failed);
        }
    }
}
