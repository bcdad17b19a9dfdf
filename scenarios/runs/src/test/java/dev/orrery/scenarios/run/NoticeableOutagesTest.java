package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class NoticeableOutagesTest {
    private static final long SECOND = 1_000_000_000;
    private static final String SLOW = """
        name: slow
        system: {name: raft-kv, nodes: 3, options: {election-timeout: 1s}}
        duration: 30s
        warm-up: 3s
        workload: {name: register, %s}
        faults: [%s]
        """;

    private static List<Outage> outages(String faults) throws IOException {
        String text = """
            name: outages
            system: {name: raft-kv, nodes: 3}
            duration: 8s
            workload: {name: register, clients: 3, rate: 50/s}
            """ + faults;
        return outagesOf(text);
    }

    private static List<Outage> outagesOf(String text) throws IOException {
        return resultOf(text).outages();
    }

    private static RunResult resultOf(String text) throws IOException {
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("outages", text).scenario());
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result();
    }

    @Test
    void lostMajorityIsAnOutageUntilThereIsALeaderAgain() throws IOException {
        List<Outage> outages = outages("""
            faults:
              - kill: {target: {nodes: [n1, n2]}, restart-after: 3s}
                at: 2s
            """);
        assertEquals(1, outages.size(), outages::toString);
        Outage outage = outages.get(0);
        assertEquals(List.of("f1"), outage.faults());
        assertTrue(outage.from() >= 1.9 * SECOND && outage.from() <= 2.1 * SECOND, outage::toString);
        assertTrue(outage.length() >= 3 * SECOND, outage::toString);
        assertTrue(outage.end().matches(".*ms after n[123] became leader"), outage::toString);
        assertTrue(outage.reason().contains("2s to 5s, only 1 of 3 voters ran"), outage::toString);
        assertTrue(outage.isTotal());
    }

    @Test
    void outageMayLastToTheEndOfTheRun() throws IOException {
        List<Outage> outages = outages("""
            faults:
              - pause: {target: {nodes: [n1, n2]}}
                at: 2s
            """);
        assertEquals("with the run", outages.get(outages.size() - 1).end());
    }

    @Test
    void recoveryIsUnknownIfTheLoadEndsFirst() throws IOException {
        List<Outage> outages = outagesOf("""
            name: early
            system: raft-kv
            duration: 6s
            workload: {name: register, clients: 1, think: 3s, timeout: 1s}
            faults: [{pause: all, at: 2s, for: 3s}]
            """);
        assertTrue(outages.get(0).end().endsWith("unknown"), outages::toString);
    }

    @Test
    void firstElectionAndUsualLatencyAreNotOutages() throws IOException {
        assertEquals(List.of(), outages(""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "clients: 4, rate: 100/s  | delay: {by: 50ms, jitter: 20ms}",
                "clients: 50, rate: 100/s | delay: {by: 50ms, jitter: 20ms}",
                "clients: 1, think: 5ms   | delay: {by: 50ms, jitter: 20ms}",
                "clients: 3, think: 5ms   | delay: {by: 100ms}"
            })
    void delayIsNoOutage(String load, String fault) throws IOException {
        List<Outage> outages = outagesOf(SLOW.formatted(load, "{" + fault + ", at: 12s, for: 5s}"));
        assertEquals(List.of(), outages);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"delay: {by: 10ms} | PASS", "delay: {by: 50ms} | FAIL", "pause: {target: {mode: all}} | FAIL"})
    void thresholdCountsEveryGapBetweenResponses(String fault, Verdict verdict) throws IOException {
        String text = SLOW.formatted("clients: 4, rate: 100/s", "{" + fault + ", at: 12s, for: 2s}")
                + "thresholds: {unavailable: \"< 50ms\"}\n";
        assertEquals(verdict, resultOf(text).thresholds().get(0).verdict());
    }

    @ParameterizedTest
    @CsvSource({"600, 610", "3000, 3010"})
    void seriesOfStallsIsNotSlowness(int millis, int period) throws IOException {
        String pauses = "{pause: {target: {mode: all}}, every: {period: %dms, first: 5s, times: 6}, for: %dms}";
        RunResult result =
                resultOf(SLOW.formatted("clients: 4, rate: 20/s, timeout: 10s", pauses.formatted(period, millis))
                        + "thresholds: {unavailable: \"< 500ms\"}\n");
        assertEquals(Verdict.FAIL, result.thresholds().get(0).verdict());
        assertTrue(result.outages().stream().filter(Outage::isTotal).count() >= 3, result.outages()::toString);
    }

    @Test
    void outageAmongSlowResponsesIsFound() throws IOException {
        List<Outage> outages = outagesOf(
                SLOW.formatted(
                        "clients: 4, rate: 100/s",
                        "{delay: {by: 50ms}, at: 12s, for: 5s}, {pause: {target: {nodes: [n1, n2, n3]}}, at: 14s, for: 600ms}"));
        assertEquals(
                List.of(List.of("f1", "f2")),
                outages.stream().map(Outage::faults).toList(),
                outages::toString);
    }

    @Test
    void outagesWithOneResponseBetweenThemAreBothFound() throws IOException {
        String pause = "{pause: {target: {nodes: [n1, n2, n3]}}, at: %sms, for: 500ms}";
        List<Outage> outages = outagesOf(
                SLOW.formatted("clients: 4, think: 5ms", pause.formatted(5000) + ", " + pause.formatted(5508)));
        assertEquals(2, outages.size(), outages::toString);
    }

    @Test
    void faultThatBeginsDuringAnOutageIsNotItsCause() throws IOException {
        List<Outage> outages = outages("""
            faults:
              - pause: {target: {nodes: [n1, n2]}}
                at: 2s
                for: 3s
              - kill: {target: {nodes: [n3]}, restart-after: 1s}
                at: 3s
            """);
        assertEquals(List.of("f1"), outages.get(0).faults(), outages::toString);
    }

    @Test
    void keyIsNotUnavailableWhileNobodyAsksForIt() throws IOException {
        String text = """
            name: rare-keys
            system: {name: dynamo-kv, nodes: 3, options: {replicas: 1, read-quorum: 1, write-quorum: 1}}
            duration: 20s
            workload:
              name: mv-register
              clients: 8
              rate: 20/s
              keys: {count: 1000}
              operations:
                - {client: c1, at: 5s, f: write, key: 2000, value: a1}
                - {client: c2, at: 6s, f: write, key: 2000, value: a2}
                - {client: c1, at: 15s, f: read, key: 2000}
            faults:
              - kill: {target: {nodes: [n1, n2]}, restart-after: 4s}
                at: 4s
            """;
        List<Outage> outages = outagesOf(text);
        assertTrue(outages.stream().allMatch(Outage::isTotal), outages::toString);
    }

    @Test
    void workInACriticalSectionIsNotAnOutage() throws IOException {
        assertEquals(List.of(), outagesOf("""
            name: long-work
            system: {name: central-lock, servers: 1}
            duration: 20s
            workload: {name: critical-section, clients: 2, think: 100ms, options: {length: 2s}}
            """));
    }

    @Test
    void outageOfALockIsExplainedByItsDeadHolder() throws IOException {
        String reason =
                reasonOfALock("kill: {target: {reporter: true}}, when: {event: lock-acquired, fence: \">= 20\"}");
        assertTrue(reason.matches(".*went down while it held the lock, whose lease is 5s.*"), reason);
    }

    private static String reasonOfALock(String fault) throws IOException {
        List<Outage> outages = outagesOf("""
            name: lock
            system: {name: central-lock, servers: 1, options: {lease: 5s}}
            duration: 20s
            workload: {name: critical-section, clients: 3, think: 20ms, timeout: 6s}
            faults: [{%s}]
            """.formatted(fault));
        assertEquals(1, outages.size(), outages::toString);
        return outages.get(0).reason();
    }

    @Test
    void lossOfBothReplicasOfSomeKeysIsAShareOfTheRequests() throws IOException {
        String text = """
            name: outages
            system: {name: dynamo-kv, nodes: 6, options: {replicas: 2, read-quorum: 1, write-quorum: 1}}
            duration: 7s
            workload: {name: mv-register, clients: 60, rate: 1000/s, keys: {count: 100}, mix: {read: 1}}
            faults:
              - kill: {target: {nodes: [n1, n2]}, restart-after: 4s}
                at: 2s
            """;
        ImpactPeriod period = resultOf(text).impact().periods().get(1);
        assertTrue(
                period.missed() > 0 && period.missed() < period.requests().ok() && period.outage() == null,
                period::toString);
    }

    @Test
    void unavailableKeysAreNotAnOutage() throws IOException {
        List<Outage> outages = outagesOf("""
                name: ring
                system: {name: dynamo-kv, nodes: 5}
                duration: 15s
                workload: {name: mv-register, clients: 100, rate: 60/s}
                faults: [{kill: {target: [n1, n2]}, at: 3s}]
                """);
        assertEquals(
                List.of(),
                outages.stream()
                        .filter(outage -> outage.length() > 10 * SECOND)
                        .map(Outage::scope)
                        .toList());
    }

    @Test
    void secondWithoutAResponseIsAnOutageInASlowSystemToo() throws IOException {
        String text =
                "name: slow\nsystem: load-balancer\nduration: 30s\nworkload: {name: requests, clients: 1, think: 0s, timeout: 5s}\n"
                        + "thresholds: {unavailable: '< 700ms'}\nfaults: [{delay: %s, at: 2s, for: 20s}]";
        assertEquals(
                Verdict.FAIL,
                resultOf(text.formatted("600ms")).thresholds().get(0).verdict());
        assertEquals(
                Verdict.PASS,
                resultOf(text.formatted("300ms")).thresholds().get(0).verdict());
    }
}
