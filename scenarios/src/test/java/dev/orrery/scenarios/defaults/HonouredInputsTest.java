package dev.orrery.scenarios.defaults;

import static dev.orrery.scenarios.defaults.OfferedLoadTest.run;
import static dev.orrery.scenarios.defaults.OfferedLoadTest.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run passes only if it honoured its inputs, and a threshold only if it rests on no guess. All runs use seed 1. */
final class HonouredInputsTest {
    private static final String ASIA = "network.distances.2={between: [eu, asia], latency: 90ms}";
    private static final String REGIONS = """
            system: {name: raft-kv, nodes: {count: 3, zones: [us, eu, asia]}, options: {election-timeout: 1s}}
            duration: 10s
            warm-up: 4s
            network: {distances: [{between: [us, eu], latency: 40ms}, {between: [us, asia], latency: 80ms}]}
            workload: {name: register, rate: 20/s, zones: [eu]}
            """;
    private static final String SLOW = """
            system: {name: load-balancer, nodes: 3}
            duration: 5s
            workload: {name: requests, rate: 50/s}
            faults: [{slow: {target: n1, factor: 10}, at: 1s, for: 2s}]
            thresholds: {op-latency.p99: "< 20ms"}
            """;

    @Test
    void latencyLimitNeedsEveryDistance() {
        String limit = "thresholds.op-latency.p99=< 50ms";
        assertEquals(List.of(ProblemCode.MISSING_DISTANCE), errors(REGIONS, limit));
        assertEquals(Verdict.FAIL, verdict(REGIONS, limit, ASIA));
    }

    @Test
    void limitPassesWithoutAWarningOnceTheDistanceIsKnown() {
        FinishedRun run = run(REGIONS, "thresholds.op-latency.p99=< 900ms", ASIA);
        assertEquals(Verdict.PASS, run.result().outcome().verdict());
        assertEquals(List.of(), warnings(run));
    }

    @Test
    void bothDirectionsNeedTheSameDistance() {
        String back = "network.distances.3={between: [eu, us], latency: %s}";
        assertEquals(List.of(ProblemCode.GIVEN_TWICE), errors(REGIONS, ASIA, back.formatted("200ms")));
        assertEquals(Verdict.PASS, verdict(REGIONS, ASIA, back.formatted("40ms")));
    }

    @ParameterizedTest
    @CsvSource({
        "faults.0.slow.factor=10, INCONCLUSIVE",
        "faults.0.slow.cost=100us, PASS",
        "faults.0.slow.cost=5ms, FAIL",
        "cpu.service-time=100us, PASS"
    })
    void limitNeedsTheSpeedOfASlowNode(String value, Verdict verdict) {
        assertEquals(verdict, verdict(SLOW, value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [n1, n2]                     | INCONCLUSIVE
            {zone: a}                    | INCONCLUSIVE
            {zone: c}                    | PASS
            {nodes: [n1, n2], mode: one} | PASS
            n1                           | PASS
            """)
    void replacementHasOneTarget(String target, Verdict verdict) {
        assertEquals(verdict, verdict("""
                system: {name: raft-kv, nodes: {count: 5, zones: [a, b, c]}}
                duration: 6s
                workload: {name: register, rate: 20/s}
                faults: [{replace-node: {target: %s}, at: 2s}]
                """.formatted(target)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {limit: '<= 0', from: 1s} | INCONCLUSIVE
            '<= 0'                    | PASS
            """)
    void lostWritesAreLimitedOnlyForTheWholeRun(String limit, Verdict verdict) {
        assertEquals(
                verdict,
                verdict("system: primary-copy\nduration: 3s\nworkload: register\nthresholds: {writes-lost: " + limit
                        + "}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [[n1, n2, n3]]   | INCONCLUSIVE
            [[n1, n2]]       | PASS
            [[n1, n2], [n3]] | PASS
            """)
    void partitionNeedsTwoSides(String groups, Verdict verdict) {
        assertEquals(verdict, verdict("""
                system: {name: raft-kv, nodes: 3}
                duration: 5s
                workload: {name: register, rate: 20/s}
                faults: [{partition: {shape: groups, groups: %s}, at: 1s, for: 1s}]
                """.formatted(groups)));
    }

    private static List<ProblemCode> errors(String scenario, String... values) {
        return DefaultsTest.read(scenario, values).errors().stream()
                .map(Problem::code)
                .toList();
    }

    private static Verdict verdict(String scenario, String... values) {
        return run(scenario, values).result().outcome().verdict();
    }
}
