package dev.orrery.scenarios.cli;

import dev.orrery.reports.balance.BalanceReport;
import dev.orrery.reports.balance.CacheReplay;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.balance.LoadLimit;
import dev.orrery.reports.balance.SimulationInput;
import dev.orrery.reports.balance.TrafficReader;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.log.LogOptions;
import dev.orrery.scenarios.cli.options.KeyOptions;
import dev.orrery.scenarios.cli.options.LogFormatOption;
import dev.orrery.scenarios.cli.options.OpenOption;
import dev.orrery.scenarios.cli.options.OutputOptions;
import dev.orrery.scenarios.cli.options.PlacementOptions;
import dev.orrery.scenarios.cli.options.SimulationOptions;
import dev.orrery.scenarios.cli.output.BalanceSummary;
import dev.orrery.scenarios.cli.output.CommandOutput;
import dev.orrery.scenarios.cli.output.ProgressDisplay;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.placement.BalanceRequest;
import dev.orrery.scenarios.placement.KeyFile;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.sweep.JUnitReport.TestCase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery balance}: writes a load-balance report for the user's nodes and keys. */
@Command(
        name = "balance",
        description = {
            "Writes a load-balance report for your nodes and keys.",
            "",
            "The report compares each node with its fair share, lists the hottest keys, shows what moves when nodes are added,"
                    + " removed or fail, and ranks the hashing algorithms for this input. It is written as HTML, charts and"
                    + " CSV. The key of an access log is the URL, and the key of a table is its column 'key', unless --field or"
                    + " the balancer's configuration says otherwise. Without --keys, the report shows each node's share of the hash space."
                    + " Without --nodes, it shows the logged load of the servers that the log names."
        },
        exitCodeList = {
            " 0:the report was written, and no threshold is exceeded",
            " 1:a threshold is exceeded",
            " 2:an option or a file is invalid or ambiguous",
            " 3:inconclusive: a threshold cannot be checked, because the real servers may have got other requests"
        },
        footer = {
            "%nExamples:%n",
            "  orrery balance access.log",
            "  orrery balance --nodes a,b,c",
            "  orrery balance --nodes upstream.conf --keys access.log",
            "  orrery balance --nodes nginx.conf --keys access.log --simulate",
            "  orrery balance --nodes nginx.conf --keys access.log --cache-size 64MiB",
            "  orrery balance -n upstream.conf -k access.log.gz --then upstream-new.conf",
            "  orrery balance -a ketama -n a,b,c=2 -k trace.csv --field user_id",
            "  orrery balance -n cluster-nodes.txt -k keys.txt --threshold 1.25"
        })
final class BalanceCommand extends Subcommand {

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The key file or access log, as for --keys.")
    private @Nullable String file;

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
            names = "--cache-size",
            paramLabel = "SIZE",
            description =
                    "The size of each node's cache: a number of keys, or bytes such as 64MiB. Reports the hit rate"
                            + " with your policy, round robin and hashing, and after a change or a failure.")
    private @Nullable String cacheSize;

    @Option(
            names = "--threshold",
            paramLabel = "LIMIT",
            description =
                    "Exit with 1 if max/mean of requests or replicas exceeds this number, such as 1.25. Other limits: keys=1.1,"
                            + " bytes=1.5, replicas=1.2, moved=10%%, \"hit-rate >= 70%%\", \"requests < 1.25\". Can be repeated.")
    private List<String> thresholds = new ArrayList<>();

    @Mixin
    private JUnitOption junit = new JUnitOption();

    @Option(names = "--no-ranking", description = "Measure only your algorithm, which is faster.")
    private boolean noRanking;

    @Option(
            names = "--no-charts",
            description = "Do not write chart files. The HTML report still contains the" + " charts.")
    private boolean noCharts;

    @Option(names = "--charts", description = "Write chart files. This is the default, unlike for run.")
    void charts(boolean isWanted) {
        noCharts &= !isWanted;
    }

    @Option(names = "--out", paramLabel = "DIR", description = "The directory for the report. Default: runs/balance.")
    private Path out = Path.of("runs/balance");

    @Option(names = "--json", description = "Print the report as JSON instead of text.")
    private boolean json;

    @Mixin
    private OpenOption open = new OpenOption();

    @Mixin
    private OutputOptions outputOptions = new OutputOptions();

    @Override
    protected int execute() throws Exception {
        return junit.record("balance", this::write);
    }

    private JUnitOption.Tested write() throws FolderException, UnreadableFileException {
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
        return new JUnitOption.Tested(
                ExitCode.of(report.verdict()),
                report.verdicts().stream().map(BalanceCommand::testCase).toList());
    }

    private static TestCase testCase(LoadLimit.Result result) {
        String text = result.text()
                + (result.verdict() == Verdict.INCONCLUSIVE
                        ? ", but " + result.found().reason()
                        : "");
        return new TestCase(
                result.subject() + " " + result.limit().threshold().bound(), result.verdict(), text, text, text);
    }

    /** Takes the nodes from the options, or else from the log. */
    private ChosenPlacement placement() throws FolderException, UnreadableFileException {
        if (placementOptions.hasNodes() || !keyOptions.hasFile()) {
            return placementOptions.resolve(true, simulationOptions.isEnabled());
        }
        if (simulationOptions.isEnabled() || cacheSize != null) {
            throw PlacementOptions.needsNodes(simulationOptions.isEnabled() ? "--simulate" : "--cache-size");
        }
        return placementOptions.resolveFrom(keyOptions.file(), logFormat.options());
    }

    private BalanceReport report(CommandOutput output) throws FolderException, UnreadableFileException {
        List<LoadLimit> limits = thresholds.stream().map(LoadLimit::parse).toList();
        if (file != null) {
            keyOptions.useFile(file);
        }
        if (!keyOptions.hasFile()
                && (simulationOptions.isEnabled()
                        || keyOptions.field() != null
                        || requestsField != null
                        || bytesField != null
                        || cacheSize != null
                        || !logFormat.options().equals(LogOptions.DETECT))) {
            throw new IllegalArgumentException(
                    "these options need --keys: a file of keys or requests, or - for standard input");
        }
        ChosenPlacement chosen = placement();
        SimulationInput simulated = simulationOptions.input(chosen);
        CacheReplay caches = cacheSize == null ? null : new CacheReplay(cacheSize);
        BalanceRequest request = new BalanceRequest(chosen, keyOptions.replication(chosen), limits, simulated, caches);
        BalanceReport.check(out, simulated != null);
        if (!keyOptions.hasFile()) {
            try (ProgressDisplay display = output.progress()) {
                return request.report("", request.generated(), !noRanking, typedCommand(), display::ofBar);
            }
        }
        KeyFields fields = new KeyFields(keyOptions.field(), requestsField, bytesField);
        KeyFile keys = keyOptions.prompted();
        boolean compressed = keys.name().endsWith(".gz");
        TrafficReader.Traffic traffic;
        try (ProgressDisplay display = output.progress()) {
            traffic = request.read(
                    keys,
                    fields,
                    logFormat.options(),
                    (in, size) -> display.reading("reading keys", in, size, compressed));
        }
        try (ProgressDisplay display = output.progress()) {
            return request.report(keys.name(), traffic, !noRanking, typedCommand(), display::ofBar);
        }
    }
}
