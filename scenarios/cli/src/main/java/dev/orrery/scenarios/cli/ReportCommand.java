package dev.orrery.scenarios.cli;

import dev.orrery.reports.Report;
import dev.orrery.reports.input.LatencyUnit;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.latency.LogReport;
import dev.orrery.reports.latency.LogThresholds;
import dev.orrery.reports.latency.RequestTable;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.reports.log.LogPeriod;
import dev.orrery.reports.run.RunFolderException;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.cli.options.LogFormatOption;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.LogSummary;
import dev.orrery.scenarios.history.TimedHistory;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.samples.MeasurementException;
import dev.orrery.scenarios.source.HistorySource;
import dev.orrery.scenarios.source.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery report}: writes the HTML report and the charts of a request log, a run or a recorded history, or the index of a directory of runs. */
@Command(
        name = "report",
        description = {
            "Writes a latency report for a request log, a run or a history.",
            "",
            "For a request log, reports the rate, latency and errors over time, by endpoint and by server. It reads"
                    + " nginx, ingress-nginx, Apache, HAProxy, AWS ALB, Envoy, Caddy, Traefik, k6, JMeter, vegeta, hey, and CSV"
                    + " or JSON with named fields.",
            "For a history with timestamps, in any format that `orrery check` reads, writes the same report.",
            "For a directory with many results, writes index.html, which lists them."
        },
        exitCodeList = {
            " 0:written, and all thresholds are met",
            " 1:a threshold is missed",
            " 2:the input does not exist or cannot be read, the history has no timestamps, or a file cannot be written",
            " 3:inconclusive: the log cannot show whether a threshold is met"
        },
        footer = {
            "%nExamples:%n",
            "  orrery report access.log --log-format \"@nginx.conf\"",
            "  orrery report results.jtl --threshold \"p99 < 500ms\" --threshold \"failed < 1%%\"",
            "  orrery report runs/latest --open",
            "  orrery report runs",
            "  orrery report store/latest/history.edn",
            "  orrery report requests.csv --time-unit ms --out latency"
        })
final class ReportCommand extends Subcommand {

    @Parameters(
            paramLabel = "LOG|RUN|HISTORY",
            arity = "1..*",
            description = "Request logs, a run directory, a directory of runs, or a history: a file, one file per"
                    + " client, or a Jepsen or Maelstrom store. Use - for standard input.")
    private List<String> words = List.of();

    @Mixin
    private OpenOption open = new OpenOption();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "For a log or history: the directory for the report. Default: runs/history/NAME.")
    private @Nullable Path directory;

    @Option(
            names = "--time-unit",
            paramLabel = "UNIT",
            description =
                    "For a log or history: the unit of its times, if the file does not state it: ns, us, ms or s.")
    private @Nullable String timeUnit;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "For a history: its format. Default: detected from the content. See `orrery check --help`.")
    private @Nullable String format;

    @Mixin
    private LogFormatOption logFormat = new LogFormatOption();

    @Option(names = "--run", paramLabel = "RUN", description = LogFile.RUN_DESCRIPTION)
    private @Nullable String logRun;

    @Option(
            names = "--threshold",
            paramLabel = "LIMIT",
            description =
                    "For a log or history: exit with 1 unless a limit is met, such as \"p99 < 500ms\", \"failed < 1%%\","
                            + " \"failed.5xx < 0.1%%\", \"throughput > 100/s\" or 'GET /cart:p95<1s'. Can be repeated.")
    private List<String> thresholds = new ArrayList<>();

    @Mixin
    private JUnitOption junit = new JUnitOption();

    @Option(names = "--json", description = "For a log or history: print the report as JSON instead of text.")
    private boolean json;

    @Option(
            names = "--no-charts",
            description = "For a log or history: do not write chart files. The HTML report still contains the charts.")
    private boolean noCharts;

    @Option(names = "--charts", description = "Write chart files. This is the default, unlike for run.")
    void charts(boolean isWanted) {
        noCharts &= !isWanted;
    }

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws Exception {
        return junit.record("report", this::write);
    }

    private JUnitOption.Tested write() throws RunFolderException, FolderException, UnreadableFileException {
        Path first = Path.of(words.get(0));
        if (Files.notExists(first) && !words.get(0).equals(ScenarioSource.STANDARD_INPUT)) {
            throw new UsageException("the file or directory " + first + " does not exist");
        }
        if (Files.isDirectory(first) && !HistorySource.isStore(first)) {
            rejectOptions(
                    "a directory of runs",
                    "--log-format",
                    "--from",
                    "--until",
                    "--run",
                    "--threshold",
                    "--junit",
                    "--json",
                    "--no-charts",
                    "--quiet");
            open.show(reportRuns(first));
            return new JUnitOption.Tested(ExitCode.OK, List.of());
        }
        rejectDuplicates();
        LogOptions options = LogFile.options(logFormat, timeUnit, words.size());
        CommandOutput output = outputOptions.of(json);
        Path target = directory != null ? directory : Path.of("runs", "history", LogFile.directoryName(words.get(0)));
        Draft.check(target, OutputKind.LATENCY, RunFolder.REPORT);
        List<Threshold> limits = limits();
        LogReport report;
        try (LogFile file = new LogFile(words.get(0), options, output)) {
            // A table in these formats can have statuses and deadlines, which the history reader would ignore.
            report = (format == null || format.matches("events-csv|elle-json|jepsen-edn")) && file.isLog()
                    ? reportLogs(file, options, limits, output)
                    : reportHistory(file.pipedContent(), options.timeUnit(), limits);
        }
        Path page = report.write(target, typedCommand(), !noCharts);
        LogSummary.print(report, page, output);
        if (output.isDetailed() && !noCharts) {
            output.printField("charts", target.resolve(Report.CHARTS).toString());
        }
        open.show(page);
        return JUnitOption.Tested.of(report);
    }

    private List<Threshold> limits() {
        try {
            return thresholds.stream().map(LogThresholds::parse).toList();
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid);
        }
    }

    private LogReport reportLogs(LogFile first, LogOptions options, List<Threshold> limits, CommandOutput output)
            throws FolderException, UnreadableFileException {
        if (words.size() > 1 && LogPeriod.isRelative(options)) {
            throw new UsageException("with several files, --from and --until need a date, as in 2026-01-31T14:05");
        }
        RequestTable table = new RequestTable(limits);
        first.readInto(table);
        for (String word : words.subList(1, words.size())) {
            try (LogFile file = new LogFile(word, options, output)) {
                file.readInto(table);
            }
        }
        return LogReport.of(LogFile.analysis(table, limits, logRun));
    }

    private void rejectDuplicates() throws FolderException {
        Set<Path> seen = new TreeSet<>();
        for (String word : words) {
            Path file = Path.of(word);
            try {
                if (words.size() > 1 && Files.isRegularFile(file) && !seen.add(file.toRealPath())) {
                    throw new UsageException(
                            word + " is listed twice, so its requests would count twice; list each file once");
                }
            } catch (IOException failed) {
                throw FolderException.of("read", file, failed);
            }
        }
    }

    private void rejectOptions(String input, String... options) {
        for (String option : options) {
            if (isGiven(option)) {
                throw new UsageException(option + " does not apply to " + words.get(0) + ", which is " + input);
            }
        }
    }

    private LogReport reportHistory(@Nullable InputStream piped, @Nullable LatencyUnit unit, List<Threshold> limits)
            throws FolderException, UnreadableFileException {
        HistorySource argument = new HistorySource(words, format);
        TimedHistory history;
        try {
            history = TimedHistory.of(argument.readLatencies(unit == null ? "" : unit.toString(), piped), unit);
        } catch (MeasurementException unusable) {
            throw new UsageException(
                    "cannot report the latencies of " + argument.name() + ": " + unusable.getMessage(), unusable);
        }

        rejectOptions("a history", "--log-format", "--from", "--until", "--run");
        try {
            return LogReport.of(argument.name(), history, limits);
        } catch (IllegalArgumentException unmeasured) {
            throw new UsageException(unmeasured);
        }
    }

    private Path reportRuns(Path run) throws RunFolderException, FolderException {
        if (words.size() > 1) {
            throw new UsageException(
                    "expected one directory: to list several runs, specify the directory that contains them");
        }
        if (directory != null || timeUnit != null || format != null) {
            throw new UsageException(
                    "--out, --time-unit and --format apply only to a history, but " + run + " is a directory of runs");
        }
        try {
            boolean one = Files.exists(run.resolve(RunFolder.RESULT));
            Path page = one ? Report.write(run) : Report.writeIndex(run);
            out().println(TextLayout.field("report", page.toString()));
            if (one) {
                out().println(TextLayout.field(
                        "charts", run.resolve(Report.CHARTS).toString()));
            }
            return page;
        } catch (IOException failed) {
            throw FolderException.of("write the report of", run, failed);
        }
    }
}
