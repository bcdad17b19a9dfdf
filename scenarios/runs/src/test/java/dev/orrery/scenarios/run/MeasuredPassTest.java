package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.HistoryWatch;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing passes on what was not measured, and a correct lock is not deadlocked by a temporary fault. The seed is 1. */
final class MeasuredPassTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2s | "< 200ms" | INCONCLUSIVE
            500ms | "< 200ms" | FAIL
            500ms | "< 1s" | PASS
            2s | {limit: "< 200ms", from: 3s} | PASS
            """)
    void thresholdNeedsAFaultInItsMeasuredTime(String warmUp, String limit, Verdict verdict) {
        RunResult result = FaultCostTest.run("""
                system: raft-kv
                duration: 5s
                warm-up: %s
                workload: {name: register, rate: 50/s}
                faults: [{kill: leader, when: {event: leader-elected, after: 600ms}}]
                thresholds: {unavailable: %s}
                """.formatted(warmUp, limit), 1);
        assertEquals(verdict, result.thresholds().get(0).verdict());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kill: leader, when: {event: leader-elected, after: 600ms}}, {delay: 1ms, at: 4s} | INCONCLUSIVE
            {delay: 5ms, at: 0s, for: 5s} | PASS
            {delay: 5ms, every: 1s, for: 500ms} | PASS
            """)
    void eachPlannedFaultMustBeMeasured(String faults, Verdict verdict) {
        RunResult result = FaultCostTest.run("""
                system: raft-kv
                duration: 5s
                warm-up: 2s
                workload: {name: register, rate: 50/s}
                faults: [%s]
                thresholds: {unavailable: "< 200ms"}
                """.formatted(faults), 1);
        assertEquals(verdict, result.thresholds().get(0).verdict());
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-changed: '<= 0'", "several-leaders: '< 1s'", "replica-lag: '< 1s'"})
    void noMetricOfTheMeasuredPeriodPassesAFaultInTheWarmUp(String threshold) {
        RunResult result = FaultCostTest.run("""
                system: raft-kv
                duration: 6s
                warm-up: 4s
                workload: {name: register, rate: 50/s}
                faults: [{partition: leader, at: 1s, for: 2s}]
                thresholds: {%s}
                """.formatted(threshold), 1);
        assertEquals(Verdict.INCONCLUSIVE, result.thresholds().get(0).verdict());
    }

    @ParameterizedTest
    @ValueSource(strings = {"at: 5250ms, for: 30s}]\nheal: {at: 30s}", "at: 35s, for: 30s}]"})
    void faultThatDoesNotReachItsPlannedEndIsNoDeadlock(String timing) {
        RunResult result = FaultCostTest.run("""
                system: {name: raft-lock, servers: 3, options: {lease: 2s}}
                duration: 60s
                workload: {name: critical-section, clients: 2, think: 10ms, options: {length: 500ms}}
                checks: [deadlock-free]
                faults: [{disk-stall: {target: {mode: all}}, %s
                """.formatted(timing), 1);
        assertNotEquals(Verdict.FAIL, result.outcome().verdict());
    }

    @ParameterizedTest
    @CsvSource({"true, INCONCLUSIVE", "false, PASS"})
    void runThatAWatchEndedDoesNotPass(boolean isViolated, Verdict verdict) {
        HistoryCheck check = new HistoryCheck() {
            @Override
            public String name() {
                return "own";
            }

            @Override
            public CheckResult check(History history) {
                return CheckResult.pass(name(), "legal");
            }

            @Override
            public HistoryWatch watch() {
                return new HistoryWatch() {
                    @Override
                    public void invoked(Operation operation) {}

                    @Override
                    public void completed(Operation operation) {}

                    @Override
                    public boolean isViolated() {
                        return isViolated;
                    }
                };
            }
        };
        Scenario scenario = requireNonNull(
                        ScenarioReader.read("watch", "name: watch\nsystem: raft-kv\nduration: 2s\nworkload: register")
                                .scenario())
                .withCriteria(
                        List.of(new Check.OnHistory("own", "Disagrees with its watch.", () -> check)),
                        List.of(),
                        List.of());

        assertEquals(
                verdict,
                Runs.run(Subject.of(scenario, ""), new Seed(1), RunOptions.LEAN)
                        .result()
                        .outcome()
                        .verdict());
    }

    @Test
    void lostWritesDoNotDependOnTheChecks() {
        String text = """
                system: primary-copy
                duration: 5s
                workload: {name: register, rate: 20/s}
                faults: [{kill: {target: all, disk: wipe}, at: 3s}]
                thresholds: {writes-lost: "<= 0"}
                checks: [%s]
                """;
        assertEquals(
                Verdict.FAIL,
                FaultCostTest.run(text.formatted("linearizable"), 1)
                        .thresholds()
                        .get(0)
                        .verdict());
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "disk-stall: {target: {mode: all}}",
                "disk-full: {target: {mode: all}}",
                "disk-slow: {target: {mode: all}, factor: 100000}",
                "partition: {between: [[c1, c2], [n1, n2, n3]]}",
                "loss: {percent: 100%, peers: all}",
                "delay: {by: 5s, peers: all}",
                "kill: resource",
                "kill: all",
                "stop: all",
                "pause: all",
                "pause: holder",
                "slow: {target: {mode: all}, factor: 10, cost: 1s}"
            })
    void correctLockIsNotDeadlockedByATemporaryFault(String fault) {
        for (String system : new String[] {"raft-lock", "redlock"}) {
            RunResult result =
                    FaultCostTest.run("""
                    system: {name: %s, servers: 3, options: {%s: 2s}}
                    duration: 60s
                    workload: {name: critical-section, clients: 2, think: 10ms, options: {length: 500ms}}
                    faults: [{%s, at: 5250ms, for: 30s}]
                    checks: [deadlock-free]
                    """.formatted(system, system.equals("redlock") ? "ttl" : "lease", fault), 1);
            // Redlock's stores do not use their disks.
            Verdict expected =
                    system.equals("redlock") && fault.startsWith("disk") ? Verdict.INCONCLUSIVE : Verdict.PASS;
            assertTrue(result.checks().getFirst().isPassed(), result.checks()::toString);
            assertEquals(expected, result.outcome().verdict(), result.checks()::toString);
        }
    }

    @Test
    void peersThatWaitForADeadPeerAreDeadlockedAfterAnotherFault() {
        RunResult result = FaultCostTest.run("""
                system: {name: lamport-lock, servers: 3}
                duration: 40s
                workload: {name: critical-section, clients: 2, think: 100ms}
                faults: [{kill: n3, at: 2s}, {delay: 1ms, at: 3s, for: 10s}]
                checks: [deadlock-free]
                """, 1);
        assertEquals(Verdict.FAIL, result.outcome().verdict());
    }

    @Test
    void deadlockThatOnlyAFaultOutlastsDoesNotPassAsExercised() {
        RunResult result = FaultCostTest.run("""
                system: {name: lamport-lock, servers: 3}
                duration: 30s
                workload: {name: critical-section, clients: 2, think: 100ms}
                faults: [{kill: n3, at: 2s}, {delay: 1ms, at: 3s, for: 25s}]
                checks: [deadlock-free]
                """, 1);
        assertNotEquals(Verdict.PASS, result.outcome().verdict());
    }
}
