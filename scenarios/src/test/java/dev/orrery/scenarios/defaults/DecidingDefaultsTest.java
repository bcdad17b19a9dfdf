package dev.orrery.scenarios.defaults;

import static dev.orrery.scenarios.defaults.OfferedLoadTest.run;
import static dev.orrery.scenarios.defaults.OfferedLoadTest.warnings;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run names the keys that made it another experiment, and counts only the faults that had an effect. All runs use seed 1. */
final class DecidingDefaultsTest {
    private static final String PAUSED_HOLDER = """
            system: {name: redlock, servers: 5, options: {ttl: 2s}}
            duration: 20s
            workload: {name: critical-section, clients: 3, think: 100ms, options: {length: 100ms}}
            faults: [{pause: holder, when: {event: lock-acquired, after: 50ms}, for: 5s}]
            """;

    private static final String RAFT =
            "system: {name: raft-kv, nodes: 3}\nduration: 8s\nworkload: {name: register, rate: 10/s}\n";

    @Test
    void plantedBugAlsoAppliesWithoutTheLeaseCheck() {
        String fenced = PAUSED_HOLDER.replace("ttl: 2s", "ttl: 2s, checks-lease: false, fencing: true");
        assertEquals(Verdict.PASS, run(fenced).result().outcome().verdict());
        assertEquals(
                Verdict.FAIL,
                run(fenced, "system.options.mutant=L11").result().outcome().verdict());
    }

    @Test
    void pausedHolderWritesLateUnlessItChecksItsLease() {
        assertEquals(Verdict.FAIL, run(PAUSED_HOLDER).result().outcome().verdict());
        assertEquals(
                Verdict.PASS,
                run(PAUSED_HOLDER, "system.options.checks-lease=true")
                        .result()
                        .outcome()
                        .verdict());
    }

    @Test
    void slowServerNeedsACpuOrACost() {
        String slow =
                "system: load-balancer\nduration: 3s\nworkload: requests\nfaults: [{slow: {target: n1, factor: 10}, at: 1s, for: 1s}]";
        assertEquals(List.of("cpu"), warnings(run(slow)));
        assertEquals(List.of(), warnings(run(slow, "cpu.service-time=1ms")));
        assertEquals(List.of(), warnings(run(slow, "faults.0.slow.cost=1ms")));
    }

    @Test
    void onlyEffectiveFaultsAreCounted() {
        RunResult result = run(RAFT + "faults: [{clock-jump: 1s, at: 1s}, {kill: n1, at: 2s}]")
                .result();
        assertEquals(
                List.of("f2"),
                result.plan().effective().stream().map(step -> step.id()).toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition: {between: [n1, n2]}",
                "duplicate: {target: n1, percent: 100%, peers: all, direction: from}"
            })
    void sameHistoryHasTheSameOutages(String fault) {
        String text =
                "system: {name: redlock, servers: 5}\nduration: 30s\nworkload: {name: critical-section, clients: 4}\nthresholds: {unavailable: '< 1s'}\n";
        FinishedRun plain = run(text);
        FinishedRun faulty = run(text + "faults: [{" + fault + ", every: 330ms, for: 100ms}]");
        assertEquals(plain.history().operations(), faulty.history().operations());
        assertEquals(plain.result().outages(), faulty.result().outages());
        assertEquals(plain.result().thresholds(), faulty.result().thresholds());
    }

    @ParameterizedTest
    @CsvSource({"15s, 60s", "25s, 60s", "15s, 28s"})
    void patienceStartsAfterTheLastPartition(String length, String duration) {
        String partition = "{partition: {between: [c1, servers]}, for: " + length;
        String text =
                "system: redlock\nworkload: {name: critical-section, clients: 1, think: 1s}\nchecks: [deadlock-free]\n"
                        + "faults: [" + partition
                        + ", at: 1500ms}, {partition: {between: [c1, servers]}, for: 15s, at: " + length + "}]";
        CheckVerdict check = run(text, "duration=" + duration).result().checks().get(0);
        assertEquals(List.of(Verdict.PASS, true), List.of(check.verdict(), check.notExercised() == null));
    }

    @Test
    void partitionWithoutEffectDoesNotExtendThePatience() {
        String text =
                "system: ricart-agrawala-lock\nworkload: critical-section\nduration: 30s\nchecks: [deadlock-free]\n"
                        + "faults: [{kill: n2, at: 2s, for: 300ms}, {partition: {between: [c1, c2]}, every: 6s, for: 1s}]";
        CheckVerdict check = run(text).result().checks().get(0);
        assertEquals(Verdict.FAIL, check.verdict());
        assertEquals(23e9, (double) Objects.requireNonNull(check.at()), 2e9);
    }

    @Test
    void distancesThatMissTheProxyAreNamed() {
        String text = "profile: wan-three-regions\nduration: 3s\nsystem: %s\nworkload: {name: %s, zone: a}";
        assertEquals(List.of("network.distances"), warnings(run(text.formatted("load-balancer", "requests"))));
        assertEquals(List.of(), warnings(run(text.formatted("dynamo-kv", "mv-register"))));
    }
}
