package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** A run in which one zone has a long outage at 2 s, and all zones have a short outage at 4 s. */
final class ZoneOutageTest {
    private static final String SCENARIO = """
            name: zones
            seed: 1
            system: {name: raft-kv, nodes: {count: 5, zones: [a, b, c]}}
            duration: 6s
            warm-up: 1s
            workload: {name: register, zones: {a: 2, b: 2}, rate: 30/s}
            faults:
              - {partition: {shape: zone, target: {zone: a}}, at: 2s, for: 1500ms}
              - {kill: {target: leader, restart-after: 1s}, at: 4s}
            """;

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"zone: a | 2", "zone: b | 4", "zone: a, from: 3800ms | 4"})
    void explanationIsAboutTheZoneAndPeriodOfTheThreshold(String part, long second) throws IOException {
        Path run = run("thresholds: {unavailable: {limit: \"< 200ms\", " + part + "}}\n");
        String json = orrery("explain", run.toString(), "--json").out();
        long sentAt =
                JsonMapper.shared().readTree(json).at("/waited/1/requests/0/t").asLong();
        assertEquals(second, Math.round(sentAt / 1e9), json);
    }

    @Test
    void reportDescribesTheOutageOfTheZone() throws IOException {
        assertTrue(report("").contains(">clients in zone a</td>"));
    }

    @Test
    void reportSaysIfTheSystemDidNotRecover() throws IOException {
        assertFalse(report("").contains("works-at-the-end"));
        assertTrue(
                report("  - {kill: {target: {mode: majority}}, at: 1500ms}\n").contains("works-at-the-end"));
    }

    @Test
    void summaryHasTheOutageOfTheZone() throws IOException {
        Path scenario = Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        String summary = orrery("run", scenario.toString(), "--out", directory.toString())
                .out();
        assertTrue(summary.lines().anyMatch(line -> line.matches(" +whole run in zone a .* 1\\.64s .*")), summary);
    }

    @Test
    void longerOutageAtAnotherTimeDoesNotHideTheOutageOfTheZone() throws IOException {
        assertTrue(report("  - {kill: {target: {mode: all}}, at: 4100ms}\n").contains(">clients in zone a</td>"));
    }

    @Test
    void deadClusterHasNoMedianLatency() throws IOException {
        assertTrue(report("").contains("<dt>p50 latency"));
        assertFalse(report("  - {kill: {target: {mode: all}}, at: 0s}\n").contains("<dt>p50 latency"));
    }

    private String report(String more) throws IOException {
        return Files.readString(run(more).resolve("report.html"));
    }

    private Path run(String more) throws IOException {
        Path scenario = Files.writeString(directory.resolve("s.yaml"), SCENARIO + more);
        orrery("run", scenario.toString(), "--out", directory.toString());
        return directory.resolve("zones/0x1");
    }
}
