package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.Harm;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.WaitShare;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.latency.Wait.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios whose periods, waits and facts are known in advance. The seed is 1. */
final class ImpactCasesTest {
    private static final long SECOND = 1_000_000_000;
    private static final String RAFT =
            "system: raft-kv\nduration: 7s\nwarm-up: 1s\nworkload: {name: register, rate: 20/s}\n";
    private static final String POOL =
            "system: {name: load-balancer, nodes: 3}\nduration: 6s\nworkload: {name: requests, rate: 30/s}\n";

    private static final String LOCK = """
            system: {name: redlock, servers: 3, options: {ttl: 2s}}
            duration: 20s
            workload: {name: critical-section, clients: 3, rate: %d/s, timeout: %ds, options: {length: 100ms}}
            faults: [{%s, at: 6s, for: 8s}]
            thresholds: {unavailable: "< 500ms"}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kill: n2 | LOST | n2 | down",
                "pause: n2 | QUEUED | n2 | paused",
                "partition: {between: [proxy-1, n2]} | PARTITION | n2 | backend",
                "stop: proxy-1 | REFUSED | proxy-1 | down",
                "delay: {by: 200ms, target: n2, peers: all} | TRANSIT | n2 | backend"
            })
    void waitIsFollowedThroughAProxy(String fault, Kind kind, String node, String role) {
        WaitShare most = harm(run(POOL + "faults: [{%s, at: 2s, for: 3s}]".formatted(fault)), 1)
                .waits()
                .get(0);
        assertEquals(List.of(kind, node, role), List.of(most.kind(), most.node(), most.role()));
    }

    @Test
    void proxyWithoutServersRejectsRequests() {
        WaitShare most = harm(run(POOL + "faults: [{stop: [n1, n2, n3], at: 2s}]"), 1)
                .waits()
                .get(0);
        assertEquals(List.of(Kind.REJECTED, "proxy-1"), List.of(most.kind(), most.node()));
    }

    @Test
    void longBackoffIsNotChargedToTheLostMessage() {
        String driver =
                "/s, timeout: 5s, driver: {attempt-timeout: 100ms, retry: {initial-backoff: 2s, max-backoff: 2s, jitter: none}}}";
        assertEquals(
                Kind.BACKOFF,
                harm(run(RAFT.replace("/s}", driver) + "faults: [{kill: leader, at: 2s}]"), 1)
                        .waits()
                        .get(0)
                        .kind());
    }

    @Test
    void stalledDisksLeaveTheLeaderWithoutAResponse() {
        WaitShare most = harm(run(RAFT + "faults: [{disk-stall: {target: {mode: all}}, at: 2s, for: 3s}]"), 1)
                .waits()
                .get(0);
        assertEquals(Kind.UNANSWERED, most.kind());
    }

    @Test
    void runWithoutHarmHasNone() {
        RunResult result = run(RAFT + "faults: [{delay: 1ms, at: 2s, for: 1s}]");
        assertTrue(result.impact().periods().stream().allMatch(period -> period.harm() == null));
    }

    @Test
    void requestsInFlightCountForTheFaultThatStoppedThem() {
        RunResult result = run(RAFT + "faults: [{delay: 40ms, at: 2s, for: 4s}, {pause: all, at: 4s, for: 2s}]");
        assertEquals(
                List.of(false, false, true),
                result.impact().periods().stream()
                        .limit(3)
                        .map(period -> period.missed() > 0)
                        .toList());
    }

    @Test
    void requestsThatOneFaultStoppedStayWithItWhenAnotherStarts() {
        String text = RAFT.replace("/s}", "/s, timeout: 10s}")
                + "faults: [{pause: all, at: 2s, for: 2s}, {delay: 1ms, at: 4s}]";
        assertEquals(40.0, (double) run(text).impact().periods().get(1).slow(), 5);
    }

    @Test
    void newServerEndsTheSlowRequests() {
        RunResult result = run("""
                system: {name: load-balancer, nodes: 3, options: {policy: least-connections}}
                duration: 16s
                cpu: {cores: 1, service-time: 10ms}
                workload: {name: requests, rate: 330/s}
                faults: [{add-node: {}, at: 6s}]
                """);
        // The backlog of 180 requests shrinks by 70 each second, and 50 of them are a slow wait.
        assertEquals(
                1.85,
                requireNonNull(result.impact().periods().get(1).recoveredAfter())
                                .nanos()
                        / 1e9,
                0.15);
    }

    @Test
    void failuresBeforeANewServerStayBeforeIt() {
        RunResult result = run("""
                system: {name: load-balancer, nodes: 2, options: {policy: least-connections}}
                duration: 10s
                cpu: {cores: 1, service-time: 10ms}
                workload: {name: requests, rate: 240/s}
                faults: [{add-node: {}, at: 6s}]
                """);

        assertEquals(6, harm(result, 0).last() / 1e9, 0.05);
        assertTrue(harm(result, 1).first() >= 6 * SECOND);
    }

    @Test
    void steadySlowdownHasNoRecovery() {
        assertTrue(requireNonNull(run(RAFT + "faults: [{delay: 55ms, at: 2s, for: 3s}]")
                        .impact()
                        .periods()
                        .get(1)
                        .recoveredAfter())
                .atLeast());
    }

    @Test
    void responseThatEndsAnOutageIsARecovery() {
        ImpactPeriod period = run(RAFT + "faults: [{kill: leader, at: 2s}]")
                .impact()
                .periods()
                .get(1);
        assertEquals(
                (double) requireNonNull(period.outage()).nanos(),
                (double) requireNonNull(period.recoveredAfter()).nanos(),
                SECOND / 20.0);
    }

    @Test
    void outageUntilTheEndHasNoRecovery() {
        assertTrue(requireNonNull(run(RAFT + "faults: [{kill: all, at: 2s}]")
                        .impact()
                        .periods()
                        .get(1)
                        .recoveredAfter())
                .atLeast());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "6, 1", "2, 2"})
    void cutOffContenderIsNoTotalOutage(int rate, int timeout) {
        RunResult result = run(LOCK.formatted(rate, timeout, "partition: {between: [c1, [n1, n2]]}"));
        assertEquals(List.of(), result.outages());
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "6, 1", "2, 10"})
    void deadMajorityIsATotalOutage(int rate, int timeout) {
        assertEquals(
                Verdict.FAIL,
                run(LOCK.formatted(rate, timeout, "pause: [n1, n2]"))
                        .thresholds()
                        .get(0)
                        .verdict());
    }

    @Test
    void clientsWithOneLostRequestEachStillShowAnOutage() {
        RunResult result = run("""
                system: {name: raft-kv, nodes: 3, options: {election-timeout: 2s..3s, heartbeat: 200ms}}
                duration: 20s
                warm-up: 5s
                workload: {name: register, clients: 200, rate: 10/s, timeout: 5s, driver: {attempt-timeout: 5s}}
                faults: [{pause: leader, at: 10s, for: 6s}]
                thresholds: {unavailable: "< 2s"}
                """);

        assertEquals(Verdict.FAIL, result.thresholds().get(0).verdict());
    }

    @Test
    void backlogThatWasOverdueBeforeAFaultStaysBeforeIt() {
        RunResult result = run("""
                system: raft-kv
                duration: 16s
                workload: {name: register, clients: 3, rate: 100/s}
                faults: [{partition: {between: [c1, [n1, n2, n3]]}, at: 5s, for: 10s}, {pause: all, at: 9s, for: 1500ms}]
                """);

        assertEquals(9, harm(result, 2).first() / 1e9, 0.05);
    }

    @Test
    void cutOffContenderIsNamed() {
        assertEquals(
                List.of("c1"),
                harm(run(LOCK.formatted(2, 1, "partition: {between: [c1, [n1, n2]]}")), 1)
                        .clients());
    }

    @Test
    void cutOffContenderHidesNoOutageOfTheOthers() {
        RunResult result =
                run(LOCK.formatted(6, 1, "pause: [n2, n3], at: 9s, for: 2s}, {partition: {between: [c1, [n1, n2]]}"));
        assertEquals(2, result.outages().get(0).length() / 1e9, 0.4);
    }

    @Test
    void outageCountsOnceForAllZones() {
        RunResult result = run("""
                system: {name: raft-kv, nodes: {count: 3, zones: [a, b, c]}, options: {election-timeout: 1s}}
                duration: 14s
                warm-up: 4s
                network: {latency: 20ms..60ms}
                workload: {name: register, zones: [a, b, c], rate: 9/s, timeout: 5s}
                faults: [{stop: leader, at: 6s}]
                """);
        assertEquals(1, ZoneOutages.andOverall(result).size());
    }

    @Test
    void nodeThatIsDownHasNoRole() {
        RunResult first = run(RAFT + "faults: [{kill: leader, at: 2s}]");
        String dead = first.plan().steps().get(0).nodes().get(0);
        RunResult result = run(RAFT + "faults: [{kill: leader, at: 2s}, {replace-node: %s, at: 4s}]".formatted(dead));
        assertEquals("replace-node " + dead, result.plan().steps().get(1).label());
    }

    @Test
    void timeWithoutALeaderStartsWhenTheServersStop() {
        RunResult result = run("""
                system: {name: raft-lock, servers: 3, options: {lease: 2s}}
                duration: 12s
                workload: {name: leader-election, clients: 2}
                faults: [{stop: [n1, n2, n3], at: 3s, for: 5s}]
                """);
        Fact vacancy = result.impact().facts().stream()
                .filter(fact -> fact.what().equals("no node was leader"))
                .findFirst()
                .orElseThrow();
        assertEquals(3 * SECOND, vacancy.from());
        assertEquals(8.2, vacancy.until() / 1e9, 0.2);
    }

    @Test
    void faultAtTheEndOfTheRunHasNoPeriod() {
        RunResult result = run(RAFT + "faults: [{pause: leader, every: {period: 5s, first: 2s}, for: 1s}]");
        assertEquals(
                List.of(0L, 2 * SECOND),
                result.impact().periods().stream().map(ImpactPeriod::from).toList());
    }

    private static Harm harm(RunResult result, int period) {
        return requireNonNull(result.impact().periods().get(period).harm(), result.impact()::toString);
    }

    private static RunResult run(String text) {
        return FaultCostTest.run(text, 1);
    }
}
