package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests with seed 1 what {@code explain} and {@code shrink} say about missed thresholds. */
@Tag("slow")
final class MissedThresholdsTest {

    /** The kill causes the slowest requests, and the delay raises the median. */
    private static final String TWO_CAUSES = """
            name: causes
            system: {name: raft-kv, nodes: 3}
            duration: 15s
            warm-up: 1s
            workload: {name: register, clients: 20, rate: 30/s}
            faults:
              - {kill: {target: {role: leader}, restart-after: 1s}, at: 2s}
              - {delay: 20ms, at: 5s, for: 10s}
            """;

    private static final String BOTH = "thresholds: {op-latency.p50: '< 30ms', op-latency.p99: '< 300ms'}";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void medianIsExplainedByTypicalRequests() throws IOException {
        String out = orrery("explain", file(TWO_CAUSES + BOTH), "--seed", "1").out();
        assertTrue(out.contains("to n3: response after 57.3ms"), out);
        assertTrue(out.contains("5s  fault f2, delay"), out);
        assertFalse(out.contains("lost: down"), out);
        assertTrue(out.contains("without it: ✓ op-latency.p99"), out);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            20ms | op-latency.mean: '< 35ms' | false
            1us  | op-latency.mean: '< 10ms' | true
            20ms | throughput: '> 120/s'     | false
            1us  | throughput: '> 196/s'     | true
            """)
    void averageIsExplainedByTheOutageOnlyIfThatCausedTheMiss(String delay, String threshold, boolean byOutage)
            throws IOException {
        String scenario = TWO_CAUSES.replace("20ms", delay) + "thresholds: {" + threshold + "}";
        if (threshold.startsWith("throughput")) {
            scenario = scenario.replace("clients: 20, rate: 30/s", "clients: 2, think: 5ms");
        }
        String out = orrery("explain", file(scenario), "--seed", "1").out();
        assertTrue(out.contains("limit " + threshold.split("'", -1)[1]), out);
        assertEquals(byOutage, out.contains("lost: down"), out);
    }

    @Test
    void tailIsExplainedBySlowRequests() throws IOException {
        String out = orrery("explain", file(TWO_CAUSES + BOTH.replace("30ms", "1s")), "--seed", "1")
                .out();
        assertTrue(out.contains("lost: down"), out);
        assertFalse(out.contains("op-latency.p50"), out);
    }

    @Test
    void shrinkReportsTheMissThatItLost() throws IOException {
        String out = shrink(TWO_CAUSES + BOTH);
        assertTrue(out.contains("op-latency.p99: also misses the limit < 300ms, which the case does not test"), out);
        assertTrue(out.contains("keys 16 16"), out);
    }

    @Test
    void sizeOfALockRunCountsAPermanentKillAndNoKeys() throws IOException {
        String out = shrink("""
                name: lock
                system: {name: raft-lock, servers: 2}
                duration: 20s
                warm-up: 1s
                workload: {name: critical-section, clients: 3}
                faults:
                  - {kill: {target: {mode: all}, restart-after: 5s}, at: 2s}
                  - {kill: {target: {mode: all}}, at: 17s}
                thresholds: {unavailable: {limit: "< 2s", from: 15s, until: 20s}}
                """);
        assertTrue(out.contains("time with faults 40.8s 33.8s"), out);
        assertTrue(out.contains("SHRUNK 2 faults in 52.8s to 1 in 50.8s"), out);
        assertFalse(out.contains("keys"), out);
    }

    private String shrink(String scenario) throws IOException {
        return orrery(
                        "shrink",
                        file(scenario),
                        "--seed",
                        "1",
                        "--out",
                        directory.resolve("small.yaml").toString())
                .out()
                .replaceAll(" +", " ");
    }

    private String file(String scenario) throws IOException {
        return Files.writeString(directory.resolve("s.yaml"), scenario).toString();
    }

    @Test
    void outageIsAttributedToItsOwnFault() throws IOException {
        String scenario =
                TWO_CAUSES.replace("{delay: 20ms, at: 5s, for: 10s}", "{pause: {mode: all}, at: 8s, for: 2s}");
        assertEquals(List.of("false", "true"), reruns(scenario, "necessary"));
    }

    @Test
    void eachMissedThresholdIsRerunWithoutEachFault() throws IOException {
        assertEquals(List.of("fail", "pass", "pass", "fail"), reruns(TWO_CAUSES + BOTH, "verdict"));
    }

    private List<String> reruns(String scenario, String field) throws IOException {
        return JsonMapper.shared()
                .readTree(orrery("explain", file(scenario), "--seed", "1", "--json")
                        .out())
                .get("faults")
                .findValuesAsString(field);
    }

    @Test
    void failuresAreNotExplainedByRequestsThatSucceededWithSeed2() throws IOException {
        String scenario = """
                name: zone
                system: {name: dynamo-kv, nodes: {count: 6, zones: [a,b,c]}}
                duration: 15s
                workload: {name: mv-register, rate: 60/s, keys: 200, timeout: 3s}
                faults: [{kill: {target: {zone: b}, restart-after: 5s}, at: 4s}]
                thresholds: {answered: ">= 99%"}
                """;
        List<String> waits = JsonMapper.shared()
                .readTree(orrery("explain", file(scenario), "--seed", "2", "--json")
                        .out())
                .get("waited")
                .findValuesAsString("nanos");
        // Each failed write read its key for 4 ms, and then waited for half of its remaining time. The slowest
        // successes took a
        // second.
        assertEquals(List.of("1502000000", "1502000000", "1502000000"), waits);
    }
}
