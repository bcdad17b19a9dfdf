package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A threshold with {@code during} measures rows of the run's table. The runs use seed 1. */
final class ThresholdsDuringTest {
    private static final String KILL = "faults: [{kill: {target: leader, restart-after: 2s}, at: 3s}]\n";

    private static String text(String rest, String thresholds) {
        return "name: slo\nsystem: {name: raft-kv, nodes: 3}\nwarm-up: 1s\nduration: 10s\nworkload: {name: register, rate: 50/s}\n"
                + rest + "thresholds: {" + thresholds + "}\n";
    }

    private static RunResult bothParts(String rest, String metric, String limit) {
        return LockRuns.run(text(
                rest,
                metric + ": [{limit: '" + limit + "', during: no-fault}, {limit: '" + limit + "', during: faults}]"));
    }

    private static List<Long> values(RunResult result) {
        return result.thresholds().stream()
                .map(limit -> Durations.parse(limit.value()))
                .toList();
    }

    @Test
    void latencyIsTheValueInTheTable() {
        RunResult result = bothParts(KILL, "op-latency.p99", "< 20ms");
        assertEquals(List.of(Verdict.PASS, Verdict.FAIL), LockRuns.thresholds(result));
        assertEquals(
                result.impact().periods().stream()
                        .map(row -> Objects.requireNonNull(row.p99()).nanos())
                        .toList(),
                values(result));
    }

    @Test
    void outageBelongsToItsFault() {
        RunResult result = bothParts(KILL, "unavailable", "< 100ms");
        assertEquals(List.of(Verdict.PASS, Verdict.FAIL), LockRuns.thresholds(result));
        assertEquals(
                Objects.requireNonNull(result.impact().periods().get(1).unavailable())
                        .nanos(),
                values(result).get(1));
    }

    @Test
    void randomFaultsNeedNoTimes() {
        String nemesis = "nemesis: {profile: partitions, targets: [leader], for: 1s, swarm: false}\nheal: 8s\n";
        assertEquals(
                List.of(Verdict.PASS, Verdict.FAIL),
                LockRuns.thresholds(bothParts(nemesis, "op-latency.p99", "< 100ms")));
    }

    @Test
    void outageThatOutlastsItsFaultIsNotNormalOperation() {
        RunResult result = bothParts(
                "faults: [{pause: all, at: 3s, for: 1s}, {delay: {target: all, by: 10ms}, at: 3s, for: 1s}]\n",
                "op-latency.max",
                "< 20ms");
        long outageEnd = result.outages().get(0).to();
        assertTrue(outageEnd > 4_000_000_000L);
        assertEquals(
                1 + (outageEnd - 3_000_000_001L) / 20_000_000,
                result.impact().periods().get(1).requests().due());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10s", "1m"})
    void timeAfterTheRecoveryDoesNotHideAShortFault(String duration) {
        String faults = "faults: [{kill: {target: leader, restart-after: 20ms}, at: 5s}, {add-node: {}, at: 8s}]\n";
        String text = text(faults, "op-latency.p99: {limit: '< 100ms', during: faults}");

        assertEquals(List.of(Verdict.FAIL), LockRuns.thresholds(LockRuns.run(text.replace("10s", duration))));
    }

    @Test
    void runWithoutFaultsDoesNotExerciseALimitOnThem() {
        RunResult result = bothParts("", "answered", ">= 99%");
        assertEquals(List.of(Verdict.PASS, Verdict.INCONCLUSIVE), LockRuns.thresholds(result));
        assertTrue(result.hasOnlyOmissions());
    }

    @ParameterizedTest
    @ValueSource(strings = {"throughput: {limit: '> 1/s'", "leader-changed: {limit: '< 1'"})
    void metricThatHasNoRowsIsRejected(String start) {
        assertTrue(ScenarioReader.read("slo", text(KILL, start + ", during: faults}"))
                .has(ProblemCode.NOT_A_THRESHOLD));
    }
}
