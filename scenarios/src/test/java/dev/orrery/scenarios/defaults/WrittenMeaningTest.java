package dev.orrery.scenarios.defaults;

import static dev.orrery.scenarios.defaults.DefaultsTest.assertVerdict;
import static dev.orrery.scenarios.defaults.DefaultsTest.run;
import static dev.orrery.scenarios.defaults.DefaultsTest.valid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.migration.Migration;
import dev.orrery.scenarios.result.Verdict;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario means what it says, and a stored scenario keeps the meaning of its release. All runs use seed 1. */
final class WrittenMeaningTest {
    private static final String REDLOCK = """
            system: {name: redlock, servers: 5}
            duration: 6s
            workload: {name: critical-section, clients: 3}
            faults: [{%s, at: 1s, for: 3s}]
            thresholds: {op-latency.max: "< 400ms"}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition: {target: [n1, n2, n3]}                    | FAIL
            partition: {target: [n1, n2, n3], peers: servers}    | PASS
            partition: {target: [n1, n2]}                        | PASS
            partition: {groups: [[n1, n2], [n3, n4, n5]]}        | PASS
            partition: {groups: [[n1, n2], [n3, n4], [n5]]}      | FAIL
            partition: {between: [[n1, n2, n3], [n4, n5]]}       | PASS
            delay: 500ms                                         | FAIL
            delay: {by: 500ms, peers: servers}                   | PASS
            """)
    void networkFaultReachesTheClientsOfALock(String fault, Verdict expected) {
        String text = REDLOCK.formatted(fault);
        long failed = run(text, 1).thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL)
                .count();

        assertEquals(expected == Verdict.FAIL ? 1 : 0, failed, "seed 1: " + fault);
    }

    @ParameterizedTest
    @CsvSource({"'', FAIL", "'shape: isolate, ', PASS"})
    void partitionedZoneIncludesItsClients(String shape, Verdict expected) {
        assertVerdict(expected, """
                system: {name: raft-kv, nodes: {count: 3, zones: [a, b, c]}}
                duration: 8s
                warm-up: 1s
                workload: {name: register, rate: 30/s, zones: [a, b, c]}
                faults: [{partition: {%starget: {zone: a}}, at: 2s, for: 4s}]
                thresholds: {unavailable: "< 2s"}
                """.formatted(shape));
    }

    @ParameterizedTest
    @CsvSource({"'', FAIL", "'delayed-restart: true', PASS", "'durable: true', PASS"})
    void redlockStoreServesImmediatelyAfterARestart(String options, Verdict expected) {
        assertVerdict(expected, """
                system: {name: redlock, servers: 3, options: {%s}}
                duration: 30s
                workload: {name: critical-section, clients: 3, think: 50ms, timeout: 20s, options: {length: 2s}}
                faults: [{kill: {target: [n1, n2], restart-after: 100ms}, at: 1s}]
                """.formatted(options));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.9.0 | nodes: 3                                | n1 n2 n3 n4
            0.9.0 | nodes: [a, b], resource: db             | a b db
            0.9.0 | nodes: {zones: [x, y]}                  | n1@x n2@y n3
            0.8.0 | nodes: 3                                | n1 n2 n3
            0.8.0 | servers: 3                              | n1 n2 n3 n4
            0.8.0 | options: {}                             | n1 n2 n3 n4 n5
            0.8.0 | nodes: [a, b, db]                       | a b db
            0.8.0 | nodes: {count: 3, zones: [x, y]}        | n1@x n2@y n3@x
            0.4.0 | nodes: {zones: {x: 2, y: 1}}            | n1@x n2@x n3@y
            """)
    void resourceFollowsTheServers(String version, String keys, String nodes) {
        SystemSpec system = stored("system: {name: redlock, " + keys + "}\nworkload: critical-section", version)
                .system();

        assertEquals(
                nodes,
                system.nodes().stream()
                        .map(node -> node.name() + (node.zone() == null ? "" : "@" + node.zone()))
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate: 5/s                | 1000
            options: {length: 2s}    | 4000
            timeout: 3s              | 3000
            """)
    void storedScenarioKeepsItsTimeout(String keys, long millis) {
        Scenario scenario = stored("""
                system: redlock
                workload: {name: critical-section, %s}
                thresholds: {op-latency.p99: "< 9s"}
                """.formatted(keys), "0.8.0");

        assertEquals(millis * 1_000_000, scenario.workload().timeout());
    }

    /** The comment for the rules of 0.7.0 stays in the written text, and must not convert it again. */
    @ParameterizedTest
    @CsvSource({"0.7.0, false", "0.8.0, false", "0.8.0, true"})
    void convertedScenarioIsWrittenWithKeys(String version, boolean checksLease) {
        Scenario stored = stored("""
                system: {name: redlock, nodes: {count: 4, zones: [a, b, c]}, options: {checks-lease: %s}}
                duration: 3s
                network: {distances: [{between: [a, b], latency: 5ms}, {between: [b, a], latency: 9ms}]}
                workload: {name: critical-section, keys: 1000, zones: [a, b]}
                faults:
                  - {partition: {target: {zone: a}}, at: 1s, for: 500ms}
                  - {loss: 50%%, at: 2s, for: 500ms}
                """.formatted(checksLease), version);
        String written = ScenarioWriter.write(stored);

        assertEquals(stored, ScenarioReader.read("written", written).scenario(), written);
    }

    @Test
    void currentReleaseIsNotConverted() {
        String text = REDLOCK.formatted("delay: 500ms");

        assertEquals(valid(text), stored(text, "0.9.0+g1234567"));
        assertNotEquals(valid(text), stored(text, "0.8.0+g42f5b7b"));
    }

    private static Scenario stored(String text, String version) {
        return valid(Migration.mark(text, version));
    }
}
