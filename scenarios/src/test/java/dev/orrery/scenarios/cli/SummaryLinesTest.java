package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lines of a run's summary about unexercised checks, skipped thresholds and overlapping leaders. */
final class SummaryLinesTest {
    private static final String WRITES = """
        name: writes
        system: {name: raft-kv, nodes: 3}
        seed: 1
        duration: 1s
        workload: {name: register, mix: {write: 1}}
        checks: [election-safety, linearizable, lease-safety]
        """;

    private static final String BUG = "bugs/raft-vote-without-log-check-shrunk";
    private static final String THRESHOLD = "thresholds={unavailable: '< 1h'}";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void onlyNamedChecksHaveTheirOwnLines() throws IOException {
        assertEquals(
                2,
                run(writes()).stream()
                        .filter(line -> line.contains("not exercised:"))
                        .count());
        assertEquals(
                0,
                run(writes(), "--set", "checks=null").stream()
                        .filter(line -> line.contains("not exercised:"))
                        .count());
    }

    @Test
    void verboseSummaryGivesTheReasons() throws IOException {
        List<String> lines = run(writes(), "-v", "--set=checks=null");
        assertTrue(lines.contains("- linearizable not exercised: no read completed"), lines::toString);
        assertTrue(lines.stream().anyMatch(line -> line.startsWith("- lease-safety not exercised: ")));
    }

    @Test
    void singleUnexercisedCheckKeepsItsReason() throws IOException {
        List<String> lines = run(writes(), "--set", "checks=[election-safety, linearizable]");
        assertTrue(lines.contains("? linearizable not exercised: no read completed"), lines::toString);
    }

    @Test
    void runThatStopsAtAViolationSaysThatThresholdsWereSkipped() {
        String skipped = "- thresholds not evaluated, because the run stopped at a violation (see --keep-going)";
        assertTrue(run(BUG, "--set", THRESHOLD).contains(skipped));
        assertFalse(run(BUG).contains(skipped));
    }

    @Test
    void runThatReachesItsEndDoesNotSayThatThresholdsWereSkipped() throws IOException {
        assertFalse(run(writes(), "--set", THRESHOLD).toString().contains("not evaluated"));
    }

    @Test
    void overlappingLeadersAreLabelledTwoLeaders() {
        List<String> lines =
                run("raft-leader-isolated", "--seed", "1", "--set", "system.options.check-quorum=false", "-v");
        assertTrue(
                lines.stream().anyMatch(line -> line.matches("two leaders n\\d and n\\d .* 7\\.\\d+s,.*")),
                lines::toString);
    }

    private String writes() throws IOException {
        return Files.writeString(folder.resolve("writes.yaml"), WRITES).toString();
    }

    /** Returns the lines of a run's summary, with single spaces between words. */
    private List<String> run(String scenario, String... options) {
        List<String> words = new ArrayList<>(List.of("run", scenario, "--out", folder.toString()));
        words.addAll(List.of(options));
        return orrery(words.toArray(String[]::new))
                .out()
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }

    @Test
    void passWarnsOnlyIfTheQuorumsAllowStaleReads() throws IOException {
        assertEquals(
                1, warnings("checks=null", "workload=mv-register", "system={name: dynamo-kv, options: {r: 1, w: 1}}"));
        assertEquals(0, warnings("checks=null", "workload=mv-register", "system=dynamo-kv"));
    }

    @Test
    void firstCommandOfTheReadmeFitsOnOneScreen(@TempDir Path runs) {
        List<String> lines = orrery("run", "raft-leader-isolated", "--seed", "42", "--out", runs.toString())
                .out()
                .replace(runs.toString(), "runs")
                .lines()
                .toList();
        assertTrue(lines.size() <= 24 && lines.stream().allMatch(line -> line.length() <= 130), lines::toString);
    }

    @Test
    void switchedOffChecksOfALockCountOnlyInTheVerboseSummary() throws IOException {
        String lock = Files.writeString(
                        folder.resolve("lock.yaml"),
                        "{name: lock, seed: 1, system: raft-lock, duration: 2s, workload: {name: critical-section, rate: 20/s}}")
                .toString();
        assertEquals(
                5,
                run(lock, "-v").stream()
                        .filter(line -> line.contains("not exercised"))
                        .count());
        assertTrue(run(lock, "--quiet").toString().contains("(2 more not exercised)"));
    }

    private long warnings(String... overrides) throws IOException {
        return run(writes(), Stream.of(overrides).map(value -> "--set=" + value).toArray(String[]::new)).stream()
                .filter(line -> line.startsWith("WARNING"))
                .count();
    }
}
