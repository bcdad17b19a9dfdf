package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.LockRuns.ALWAYS;
import static dev.orrery.scenarios.run.LockRuns.SECOND;
import static dev.orrery.scenarios.run.LockRuns.bundled;
import static dev.orrery.scenarios.run.LockRuns.run;
import static dev.orrery.scenarios.run.LockRuns.subject;
import static dev.orrery.scenarios.run.LockRuns.thresholds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.wording.ImpactReport;
import dev.orrery.scenarios.compare.Comparison;
import dev.orrery.scenarios.compare.ComparisonState;
import dev.orrery.scenarios.compare.Difference;
import dev.orrery.scenarios.compare.PairedRuns;
import dev.orrery.scenarios.compare.Variant;
import dev.orrery.scenarios.compare.VariantResult;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.exhibit.LockTerm.End;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The metrics of leader elections with seed 1, against times calculated from the settings. */
final class LeaderElectionTest {
    private static final String CENTRAL = "central-lock, servers: 1, options: {lease: 3s}";
    private static final String KILL = "faults: [{kill: {target: {role: holder}}, at: 5500ms}]\n";

    private static RunResult elect(String system, String more) {
        return run("""
                name: election
                system: {name: %s}
                duration: 15s
                workload: {name: leader-election, clients: 3}
                %s
                """.formatted(system, more));
    }

    private static Leadership leaders(RunResult result) {
        return (Leadership) Objects.requireNonNull(result.lock());
    }

    private static List<End> ends(RunResult result) {
        return leaders(result).terms().stream().map(LockTerm::end).toList();
    }

    private static void assertTakeover(double min, double max, RunResult result) {
        double seconds =
                leaders(result).longestTakeover(0, ALWAYS).orElseThrow().nanos() / SECOND;
        assertTrue(min <= seconds && seconds <= max, seconds + "s");
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void waitingForAHealthyLeaderIsNoOutage(String system) {
        RunResult result = elect(system, "clock: {drift: 1000ppm}");
        assertEquals(Verdict.PASS, result.outcome().verdict());
        assertEquals(List.of(End.NONE), ends(result));
        assertEquals(List.of(), result.outages());
        assertEquals(0, result.operations().fail());
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void standbyTakesOverOneLeaseAfterTheLastRenewal(String system) {
        RunResult result = elect(system, KILL);
        assertEquals(List.of(End.KILLED, End.NONE), ends(result));
        // The last renewal is at most 1s old. raft-lock adds up to three intervals of 300ms, and a poll.
        assertTakeover(2, 4, result);
    }

    @Test
    void pauseWithinTheLeaseIsNoFailure() {
        assertEquals(
                List.of(End.NONE),
                ends(elect(CENTRAL, "faults: [{pause: {target: {role: holder}}, at: 5500ms, for: 1s}]")));
    }

    @Test
    void partitionedLeaderFailsWhenThePartitionStarts() {
        RunResult result = elect(
                CENTRAL.replace("}", ", checks-lease: true}"),
                "faults: [{partition: {target: {role: holder}}, at: 5500ms, for: 6s}]");
        assertEquals(List.of(End.PARTITIONED, End.NONE), ends(result));
        // Renewed at 5s, so the lease ends at 8s.
        assertTakeover(2.5, 2.52, result);
        assertEquals(0, leaders(result).twoLeaders(0, ALWAYS));
    }

    private static RunResult withoutTheStore(boolean checksLease, String length) {
        return run("""
                name: disconnected
                system: {name: redlock, servers: 1, options: {ttl: 30s, renewal-interval: 10s, checks-lease: %s}}
                duration: 90s
                workload: {name: leader-election, clients: 2}
                faults: [{partition: {groups: [[c2, n2], [c1, n1, n2]]}, at: 15s, for: %s}]
                """.formatted(checksLease, length));
    }

    @Test
    void partitionFromTheStoreCountsFromItsStartButTheOutageDoesNot() {
        RunResult result = withoutTheStore(true, "60s");
        assertEquals(List.of(End.DISCONNECTED, End.NONE), ends(result));
        // Renewed at 10s, so the key expires at 40s, and the standby retries within 200ms.
        assertTakeover(25, 25.3, result);
        assertEquals(List.of(), leaders(result).needlessLosses(0, ALWAYS));
        assertEquals(
                List.of(39L),
                result.outages().stream()
                        .map(outage -> (long) (outage.from() / SECOND))
                        .toList());
    }

    @Test
    void partitionFromTheStoreWithinTheLeaseIsNoFailure() {
        assertEquals(List.of(End.NONE), ends(withoutTheStore(true, "2s")));
    }

    @Test
    void workThatTheEndOfTheRunInterruptsIsNoOutage() {
        assertEquals(List.of(), withoutTheStore(false, "60s").outages());
    }

    @Test
    void overlapIsMeasuredPastTheDuration() {
        String frozen = "faults: [{pause: {role: holder}, at: 5500ms, for: 1m}]\nchecks: [fencing-monotonic]\n";
        assertEquals(
                List.of(Verdict.FAIL, Verdict.FAIL),
                thresholds(elect(CENTRAL, frozen + "thresholds: {several-holders: [\"< 10s\", \"< 1s\"]}")));
    }

    @Test
    void leaderKeepsItsLockAndLosesNoUpdateWhileTheResourceIsSlow() {
        RunResult result = elect(CENTRAL, "faults: [{pause: {target: {nodes: [n2]}}, at: 5500ms, for: 4s}]");
        assertEquals(Verdict.PASS, result.outcome().verdict());
        assertEquals(List.of(End.NONE), ends(result));
    }

    @Test
    void takeoverThresholdPassesAndFails() {
        assertEquals(
                List.of(Verdict.PASS, Verdict.FAIL),
                thresholds(elect(CENTRAL, KILL + "thresholds: {takeover: [\"< 3s\", \"< 2s\"]}")));
    }

    @Test
    void takeoverThresholdIsInconclusiveWithoutAFailure() {
        assertEquals(List.of(Verdict.INCONCLUSIVE), thresholds(elect(CENTRAL, "thresholds: {takeover: \"< 3s\"}")));
    }

    @Test
    void lateTakeoverIsMeasuredToItsEnd() {
        String late = KILL.replace("5500ms", "13500ms");
        assertEquals(
                List.of(Verdict.PASS, Verdict.FAIL),
                thresholds(elect(CENTRAL, late + "thresholds: {takeover: [\"< 3s\", \"< 1s\"]}")));
    }

    @Test
    void comparisonFindsALongerLeaseWorse() {
        String text = "name: lease\nsystem: {name: " + CENTRAL
                + "}\nnetwork: {latency: 1ms..5ms}\nduration: 15s\nworkload: {name: leader-election}\n" + KILL;
        List<Variant> variants =
                List.of(new Variant("short", subject(text)), new Variant("long", subject(text.replace("3s", "6s"))));
        VariantResult result = PairedRuns.compare(
                        new ComparisonState(variants, SeedRange.parse("12")),
                        1,
                        Long.MAX_VALUE,
                        Progress.NONE,
                        () -> {})
                .results()
                .get(0);
        assertTrue(result.differences().stream()
                .filter(row -> row.words().equals("worse"))
                .anyMatch(each -> each.measure().name().equals("takeover")));
    }

    @ParameterizedTest
    @CsvSource({"20s, 60s, worse, false", "3s, 60s, worse, false", "60s, 3s, better, false"})
    void comparisonTreatsAnUnfinishedTakeoverAsALowerBound(
            String first, String second, String metric, boolean isInconclusive) {
        String text = "name: lease\nsystem: {name: " + CENTRAL
                + "}\nnetwork: {latency: 1ms..5ms}\nduration: 15s\nworkload: {name: leader-election}\n" + KILL;
        List<Variant> variants = List.of(
                new Variant(first, subject(text.replace("3s", first))),
                new Variant(second, subject(text.replace("3s", second))));
        ComparisonState state = new ComparisonState(variants, SeedRange.parse("12"));
        Comparison comparison = PairedRuns.compare(state, 1, Long.MAX_VALUE, Progress.NONE, () -> {});
        assertEquals(
                List.of(metric, metric),
                comparison.results().get(0).differences().stream()
                        .filter(each -> List.of("takeover", "unavailable")
                                .contains(each.measure().name()))
                        .map(Difference::words)
                        .toList());
        assertEquals(isInconclusive, comparison.results().get(0).words().equals("inconclusive"));
        assertEquals(state.text(), ComparisonState.read(state.text(), state).text());
    }

    @ParameterizedTest
    @CsvSource({"kill, 0", "pause, 1"})
    void lossIsNeedlessOnlyIfTheLockServersAreUp(String fault, int needless) {
        RunResult result = elect(CENTRAL, "faults: [{" + fault + ": {node: n1}, at: 5500ms, for: 6s}]");
        assertEquals(needless, leaders(result).needlessLosses(0, ALWAYS).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"redisson-watchdog", "shedlock"})
    void resultFileKeepsTheTermsAndPeriods(String name) throws IOException {
        RunResult result = run(bundled(name));
        StringWriter out = new StringWriter();
        ResultJson.DOCUMENT.write(new ResultDocument(result, ""), out);
        assertEquals(
                Objects.requireNonNull(result.lock()),
                ResultJson.DOCUMENT.read(out.toString()).result().lock());
    }

    @Test
    void restartedLeaderWaitsLikeAnyStandby() {
        RunResult result = elect(CENTRAL, KILL.replace("holder}}", "holder}, restart-after: 100ms}"));
        assertEquals(List.of(End.KILLED, End.NONE), ends(result));
        assertEquals(0, result.operations().fail());
    }

    @Test
    void rateIsReportedAsWithoutEffect() {
        ScenarioReader.Reading reading =
                ScenarioReader.read("rate", bundled("consul-session").replace("clients: 3", "rate: 5/s"));
        assertTrue(reading.problems().toString().contains("'rate' has no effect"), reading.problems()::toString);
    }

    @Test
    void kubernetesLeaderGivesUpAtTheRenewDeadline() {
        RunResult result = run(bundled("kubernetes-lease") + "thresholds: {needless-losses: \"<= 0\"}");
        assertEquals(List.of(End.EXPIRED, End.KILLED, End.NONE), ends(result));
        // The first renewal in the stall is sent from 20s to 22s, and has 10s.
        assertEquals(31, leaders(result).terms().get(0).until() / SECOND, 1);
        // A lease of 15s since a renewal up to 2s earlier, plus up to 300ms and a poll of 2s.
        assertTakeover(13, 17.3, result);
        assertEquals(List.of(Verdict.FAIL), thresholds(result));
    }

    @Test
    void longerKubernetesLeaseSurvivesTheStall() {
        RunResult result = run(bundled("kubernetes-lease")
                        .replace("lease: 15s, renewal-timeout: 10s", "lease: 60s, renewal-timeout: 40s")
                + "thresholds: {needless-losses: \"<= 0\"}");
        assertEquals(List.of(Verdict.PASS), thresholds(result));
        assertTakeover(58, 62.3, result);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-lock", "raft-lease-lock"})
    void leaderThatGivesUpDoesNotViolateLeaseKept(String system) {
        RunResult result = elect(
                system + ", nodes: 4, options: {lease: 6s, renewal-timeout: 500ms, poll: 100ms}",
                "faults: [{pause: {target: {nodes: [n1, n2, n3]}}, at: 3s, for: 3s}]");
        assertEquals(End.EXPIRED, ends(result).get(0));
        assertEquals(Verdict.PASS, result.outcome().verdict());
    }

    @Test
    void consulTakeoverNeedsTwiceTheTtlAndTheLockDelay() {
        // Renewed between 30s and 31s; then 30s + 15s, up to 400ms and a poll of 5s.
        assertTakeover(44, 50.4, run(bundled("consul-session")));
    }

    @Test
    void shorterConsulSessionHalvesTheTakeover() {
        String fixed = bundled("consul-session")
                .replace(
                        "lease: 30s, renewal-interval: 7500ms, lock-delay: 15s",
                        "lease: 20s, renewal-interval: 5s, lock-delay: 1s");
        assertTakeover(20, 26.4, run(fixed));
    }

    @Test
    void redissonHasTwoLeadersFromTheExpiryUntilThePauseEnds() {
        RunResult result = run(bundled("redisson-watchdog"));
        assertTrue(result.outcome().expected());
        // Renewed at 20s, so the key expires at 50s, and the standby retries within 200ms. The pause lasts from 25.5s
        // to 65.5s.
        assertTakeover(24.5, 24.8, result);
        assertEquals(15.35, leaders(result).twoLeaders(0, ALWAYS) / SECOND, 0.15);
    }

    @Test
    void fencingSavesTheUpdatesOfTwoLeaders() {
        RunResult result = run(bundled("redisson-watchdog")
                .replace("renewal-interval: 10s}", "renewal-interval: 10s, fencing: true}")
                .replace(
                        "expect: mutual-exclusion-at-resource",
                        "thresholds: {several-holders: [\"< 15.6s\", \"> 15.1s\"]}"));
        assertEquals(Verdict.PASS, result.outcome().verdict());
    }

    @Test
    void outageOfACriticalSectionStartsWhenItsHolderIsKilled() {
        List<Outage> outages = run("""
                name: standby-waits
                system: {name: raft-lock, servers: 3, options: {lease: 15s, lock-delay: 15s, poll: 1s}}
                duration: 2m
                workload: {name: critical-section, clients: 2, think: 1s, timeout: 10m, options: {length: 5m, patience: 10m}}
                faults: [{kill: {target: {role: holder}}, at: 30s}]
                """).outages();
        assertEquals(1, outages.size());
        assertEquals(30, outages.get(0).from() / SECOND);
        assertEquals(30.3, outages.get(0).length() / SECOND, 0.05);
        assertTrue(outages.get(0)
                .reason()
                .contains("lease is 15s, plus up to 4.5s for 'expiry-interval', followed by a lock delay of 15s"));
    }

    @ParameterizedTest
    @CsvSource({"leader-election, false", "critical-section, true"})
    void zonesDoNotShowTheWaitOfAStandby(String workload, boolean showsWaits) {
        Table zones = new ImpactReport(run("""
                name: zones
                system: {name: central-lock, servers: [{name: n1, zone: east}], resource: {name: n2, zone: west}}
                workload: {name: %s, zones: {east: 1, west: 1}}
                duration: 5s
                """.formatted(workload)), 1).periods(false);

        assertEquals(showsWaits, zones.columns().contains("acquire p99"));
    }
}
