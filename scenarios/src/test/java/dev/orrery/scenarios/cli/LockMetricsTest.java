package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The metrics of a leader election and of a scheduled job in each output of a run, with seed 1. */
final class LockMetricsTest {
    @TempDir
    private Path directory = Path.of("");

    private String run(String name) {
        return orrery("run", "locks/" + name, "--seed", "1", "-v", "--out", directory.toString())
                .out();
    }

    private String read(String name, String file) throws IOException {
        return Files.readString(directory.resolve("locks/" + name + "/0x1/" + file));
    }

    @Test
    void everyOutputHasTheTakeover() throws IOException {
        String summary = run("redisson-watchdog");
        assertTrue(summary.contains("takeover 24.8s, several-holders 15.2s, needless-losses 0"), summary);
        JsonNode json = new JsonMapper().readTree(read("redisson-watchdog", "result.json"));
        assertEquals(24.8e9, json.at("/leadership/takeover").asDouble(), 0.05e9);
        assertTrue(read("redisson-watchdog", "report.html").matches("(?s).*longest takeover.{0,60}24\\.8s.*"));
    }

    private String runText(String text) throws IOException {
        Path file = Files.writeString(
                directory.resolve("lock.yaml"), "name: lock\nworkload: {name: leader-election, clients: 2}\n" + text);
        return orrery("run", file.toString(), "--seed", "1", "-v", "--out", directory.toString())
                .out();
    }

    @Test
    void runThatStopsAtTheViolationReportsTwoLeaders() throws IOException {
        String summary = runText("""
                system: {name: redlock, servers: 5, options: {ttl: 10s, renewal-interval: 3s}}
                duration: 40s
                faults: [{clock-jump: {nodes: [n1, n2, n3, n4, n5], by: 20s}, at: 10s}]
                """);
        assertTrue(summary.contains("several-holders >="), summary);
    }

    @Test
    void verdictNamesPeriodsWithoutACompletedRun() {
        String kill = "faults=[{kill: {role: holder}, at: 16m}]";
        String summary = orrery(
                        "run",
                        "locks/shedlock",
                        "--set",
                        "workload.options.length=2m",
                        "--set",
                        kill,
                        "--set",
                        "expect=pass",
                        "--quiet",
                        "--out",
                        directory.toString())
                .out();

        assertTrue(summary.matches("(?s).*PASSED[^\\n]*, missed-periods 1\\n.*"), summary);
    }

    @Test
    void everyOutputHasTheDuplicateRuns() throws IOException {
        String summary = run("shedlock");
        assertTrue(summary.contains("4 periods, duplicate-runs 8, missed-periods 0"), summary);
        JsonNode json = new JsonMapper().readTree(read("shedlock", "result.json"));
        assertEquals(8, json.at("/job/duplicateRuns").asLong());
        assertTrue(read("shedlock", "report.html").contains("<td>c3, c2, c1</td>"));
    }
}
