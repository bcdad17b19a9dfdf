package dev.orrery.scenarios.cli;

import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.reports.balance.BackendFilter;
import dev.orrery.reports.balance.BalanceAnalysis;
import dev.orrery.reports.balance.BalanceInput;
import dev.orrery.reports.balance.BalanceReport;
import dev.orrery.reports.balance.PolicyComparison;
import dev.orrery.reports.balance.ReplayWindow;
import dev.orrery.reports.balance.SimulationInput;
import dev.orrery.reports.balance.SimulationReport;
import dev.orrery.reports.balance.Threshold;
import dev.orrery.reports.balance.TrafficReader;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.cli.options.KeyOptions;
import dev.orrery.scenarios.cli.options.LogFormatOption;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.PlacementOptions;
import dev.orrery.scenarios.cli.options.SimulationOptions;
import dev.orrery.scenarios.cli.output.BalanceSummary;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.folder.FolderException;
import dev.orrery.scenarios.input.UnreadableFileException;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.keys.KeyCounts;
import dev.orrery.scenarios.keys.KeyFields;
import dev.orrery.scenarios.keys.KeyFileException;
import dev.orrery.scenarios.placement.ChosenPlacement;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.ControlCharacters;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code orrery balance}: writes a load-balance report for the user's nodes and keys. */
@Command(
        name = "balance",
        description = {
            "Writes a load-balance report for your nodes and keys.",
            "",
            "The report compares each node with its fair share, lists the hottest keys, shows what moves when nodes are added,"
                    + " removed or fail, and ranks the hashing algorithms for this input. It is written as HTML, charts and"
                    + " CSV. The key of an access log is the URL, and the key of a table is its column 'key', unless --field or"
                    + " the balancer's configuration says otherwise."
        },
        exitCodeList = {
            " 0:the report was written, and no threshold is exceeded",
            " 1:a threshold is exceeded",
            " 2:an option or a file is invalid or ambiguous",
            " 3:inconclusive: a threshold cannot be checked, because the real servers may have got other requests"
        },
        footer = {
            "%nExamples:%n",
            "  orrery balance --nodes @upstream.conf --keys access.log",
            "  orrery balance --nodes @nginx.conf --keys access.log --simulate",
            "  orrery balance -n @upstream.conf -k access.log.gz --then @upstream-new.conf",
            "  orrery balance -a ketama -n a,b,c=2 -k trace.csv --field user_id",
            "  orrery balance -n @cluster-nodes.txt -k keys.txt --threshold 1.25"
        })
final class BalanceCommand extends Subcommand {
    /** Smaller inputs are done before a progress bar would help. */
    private static final int MIN_KEYS_FOR_PROGRESS = 200_000;

    private static final int MAX_MALFORMED_PERCENT = 10;

    @Mixin
    private PlacementOptions placementOptions = new PlacementOptions();

    @Mixin
    private KeyOptions keyOptions = new KeyOptions();

    @Mixin
    private LogFormatOption logFormat = new LogFormatOption();

    @Mixin
    private SimulationOptions simulationOptions = new SimulationOptions();

    @Option(
            names = "--requests-field",
            paramLabel = "NAME",
            description = "The column with each row's request count, or none. Default: a column named requests,"
                    + " count or hits. Without such a column, each row is one request.")
    private @Nullable String requestsField;

    @Option(
            names = "--bytes-field",
            paramLabel = "NAME",
            description =
                    "The column with each row's transferred bytes, or none. Default: a column named bytes or size.")
    private @Nullable String bytesField;

    @Option(
            names = "--threshold",
            paramLabel = "LIMIT",
            description =
                    "Exit with 1 if max/mean of requests exceeds this number, such as 1.25. Other limits: keys=1.1,"
                            + " bytes=1.5, replicas=1.2, moved=10%%. Can be repeated.")
    private List<String> thresholds = new ArrayList<>();

    @Option(names = "--no-ranking", description = "Measure only your algorithm, which is faster.")
    private boolean noRanking;

    @Option(
            names = "--no-charts",
            description = "Do not write chart files. The HTML report still contains the" + " charts.")
    private boolean noCharts;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "runs/balance",
            description = "The directory for the report. Default: ${DEFAULT-VALUE}.")
    private Path out = Path.of("");

    @Option(names = "--json", description = "Print the report as JSON instead of text.")
    private boolean json;

    @Mixin
    private OpenOption open = new OpenOption();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    int execute() throws FolderException, UnreadableFileException {
        CommandOutput output = outputOptions.of(json);
        BalanceReport report;
        try {
            report = report(output);
        } catch (IllegalArgumentException invalid) {
            throw new UsageException(invalid);
        }
        Path page = report.write(out, !noCharts);
        report.origin().warnings().forEach(warning -> output.report("warning: " + warning));
        if (json) {
            output.printDocument(report.json());
        } else {
            new BalanceSummary(report, output).print(page);
        }
        open.show(page);
        return ExitCode.of(report.verdict());
    }

    private BalanceReport report(CommandOutput output) throws FolderException, UnreadableFileException {
        List<Threshold> limits = thresholds.stream().map(Threshold::parse).toList();
        if (!keyOptions.hasFile()) {
            throw new IllegalArgumentException(
                    "--keys is required: a file of keys or requests, or - for standard input");
        }
        ChosenPlacement chosen = placementOptions.resolve(true, simulationOptions.isEnabled());
        SimulationInput simulated = simulationOptions.input(chosen);
        if (chosen.assumed() && !limits.isEmpty()) {
            throw new IllegalArgumentException(
                    "these nodes are not configured to hash, so a threshold cannot be checked;"
                            + " to check what hashing would do, add --algorithm " + chosen.algorithm());
        }
        int replicas = keyOptions.replicas(chosen);
        checkSize(chosen.placement());
        checkSize(chosen.then());
        BalanceReport.check(out, simulated != null);
        TrafficReader.Traffic traffic =
                read(chosen, simulated == null ? null : simulated.window(), false, output.progress());
        if (!limits.isEmpty() && 100 * traffic.malformedFraction() > MAX_MALFORMED_PERCENT) {
            throw new IllegalArgumentException("a threshold cannot be checked, because over " + MAX_MALFORMED_PERCENT
                    + "% of the requests in " + keyOptions.name()
                    + " are unreadable; run without --threshold to see the first such line, and check --log-format");
        }
        KeyCounts keys = traffic.keys();
        BalanceInput input = new BalanceInput(
                keys,
                chosen.group(),
                chosen.algorithm(),
                chosen.description(),
                chosen.placement(),
                chosen.then(),
                chosen.hashedPart(),
                chosen.assumed(),
                replicas,
                keyOptions.acrossZones());
        ProgressDisplay display = output.progress();
        try {
            Progress progress = keys.size() < MIN_KEYS_FOR_PROGRESS ? Progress.NONE : display.ofBar("placing keys");
            BalanceAnalysis analysis = new BalanceAnalysis(input, !noRanking, progress);
            SimulationReport simulation = simulated == null
                    ? null
                    : new SimulationReport(new PolicyComparison(input, simulated, display.ofBar("simulating")));
            return new BalanceReport(analysis, limits, origin(chosen, traffic, simulation), simulation);
        } finally {
            display.end();
        }
    }

    private static void checkSize(@Nullable Placement placement) {
        if (placement != null && placement.members().size() > BalanceInput.MAX_NODES) {
            throw new IllegalArgumentException("a report supports at most " + Format.count(BalanceInput.MAX_NODES)
                    + " nodes, not " + Format.count(placement.members().size()) + "; orrery place has no such limit");
        }
    }

    private TrafficReader.Traffic read(
            ChosenPlacement chosen, @Nullable ReplayWindow window, boolean anyBackend, ProgressDisplay display)
            throws FolderException, UnreadableFileException {
        KeyFields fields = new KeyFields(keyOptions.field(), requestsField, bytesField, chosen.keyField());
        boolean predicts = chosen.isConfigured()
                && !chosen.assumed()
                && !chosen.group().rules().boundsLoad();
        BackendFilter filter = new BackendFilter(chosen.group(), predicts ? chosen.placement() : null, anyBackend);
        TrafficReader reader = new TrafficReader(chosen.group(), fields, logFormat.options(), filter, window);
        try (InputStream file = keyOptions.open()) {
            Path path = keyOptions.path();
            long size = path == null ? 0 : Files.size(path);
            return reader.read(display.reading(
                    "reading keys", file, size, keyOptions.name().endsWith(".gz")));
        } catch (KeyFileException invalid) {
            if (!filter.rejectedAll()) {
                throw keyOptions.invalid(invalid);
            }
            Path path = keyOptions.path();
            if (path == null || !Files.isRegularFile(path)) {
                throw new IllegalArgumentException(
                        "no request in the log went to " + chosen.group().title()
                                + ": choose another with --backend, or save the log to a file to use all its requests",
                        invalid);
            }
            return read(chosen, window, true, display);
        } catch (IOException failed) {
            throw keyOptions.unreadable(failed);
        } finally {
            display.end();
        }
    }

    private BalanceReport.Origin origin(
            ChosenPlacement chosen, TrafficReader.Traffic traffic, @Nullable SimulationReport simulation) {
        List<String> notes = new ArrayList<>(chosen.notes());
        traffic.notes().forEach(note -> notes.add(keyOptions.name() + ": " + ControlCharacters.escape(note)));
        List<String> warnings = new ArrayList<>(chosen.warnings());
        traffic.warnings()
                .forEach(warning -> warnings.add(keyOptions.name() + ": " + ControlCharacters.escape(warning)));
        if (simulation != null) {
            warnings.addAll(simulation.warnings());
        }
        List<String> words = spec.root().commandLine().getParseResult().originalArgs();
        return new BalanceReport.Origin(
                Reproduction.anywhere(words),
                notes,
                warnings,
                traffic.doubts().stream().map(ControlCharacters::escape).toList());
    }
}
