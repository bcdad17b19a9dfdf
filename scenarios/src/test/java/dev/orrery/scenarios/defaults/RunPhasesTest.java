package dev.orrery.scenarios.defaults;

import static dev.orrery.scenarios.defaults.DefaultsTest.assertVerdict;
import static dev.orrery.scenarios.defaults.DefaultsTest.run;
import static dev.orrery.scenarios.defaults.DefaultsTest.valid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run starts, serves, runs on and settles, so that neither its start nor its end decides the verdict. */
final class RunPhasesTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final String RAFT =
            "system: {name: raft-kv, nodes: 3}\nduration: 6s\nworkload: {name: register, rate: 100/s}\n";
    private static final String LATE_KILL = RAFT + "warm-up: 1s\nfaults: [{kill: leader, at: 5850ms}]\n";

    /** A lock whose first holder dies and returns. Only a lease can free it. */
    private static String lostHolder(String lease) {
        return """
                system: {name: central-lock, options: {lease: %s}}
                duration: 5s
                workload: {name: critical-section, clients: 3}
                faults: [{kill: {target: holder, restart-after: 1s}, at: 2s}]
                checks: [mutual-exclusion]
                """.formatted(lease);
    }

    private static List<String> unpassed(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.verdict() != Verdict.PASS)
                .map(CheckVerdict::name)
                .toList();
    }

    @Test
    void lastRequestsCountWithTheirWholeLatency() {
        RunResult result = run(LATE_KILL + "thresholds: {op-latency.p99: \"< 200ms\"}", 1);

        assertEquals(Verdict.FAIL, result.outcome().verdict());
        assertEquals(500, result.requests().counts().ok());
        assertEquals(505, result.requests().latency().getFirst().p99() / MILLI);
    }

    @ParameterizedTest
    @CsvSource({"300ms, FAIL", "800ms, PASS"})
    void lastOutageCountsUntilItsEnd(String limit, Verdict expected) {
        assertVerdict(expected, LATE_KILL + "thresholds: {unavailable: \"< " + limit + "\"}");
    }

    @ParameterizedTest
    @CsvSource({
        "rate: 20/s, 9990ms, 2s, FAIL",
        "rate: 2/s, 9700ms, 2s, FAIL",
        "think: 2s, 9s, 2s, FAIL",
        "rate: 2/s, 9700ms, 10s, PASS"
    })
    void outageOfALateFaultCountsAlthoughNoRequestWasDueBeforeTheEnd(
            String load, String at, String limit, Verdict expected) {
        assertVerdict(expected, """
                system: {name: raft-kv, nodes: 3}
                duration: 10s
                workload: {name: register, %s}
                faults: [{kill: [n1, n2], at: %s, for: 8s}]
                thresholds: {unavailable: "< %s"}
                """.formatted(load, at, limit));
    }

    @Test
    void faultAfterAThresholdsPeriodDoesNotCountInIt() {
        assertVerdict(Verdict.PASS, RAFT + """
                faults: [{kill: leader, at: 3002ms}]
                thresholds: {unavailable: {limit: "< 50ms", from: 1s, until: 3002ms}}
                """);
    }

    @Test
    void holderThatResumesAfterTheDurationStillWritesTooLate() {
        RunResult result = run("""
                system: {name: redlock, servers: 5, options: {ttl: 2s}}
                duration: 5s
                workload: {name: critical-section, clients: 3, think: 50ms, options: {length: 400ms}}
                faults: [{pause: holder, when: {event: lock-acquired, after: 100ms}, for: 8s}]
                checks: [mutual-exclusion-at-resource]
                """, 1);

        assertEquals(Verdict.FAIL, result.outcome().verdict(), "seed 1");
    }

    @ParameterizedTest
    @CsvSource({"n1, 10/s, PASS", "'n1, n2', 10/s, INCONCLUSIVE", "'n1, n2', 12/m, INCONCLUSIVE"})
    void permanentKillAfterTheLastRequestIsFollowed(String victims, String rate, Verdict expected) {
        assertVerdict(expected, """
                system: {name: raft-kv, nodes: 3}
                duration: 30s
                workload: {name: register, rate: %s}
                faults: [{kill: [%s], at: 29990ms}]
                """.formatted(rate, victims));
    }

    @ParameterizedTest
    @CsvSource({"n1, PASS", "'n1, n2', INCONCLUSIVE"})
    void lateKillIsFollowedUntilRareKeysShowIt(String victims, Verdict expected) {
        assertVerdict(expected, """
                system: {name: dynamo-kv, nodes: 5}
                duration: 5s
                workload: {name: mv-register, keys: 100, rate: 50/s}
                faults: [{kill: [%s], at: 4900ms}]
                """.formatted(victims));
    }

    @ParameterizedTest
    @CsvSource({"'n1, n2', PASS", "'n1, n2, n3', INCONCLUSIVE"})
    void lateKillIsFollowedBeyondTheLeadersLease(String victims, Verdict expected) {
        assertVerdict(expected, """
                system: {name: redlock, servers: 5, options: {prolong: true}}
                duration: 5s
                workload: leader-election
                faults: [{kill: [%s], at: 4s}]
                """.formatted(victims));
    }

    @Test
    void lockThatNoClientReachesIsNotDeadlocked() {
        assertVerdict(Verdict.INCONCLUSIVE, """
                system: central-lock
                duration: 10s
                workload: {name: critical-section, clients: 3}
                faults: [{partition: n1, at: 4s}]
                """);
    }

    @Test
    void defaultTimeoutLetsRequestsWaitForALease() {
        assertVerdict(Verdict.PASS, """
                system: {name: redlock, options: {ttl: 3s}}
                duration: 10s
                workload: {name: critical-section, clients: 3}
                faults: [{kill: holder, at: 4s}]
                thresholds: {failed: "<= 0%"}
                """);
    }

    @Test
    void faultThatHitsTheFirstHolderIsMeasured() {
        assertVerdict(Verdict.FAIL, """
                system: {name: raft-lock, servers: 3, options: {lease: 2s, fencing: true}}
                duration: 20s
                workload: {name: critical-section, clients: 3, think: 50ms, timeout: 5s, options: {length: 400ms}}
                faults: [{pause: holder, when: {event: lock-acquired, after: 100ms}, for: 4s}]
                thresholds: {answered: ">= 100%"}
                """);
    }

    @Test
    void attemptsAreCountedUntilTheDuration() {
        RunResult result = run(RAFT + "faults: [{kill: [n1, n2], at: 5s}]", 1);
        assertEquals(600, (double) result.attempts().operations(), 100);
    }

    @Test
    void healthyRunEndsAtItsDuration() {
        assertEquals(6 * SECOND, run(RAFT, 1).extent().virtualNanos());
    }

    @Test
    void refusalsInTheLastMomentAreNoPass() {
        RunResult result = run("""
                system: {name: load-balancer, nodes: 2}
                duration: 3s
                workload: {name: requests, rate: 50/s}
                faults: [{stop: [n1, n2], at: 2950ms}]
                """, 1);

        assertEquals(List.of("works-at-the-end"), unpassed(result));
        assertEquals(Verdict.INCONCLUSIVE, result.outcome().verdict());
    }

    @Test
    void faultThatOutlastsTheDurationEndsAsWritten() {
        assertVerdict(Verdict.PASS, RAFT + "faults: [{pause: [n1, n2], at: 5s, for: 50s}]");
    }

    @Test
    void serversThatTheNemesisKilledRestart() {
        RunResult result = run("""
                system: {name: dynamo-kv, nodes: 5, options: {n: 3, r: 2, w: 2}}
                duration: 10s
                workload: {name: mv-register, rate: 30/s}
                nemesis: all
                """, 7);

        assertEquals(Verdict.PASS, result.outcome().verdict());
        assertTrue(result.extent().virtualNanos() > 11 * SECOND);
    }

    @Test
    @Tag("slow")
    void systemThatStaysDownWithoutAFaultFails() {
        RunResult result = run("""
                system: {name: raft-kv, nodes: 3}
                duration: 6s
                cpu: {cores: 1, service-time: 2ms}
                workload: {name: register, rate: 110/s, driver: {attempt-timeout: 100ms}}
                faults: [{pause: [n1, n2, n3], at: 2s, for: 2s}]
                checks: [election-safety]
                """, 1);

        assertEquals(List.of("works-at-the-end"), unpassed(result));
        assertEquals(Verdict.FAIL, result.outcome().verdict());
    }

    @Test
    void systemGetsTheTimeThatItsOwnTimersNeed() {
        assertVerdict(Verdict.PASS, lostHolder("2m"));
    }

    @ParameterizedTest
    @CsvSource({"'{}', INCONCLUSIVE", "'{unavailable: \">= 0s\"}', PASS"})
    void permanentFaultExcusesAnOutageThatOnlyAThresholdAllows(String thresholds, Verdict expected) {
        assertVerdict(expected, RAFT + "faults: [{kill: [n1, n2], at: 5s}]\nthresholds: " + thresholds);
    }

    @Test
    void runEndsAlthoughAHolderRetriesItsReleaseForEver() {
        assertVerdict(Verdict.INCONCLUSIVE, """
                system: central-lock
                duration: 6s
                workload: {name: critical-section, clients: 3}
                faults: [{kill: n2, at: 5s}]
                checks: [mutual-exclusion]
                """);
    }

    @Test
    void runEndsAlthoughNothingHappensAnyMore() {
        assertVerdict(Verdict.INCONCLUSIVE, """
                system: {name: load-balancer, nodes: 1}
                duration: 6s
                workload: {name: requests, clients: 1, rate: 20/s}
                faults: [{stop: n1, at: 5s}, {kill: c1, at: 5500ms}]
                thresholds: {unavailable: "< 5s"}
                """);
    }

    @Test
    void generousLimitDoesNotFailAHeal() {
        RunResult result = run("""
                system: {name: dynamo-kv, nodes: 3}
                duration: 10s
                workload: {name: mv-register, clients: 2, think: 50ms, mix: {write: 1}}
                faults: [{loss: {percent: 100%, peers: all}, at: 3s}]
                heal: 4s
                thresholds: {op-latency.p50: "< 20s"}
                checks: [availability]
                """, 1);

        assertEquals(List.of(), unpassed(result));
    }

    @Test
    void faultThatStartsAfterTheDurationDidNotTakePlace() {
        RunResult result =
                run(RAFT + "faults: [{kill: leader, at: 5950ms, for: 1s}, {pause: leader, at: 5960ms, for: 100ms}]", 1);

        assertEquals(List.of("faults-fire"), unpassed(result));
    }

    @Test
    void lateHealGetsItsTimeToConverge() {
        String text = RAFT.replace("raft-kv", "multi-paxos-kv") + "nemesis: network\nheal: 5s";

        assertEquals(List.of(), DefaultsTest.read(text).problems());
        assertVerdict(Verdict.PASS, text);
    }

    @Test
    void firstElectionIsNoNormalService() {
        RunResult result = run(RAFT + "thresholds: {op-latency.max: \"< 50ms\"}", 1);

        assertEquals(Verdict.PASS, result.outcome().verdict());
        assertEquals(List.of(), result.outages());
    }

    @Test
    void limitOnOutagesCoversTheStart() {
        assertVerdict(Verdict.FAIL, """
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 20s..21s}}
                duration: 30s
                workload: {name: register, rate: 10/s}
                thresholds: {unavailable: "< 5s"}
                """);
    }

    @Test
    void faultThatDelaysTheFirstSuccessIsMeasured() {
        assertVerdict(
                Verdict.FAIL,
                RAFT + "faults: [{pause: [n1, n2], at: 0s, for: 2s}]\nthresholds: {answered: \">= 99%\"}");
    }

    @Test
    void faultWaitsForItsRole() {
        RunResult result = run(RAFT + "faults: [{pause: leader, at: 1ms, for: 1s}]", 1);

        var pause = result.plan().steps().getFirst();
        assertTrue(pause.at() >= 150 * MILLI, pause::toString);
        assertEquals(SECOND, Objects.requireNonNull(pause.until()) - pause.at());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name: raft-kv}                                            | register                                         | {}                           | 1
            {name: raft-kv}                                            | register                                         | {op-latency.p99: "< 5s"}     | 10
            {name: raft-kv}                                            | register                                         | {op-latency.mean: "< 50ms"}  | 120
            {name: raft-kv}                                            | {name: register, timeout: 2s}                    | {op-latency.p99: "< 5s"}     | 2
            {name: raft-kv, options: {election-timeout: 2s..3s}}       | register                                         | {}                           | 6
            {name: raft-kv}                                            | {name: register, driver: {attempt-timeout: 2s}}  | {}                           | 4
            {name: load-balancer, options: {timeout: 20s, retries: 1}} | requests                                         | {}                           | 80
            """)
    void defaultTimeoutOutlastsTheScenariosWaits(String system, String workload, String thresholds, long seconds) {
        String text = "system: %s\nworkload: %s\nthresholds: %s".formatted(system, workload, thresholds);

        assertEquals(seconds * SECOND, valid(text).workload().timeout());
    }
}
