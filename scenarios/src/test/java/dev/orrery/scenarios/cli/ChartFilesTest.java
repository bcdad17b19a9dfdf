package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.reports.chart.RunCharts;
import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.output.LatestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jfree.data.category.CategoryDataset;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the chart files of real runs, all with the seed 7. */
@Tag("slow")
final class ChartFilesTest {
    private static final String HALF_BUSY = """
            name: half-busy
            description: Each of twelve servers is busy for about half of the time.
            system: {name: dynamo-kv, nodes: 12, options: {replicas: 1, read-quorum: 1, write-quorum: 1, anti-entropy: false}}
            duration: 4s
            cpu: {service-time: 10ms}
            workload: {name: mv-register, clients: 50, rate: 150/s, keys: {count: 1000}, mix: {read: 9, write: 1}}
            """;

    @TempDir
    private Path folder;

    @Test
    void chartsOfALoadBalancerMatchTheResult() throws IOException {
        assertTrue(ChartData.assertMatchesResult(run("balancer/dead-cache", "--charts"))
                .containsAll(List.of("balance", "hit-rate")));
    }

    @Test
    void chartsOfConsensusMatchTheResult() throws IOException {
        Path run = run("raft-leader-isolated", "--set", "workload.rate=20/s", "--set", "warm-up=1s", "--charts");

        assertEquals(
                List.of(
                        "attempts",
                        "distribution",
                        "latency-breakdown",
                        "latency",
                        "messages",
                        "percentiles",
                        "quantiles",
                        "throughput",
                        "timeline",
                        "waits"),
                ChartData.assertMatchesResult(run));
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void chartsOfARingMatchTheResult() throws IOException {
        Path run = run("ring-churn", "--set", "workload.rate=20/s", "--charts");

        List<String> charts = ChartData.assertMatchesResult(run);

        assertTrue(
                charts.containsAll(List.of("balance", "keys", "load", "moved-keys", "ring", "under-replicated")),
                charts::toString);
    }

    @Test
    void cpuChartShowsPercentages() throws IOException {
        Path run = run(halfBusy(), "--charts");

        ChartData.assertMatchesResult(run);
        List<String> csv = Files.readAllLines(run.resolve("charts/cpu.csv"));
        assertEquals("row,virtual time (s),percent", csv.get(0));
        double mean = csv.stream()
                .skip(1)
                .mapToDouble(row -> Double.parseDouble(row.substring(row.lastIndexOf(',') + 1)))
                .average()
                .orElseThrow();
        assertEquals(46, mean, 6);
    }

    @Test
    void balanceChartIsAvailableAsAnObject() throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        CategoryDataset data =
                RunCharts.read(run(halfBusy())).balance().getCategoryPlot().getDataset();

        assertEquals(List.of("ownership", "keys", "requests"), data.getRowKeys());
        assertEquals(12, data.getColumnCount());
    }

    @Test
    void plainRunWritesNoChartFiles() throws IOException {
        assertFalse(Files.exists(run("locks/textbook").resolve("charts")));
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void runWithChartsWritesTheSameFilesAsReport() throws IOException {
        Path run = run("locks/textbook", "--charts");
        Path first = Files.move(run.resolve("charts"), folder.resolve("first"));

        succeed("report", run.toString());

        try (Stream<Path> files = Files.list(run.resolve("charts"))) {
            for (Path file : files.toList()) {
                assertEquals(-1, Files.mismatch(file, first.resolve(file.getFileName())), file::toString);
            }
        }
    }

    @Test
    @Tag("long")
    @Tag("reports")
    void everyBundledScenarioCanBeRunReportedReplayedAndExported() {
        assertAll(Library.names().parallelStream().map(this::tryAllCommands).toList());
    }

    /** Runs the commands now, so that scenarios can run in parallel, and returns the assertion about them. */
    private Executable tryAllCommands(String scenario) {
        try {
            Path run = run(scenario);
            succeed("report", run.toString());
            assertFalse(ChartData.assertMatchesResult(run).isEmpty(), "no charts");
            succeed("replay", run.toString());
            succeed("export", run.toString(), "--to", "csv");
            return () -> {};
        } catch (IOException | RuntimeException | AssertionError failure) {
            return () -> {
                throw new AssertionError(scenario + " --seed 7: " + failure, failure);
            };
        }
    }

    private String halfBusy() throws IOException {
        return Files.writeString(folder.resolve("half-busy.yaml"), HALF_BUSY).toString();
    }

    /** Runs a scenario and returns its directory. A failed check is fine, since some scenarios show a bug only on their own seed. */
    private Path run(String scenario, String... options) throws IOException {
        String out = Files.createTempDirectory(folder, "runs").toString();
        Outcome outcome =
                orrery(Stream.concat(Stream.of("run", scenario, "--seed", "7", "--out", out), Stream.of(options))
                        .toArray(String[]::new));
        assertTrue(
                List.of(ExitCode.OK, ExitCode.FAILED, ExitCode.INCONCLUSIVE).contains(outcome.exitCode()),
                outcome::toString);
        assertEquals(List.of(options).contains("--charts"), outcome.out().contains("\n  charts "), outcome::toString);
        return LatestRun.resolve(Path.of(out, "latest")).toRealPath();
    }

    private static void succeed(String... words) {
        Outcome outcome = orrery(words);
        assertEquals(ExitCode.OK, outcome.exitCode(), () -> words[0] + ": " + outcome.err());
    }
}
