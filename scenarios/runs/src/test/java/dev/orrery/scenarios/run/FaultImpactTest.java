package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.ImpactTable;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the impact table, with seed 1 unless a test names another. */
final class FaultImpactTest {
    private static final long MILLI = 1_000_000;
    private static final String NO_WRITES = """
            system: {name: dynamo-kv, nodes: 3, options: {read-quorum: 1, write-quorum: 3}}
            workload: {name: mv-register, rate: 40/s, timeout: 300ms}
            faults: [{disk-full: {target: n3}, at: 1s}]
            """;

    @Test
    void contentionForALockIsNoImpact() throws IOException {
        RunResult result = run("""
                system: {name: redlock, servers: 3}
                workload: {name: critical-section, clients: 3, think: 50ms, timeout: 5s, options: {length: 300ms}}
                faults: [{pause: n1, at: 2s, for: 1s}]
                """);
        assertEquals(new Measured(0, false), result.impact().periods().get(1).recoveredAfter());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 15})
    void deadResourceIsOneOutageInTheTableAndForALimit(int seconds) throws IOException {
        FinishedRun run = run("""
                system: {name: redlock, options: {ttl: 2s, checks-lease: true}}
                duration: 25s
                workload: {name: critical-section, clients: 3, options: {length: 100ms}}
                faults: [{kill: resource, at: 2s, for: %ds}]
                """.formatted(seconds), 1);

        assertEquals(seconds, run.requests().outages().longest() / 1e9, 0.6);
        assertEquals(
                run.requests().outages().longest(),
                nanos(run.impact().periods().get(1).outage(), 0));
    }

    @Test
    void queueForALockMakesNoLatencyALowerBound() throws IOException {
        RunResult result = run("""
                system: {name: central-lock, servers: 1}
                workload: {name: critical-section, clients: 6, think: 10ms, timeout: 5s, options: {length: 150ms}}
                faults: [{delay: 1ms, at: 2s, for: 1s}]
                """);

        assertEquals(Map.of(), result.impact().atLeastFrom());
        assertNull(result.impact().periods().get(1).harm());
    }

    @Test
    void killedHolderCancelsItsRequestAlthoughItRestarts() throws IOException {
        RunResult result = run("""
                system: {name: central-lock, servers: 1, options: {lease: 1s}}
                workload: {name: critical-section, clients: 3, think: 10ms, timeout: 5s, options: {length: 150ms}}
                faults: [{kill: {target: holder, restart-after: 2s}, at: 1s}]
                """);

        assertEquals(1, result.requests().counts().cancelled());
        assertEquals(0, result.requests().counts().unknown());
    }

    @ParameterizedTest
    @CsvSource({"100ms, 1, true", "100ms, 3, true", "100us, 1, false", "100us, 3, false"})
    void pausedClientHidesNoShortageOfClients(String latency, int clients, boolean isShort) throws IOException {
        RunResult result = run("""
                system: raft-kv
                network: {latency: %s}
                warm-up: 2s
                workload: {name: register, clients: %d, rate: 12/s}
                faults: [{pause: c1, at: 2500ms, for: 1500ms}]
                """.formatted(latency, clients));

        assertEquals(
                isShort ? List.of("workload.clients") : List.of(),
                result.plan().caveats().stream().map(warning -> warning.key()).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void recoveryIsExactIfEveryRequestSucceededLongBeforeTheEnd(int seed) throws IOException {
        RunResult result = run("""
                system: {name: raft-lock, servers: 3, options: {lease: 4s}}
                duration: 30s
                workload: {name: critical-section, clients: 4, options: {length: 50ms}}
                faults: [{kill: {target: leader, restart-after: 4s}, at: 15s}]
                """, seed).result();

        assertFalse(requireNonNull(result.impact().periods().get(1).recoveredAfter())
                .atLeast());
    }

    @Test
    void outageCountsTheServersOfOverlappingKills() throws IOException {
        RunResult result = run("""
                system: {name: raft-kv, nodes: 5}
                workload: {name: register, rate: 20/s}
                faults: [{kill: [n1, n2, n3], at: 1s}, {kill: n4, at: 1200ms}, {pause: n5, at: 2s, for: 1100ms}]
                """);

        assertTrue(result.outages().get(0).reason().contains("1 of 5"), result.outages()::toString);
    }

    @Test
    void failingWritesFailTheHeal() throws IOException {
        assertTrue(Signature.fails(
                run(NO_WRITES + "heal: {at: 2s, converge-within: 400ms, core: [n1, n2]}"), "availability"));
        assertEquals(
                Verdict.PASS,
                run(NO_WRITES + "heal: {at: 2s, converge-within: 2s, core: all}")
                        .outcome()
                        .verdict());
    }

    @Test
    void failingZoneHasItsOwnShareAndMissesItsLimit() throws IOException {
        RunResult result = run("""
                system: {name: raft-kv, nodes: {count: 3, zones: [a, b, c]}}
                workload: {name: register, zones: [a, b], rate: 20/s}
                faults: [{partition: {shape: zone, target: {zone: a}}, at: 1s}]
                thresholds: {unavailable: [{limit: "< 2s", zone: a}, {limit: "< 2s", zone: b}]}
                """);
        assertEquals(
                0,
                requireNonNull(result.impact().periods().get(1).parts().get("zone a"))
                        .ok());
        assertEquals(
                List.of(Verdict.FAIL, Verdict.PASS),
                result.thresholds().stream().map(RunResult.Threshold::verdict).toList());
    }

    @Test
    void zoneOutageHasARowEvenIfAllRequestsSucceed() throws IOException {
        RunResult result = run("""
                system: {name: raft-kv, nodes: {count: 3, zones: [a, b, c]}}
                workload: {name: register, zones: [a, b], rate: 20/s, timeout: 5s}
                faults: [{partition: {shape: zone, target: {zone: a}}, at: 1s, for: 2s}]
                """);
        ImpactPeriod period = result.impact().periods().get(1);
        Measured outage = requireNonNull(period.zoneOutages().get("zone a"));
        assertEquals(0, period.missed());
        assertEquals(result.zones().get(0).longestOutage(), outage.nanos());
    }

    @Test
    void eachPeriodHasTheFaultsThatWereActive() throws IOException {
        RunResult result = run("""
                system: dynamo-kv
                workload: {name: mv-register, rate: 20/s}
                faults: [{pause: n1, at: 1s, for: 2s}, {kill: n2, at: 1200ms}, {pause: n3, at: 1400ms, for: 1s}]
                """);
        assertEquals(
                List.of("", "f1", "f1 f2", "f1 f2 f3", "f1 f2", "f2"),
                result.impact().periods().stream()
                        .map(period -> String.join(" ", period.faults()))
                        .toList());
    }

    @Test
    void thinkingClientsMeetAPercentageIfTheRequestsThatTheyOmittedCannotBreakIt() throws IOException {
        String closed =
                "system: raft-kv\nworkload: {name: register, clients: 1, think: 100ms}\nthresholds: {answered: '> 50%'}\n";
        assertEquals(Verdict.PASS, run(closed).outcome().verdict());
        String later = closed.replace("'> 50%'", "{limit: '> 50%', from: 4s}");
        assertEquals(
                Verdict.PASS,
                run(later + "faults: [{pause: all, at: 1s, for: 1s}]").outcome().verdict());
        String paused = closed + "faults: [{pause: all, at: 2s, for: 2s}]";
        assertEquals(Verdict.PASS, run(paused).outcome().verdict());
        assertEquals(
                Verdict.INCONCLUSIVE,
                run(paused.replace("50%", "90%")).outcome().verdict());
    }

    @Test
    void onlyATimeoutMakesALatencyALowerBound() throws IOException {
        ImpactTable table =
                run("system: raft-kv\nworkload: {name: register, rate: 10/s}\nfaults: [{pause: {mode: all}, at: 1s, for: 2s}]")
                        .impact();
        assertEquals(
                List.of(false, true),
                table.periods().stream()
                        .map(period -> requireNonNull(period.p99()).atLeast())
                        .toList());
        assertEquals(
                List.of(false, true),
                Stream.of(999, 1000)
                        .map(millis -> table.latency("all", millis * MILLI).atLeast())
                        .toList());
    }

    @Test
    void slowResponsesAreNoOutageButAPauseIs() throws IOException {
        String oneClient =
                "system: raft-kv\nworkload: {name: register, clients: 1, think: 50ms}\nfaults: [{%s, at: 3s, for: %s}]";
        assertEquals(
                List.of(), run(oneClient.formatted("delay: {by: 50ms}", "2s")).outages());
        assertEquals(
                1, run(oneClient.formatted("pause: all", "200ms")).outages().size());
    }

    @Test
    void storedResultKeepsItsTable() throws IOException {
        RunResult result = run(NO_WRITES);
        String json = ResultJson.DOCUMENT.text(new ResultDocument(result, ""));
        assertEquals(result.details(), ResultJson.DOCUMENT.read(json).result().details());
    }

    @Test
    void lockIsTimedByItsAcquisitions() throws IOException {
        String lock =
                "system: redlock\nworkload: {name: critical-section, rate: 1/s, options: {length: 300ms}}\nthresholds: {%s-latency.p50: '< 1s'}";
        RunResult pooled = run(lock.formatted("op"));
        assertTrue(requireNonNull(pooled.impact().periods().get(0).p99()).nanos() < 300 * MILLI);
        assertEquals(
                run(lock.formatted("acquire")).thresholds().get(0).value(),
                pooled.thresholds().get(0).value());
    }

    @Test
    void partitionWarnsOnlyIfItSeparatesItsTargets() throws IOException {
        String raft = "system: raft-kv\nworkload: {name: register, rate: 2/s}\nfaults: [{partition: {%s}, at: 5s}]";
        assertEquals(List.of("faults"), warnings(run(raft.formatted("target: [n1, n2]"))));
        assertEquals(List.of(), warnings(run(raft.formatted("groups: [[n1, n2]]"))));
    }

    private static List<String> warnings(RunResult result) {
        return result.plan().caveats().stream().map(FaultWarning::key).toList();
    }

    private static long nanos(@Nullable Measured time, long missing) {
        return time == null ? missing : time.nanos();
    }

    private static RunResult run(String text) throws IOException {
        return run("duration: 6s\n" + text, 1).result();
    }

    private static FinishedRun run(String body, long seed) throws IOException {
        String text = "name: impact\n" + body;
        var read = ScenarioReader.read("impact", text);
        return Runs.run(
                Subject.of(requireNonNull(read.scenario(), () -> read.problems().toString()), text),
                new Seed(seed),
                RunOptions.DEFAULT.keepGoing(true));
    }
}
