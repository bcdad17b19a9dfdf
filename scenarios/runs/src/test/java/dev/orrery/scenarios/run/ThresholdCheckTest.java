package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.MetricValues;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Five seconds of three servers in two zones. The leader crashes after two seconds. */
final class ThresholdCheckTest {

    private static List<Threshold> thresholds(String keys) {
        String text = """
                name: limits
                system: {name: raft-kv, nodes: [{name: n1, zone: west}, {name: n2, zone: west}, {name: n3, zone: west}]}
                duration: 5s
                network: {distances: [{between: [west, east], latency: 40ms}]}
                workload: {name: register, clients: 8, rate: 50/s, zones: [west, east]}
                faults:
                  - kill: {target: {role: leader}, restart-after: 1s}
                    at: 2s
                """ + keys;
        return run(text);
    }

    private static List<Threshold> run(String text) {
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("limits", text).scenario());
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.LEAN)
                .result()
                .thresholds();
    }

    private static long nanos(Threshold threshold) {
        return Durations.parse(threshold.value());
    }

    @Test
    void latencyIsLimitedInEachZone() {
        List<Threshold> zones = thresholds("""
                thresholds: {op-latency.p50: [{limit: "< 20ms", zone: west}, {limit: "< 20ms", zone: east}]}
                """);
        assertEquals("op-latency.p50 in zone west", zones.get(0).name());
        assertEquals(
                List.of(Verdict.PASS, Verdict.FAIL),
                zones.stream().map(Threshold::verdict).toList());
        assertTrue(nanos(zones.get(1)) >= 80_000_000, zones::toString);
    }

    @Test
    void outageOutsideTheMeasuredTimeDoesNotCount() {
        List<Threshold> times = thresholds("""
                thresholds: {unavailable: ["< 100ms", {limit: "< 100ms", from: 500ms, until: 1900ms}, {limit: "< 100ms", from: 3s}]}
                """);
        assertEquals(
                List.of("unavailable", "unavailable from 500ms until 1.9s", "unavailable from 3s on"),
                times.stream().map(Threshold::name).toList());
        assertEquals(
                List.of(Verdict.FAIL, Verdict.PASS, Verdict.PASS),
                times.stream().map(Threshold::verdict).toList());
    }

    @Test
    void warmUpExcludesTheFirstElection() {
        String limits = "thresholds: {leader-elected: \"<= 9\", op-latency.max: {limit: \"< 9s\", until: 1900ms}}\n";
        List<Threshold> cold = thresholds(limits);
        List<Threshold> warm = thresholds("warm-up: 1s\n" + limits);
        assertEquals(List.of("2", "1"), List.of(cold.get(0).value(), warm.get(0).value()));
        assertTrue(nanos(warm.get(1)) < nanos(cold.get(1)), () -> warm + " " + cold);
    }

    @Test
    void timeWithoutOperationsIsInconclusive() {
        List<Threshold> late = thresholds("thresholds: {op-latency.p99: {limit: \"< 1s\", from: 5s}}\n");
        assertEquals(Verdict.INCONCLUSIVE, late.get(0).verdict());
    }

    @Test
    void operationsThatWaitForEverExceedALatency() {
        List<Threshold> unanswered = thresholds("""
                  - kill: {target: {mode: all}}
                    at: 3500ms
                thresholds: {op-latency.p99: {limit: "< 400ms", from: 4s}, op-latency.p01: {limit: "< 1m", from: 4500ms}}
                """);
        assertEquals(Verdict.FAIL, unanswered.get(0).verdict(), unanswered::toString);
        assertEquals(Verdict.FAIL, unanswered.get(1).verdict(), unanswered::toString);
    }

    @Test
    void clientThatWasKilledWaitsForNothing() {
        List<Threshold> killed = thresholds("""
                  - pause: {target: {mode: all}}
                    at: 3500ms
                    for: 100ms
                  - kill: {target: {nodes: [c1, c2]}}
                    at: 3550ms
                thresholds: {op-latency.max: {limit: "< 800ms", from: 3400ms}}
                """);
        assertEquals(Verdict.PASS, killed.get(0).verdict(), killed::toString);
    }

    @Test
    void leaderThatDoesNotKnowItsSuccessorIsMeasured() {
        List<Threshold> leaders = thresholds("""
                  - partition: {target: {role: leader}}
                    at: 3500ms
                    for: 1s
                thresholds: {several-leaders: [{limit: "< 200ms", until: 3400ms}, "< 200ms"]}
                """);
        assertEquals(
                List.of(Verdict.PASS, Verdict.FAIL),
                leaders.stream().map(Threshold::verdict).toList(),
                leaders::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pause: {target: leader}, at: 4s, for: 5s        | several-leaders: "< 2s"                 | FAIL
            partition: {target: leader}, at: 2s, for: 1s    | several-leaders: "< 2s"                 | PASS
            partition: {target: follower}, at: 4s, for: 5s  | replica-lag: "< 2s"                     | FAIL
            partition: {target: follower}, at: 2s, for: 1s  | replica-lag: "< 2s"                     | PASS
            partition: {target: follower}, at: 1s, for: 3s  | replica-lag: {limit: "< 1s", until: 3s} | FAIL
            partition: {target: follower}, at: 3s, for: 2s  | replica-lag: {limit: "< 1s", until: 3s} | PASS
            partition: {target: n1}, at: 0s, for: 9s        | replica-lag: "< 2s"                     | FAIL
            remove-node: {target: follower}, at: 1s         | replica-lag: "< 1s"                     | PASS
            add-node: {}, at: 3s                            | replica-lag: "< 1s"                     | PASS
            """)
    void lagAndOverlapCountAtTheEdgesOfTheMeasuredPeriod(String fault, String limit, Verdict expected) {
        for (String system : fault.contains("-node") ? List.of("raft-kv") : List.of("raft-kv", "multi-paxos-kv")) {
            List<Threshold> found = run(
                    "{name: edge, system: {name: %s, nodes: 3}, duration: 5s, workload: register, faults: [{%s}], thresholds: {%s}}"
                            .formatted(system, fault, limit));
            assertEquals(expected, found.get(0).verdict(), () -> system + ", seed 1: " + found);
        }
    }

    @Test
    void holderThatDoesNotLookAtItsLeaseIsMeasured() {
        String paused = """
                name: paused
                system: {name: raft-lock, servers: 3, options: {lease: 1s, checks-lease: %s}}
                duration: 10s
                workload: {name: critical-section, clients: 2, options: {length: 2s}, timeout: 5s}
                faults: [{partition: {target: {reporter: true}}, when: {event: lock-acquired}, for: 4s}]
                checks: [term-monotonic]
                thresholds: {several-holders: "< 10ms"}
                """;
        assertEquals(Verdict.FAIL, run(paused.formatted(false)).get(0).verdict());
        assertEquals(Verdict.PASS, run(paused.formatted(true)).get(0).verdict());
    }

    @Test
    void clientsKeepToADeadConnectionUntilTheyNoticeIt() {
        String dead = """
                name: dead
                system: {name: raft-kv, nodes: 3}
                duration: 10s
                workload: {name: register, clients: 4, rate: 50/s, driver: {keepalive-timeout: %s}}
                faults: [{kill: {target: {role: leader}}, at: 3s}]
                thresholds: {unavailable: "< 2s"}
                """;
        assertEquals(Verdict.FAIL, run(dead.formatted("5s")).get(0).verdict());
        assertEquals(Verdict.PASS, run(dead.formatted("1s")).get(0).verdict());
    }

    @Test
    void replicaIsBehindWhileItLacksCommittedCommands() {
        List<Threshold> lag = thresholds("""
                  - partition: {target: {role: follower}}
                    at: 3500ms
                    for: 1s
                thresholds: {replica-lag: [{limit: "< 500ms", until: 3400ms}, "< 500ms"]}
                """);
        assertEquals(
                List.of(Verdict.PASS, Verdict.FAIL),
                lag.stream().map(Threshold::verdict).toList(),
                lag::toString);
    }

    @Test
    void hundredthPercentileIsTheMaximum() {
        List<Threshold> found =
                thresholds("thresholds: {op-latency.max: < 1us, op-latency.p100: < 1us, latency.p1000: < 1us}");
        assertEquals(1, found.stream().map(Threshold::value).distinct().count(), () -> "seed 1: " + found);
    }

    @ParameterizedTest
    @CsvSource({"3, PASS", "6, INCONCLUSIVE"})
    void leadersOfDifferentGroupsDoNotOverlap(int nodes, Verdict expected) {
        List<Threshold> found = run("{name: groups, system: {name: raft-txn, nodes: " + nodes
                + "}, duration: 1s, workload: list-append, thresholds: {several-leaders: < 100ms}}");
        assertEquals(expected, found.get(0).verdict(), () -> "seed 1: " + found);
    }

    @ParameterizedTest
    @CsvSource({"> 3s, '', PASS", "> 1s, '', PASS", "< 1s, '', FAIL", "> 3s, ', for: 500ms', FAIL"})
    void outageIsFollowedUntilItDecidesALimit(String limit, String end, Verdict verdict) {
        assertEquals(verdict, run("""
                name: limits
                system: raft-kv
                workload: {name: register, rate: 50/s}
                duration: 5s
                faults: [{kill: all, at: 3s%s}]
                thresholds: {unavailable: "%s"}
                """.formatted(end, limit)).get(0).verdict());
    }

    @Test
    void operationNamedAllHasItsOwnLatency() {
        Request all = new Request(0, "c1", "all", null, 0, 0, 9, 99, 0, Request.Outcome.OK, 1);
        Request get = new Request(1, "c2", "get", null, 0, 0, 1, 99, 0, Request.Outcome.OK, 1);
        assertEquals(List.of(all), MetricValues.timed(RequestLedger.of(List.of(all, get), 10), "all"));
    }
}
