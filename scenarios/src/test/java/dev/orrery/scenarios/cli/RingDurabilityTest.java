package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts and reports of a store with small quorums, under power failures and membership changes. */
@Tag("slow")
final class RingDurabilityTest {
    private static final String SCENARIO = """
        name: ring
        system: {name: dynamo-kv, nodes: 4, options: {r: 1, w: 1, durable: %s}}
        seed: 1
        duration: 5s
        workload: {name: mv-register, clients: 4, rate: 50/s, keys: 40}
        faults: [%s]
        """;
    private static final String POWER_FAILURE = "{kill: {target: all, restart-after: 500ms}, at: 3s}";

    @TempDir
    private Path directory = Path.of("");

    private Outcome execute(boolean durable, String faults, String... command) throws IOException {
        Path file = Files.writeString(directory.resolve("s.yaml"), SCENARIO.formatted(durable, faults));
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of(file.toString(), "--out", directory.toString()));
        return orrery(words.toArray(String[]::new));
    }

    private static void assertShows(Outcome outcome, int exitCode, String text) {
        assertEquals(exitCode, outcome.exitCode(), outcome::toString);
        assertTrue(outcome.out().replaceAll("\\s+", " ").contains(text), outcome::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"add-node: {}", "remove-node: {target: n2}", "replace-node: {target: n2}"})
    void powerFailureAfterAMembershipChangeLosesOnlyUnsyncedWrites(String change) throws IOException {
        String faults = "{" + change + ", at: 1s}, " + POWER_FAILURE;
        assertShows(execute(false, faults, "sweep", "--seeds", "6"), 1, "replicas-durable 6 seeds");
        assertShows(execute(true, faults, "sweep", "--seeds", "6"), 0, "PASSED 6 seeds");
    }

    @Test
    void memoryOfCrashedServersIsNoEvidence() throws IOException {
        assertShows(
                execute(false, "{kill: {target: all}, at: 3s}", "run", "-v"),
                3,
                "replicas-durable not exercised: some writes were only on servers that did not restart");
    }

    @Test
    void writeThatOnlyAReplacedServerHadIsLost() throws IOException {
        String faults = "{kill: {target: {nodes: [n1, n3]}, restart-after: 500ms}, at: 3s},"
                + " {replace-node: {target: n2}, at: 3s}";
        assertShows(execute(false, faults, "run"), 1, "no-lost-writes failed");
        assertShows(execute(true, faults, "run"), 0, "PASSED");
    }

    @Test
    void outageShowsWhenServersRestarted() throws IOException {
        assertShows(execute(true, POWER_FAILURE, "run", "-v"), 0, "a quorum needs 3s 3.5s");
    }

    @Test
    void reportWarnsOnlyIfQuorumsAllowStaleReads() throws IOException {
        Path report = directory.resolve("ring/0x1/report.html");
        String warning = "these quorums allow stale reads";
        assertShows(execute(true, "", "run"), 0, warning);
        assertTrue(Files.readString(report).contains(warning));
        Path file = directory.resolve("s.yaml");
        Files.writeString(file, Files.readString(file).replace("r: 1, w: 1", "r: 2, w: 2"));
        assertShows(orrery("run", file.toString(), "--out", directory.toString()), 0, "PASSED");
        assertFalse(Files.readString(report).contains(warning));
    }

    @Test
    void warningRecommendsOnlyChecksThatAreMissing() throws IOException {
        Outcome outcome = execute(
                true,
                "",
                "run",
                "--quiet",
                "--set",
                "workload.rate=5/s",
                "--set",
                "checks=[no-resurrection, monotonic-reads]");
        assertShows(outcome, 3, "list read-your-writes under");
    }

    @Test
    void reportQualifiesTheBalanceAsTheSummaryDoes() throws IOException {
        assertShows(execute(true, "", "run", "-v"), 0, "partly chance");
        assertTrue(Files.readString(directory.resolve("ring/0x1/report.html")).contains("partly chance"));
    }

    @Test
    void sweepAndComparisonWarnAboutStaleReadsToo() throws IOException {
        assertShows(
                execute(true, "", "sweep", "--seeds", "2"),
                0,
                "in 2 of 2 seeds (the smallest is 0x0), for example: these quorums");
        assertShows(execute(true, "", "compare", "--seeds", "2", "--set", "network.latency=2ms"), 0, "these quorums");
    }

    @Test
    void sweepOmitsTheMeasurementsOfASingleSeed() throws IOException {
        assertShows(execute(true, "", "sweep", "--seeds", "2", "-v"), 0, "since R + W <= N - no-resurrection");
    }

    @Test
    void balanceOmitsKeysThatWereDeletedAfterAServerLeft() throws IOException {
        Outcome outcome =
                execute(true, "{add-node: {}, at: 1s}, {remove-node: {target: n2}, at: 2s}", "run", "--charts", "-v");
        int charted = Files.readAllLines(directory.resolve("ring/0x1/charts/keys.csv")).stream()
                .filter(line -> line.startsWith("n"))
                .mapToInt(line -> Integer.parseInt(line.substring(line.lastIndexOf(',') + 1)))
                .sum();
        assertShows(outcome, 0, "stored replicas is only " + charted + " ");
    }
}
