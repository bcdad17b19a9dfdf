package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.BalancerRuns.MS;
import static dev.orrery.scenarios.run.BalancerRuns.each;
import static dev.orrery.scenarios.run.BalancerRuns.latencies;
import static dev.orrery.scenarios.run.BalancerRuns.read;
import static dev.orrery.scenarios.run.BalancerRuns.run;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.BackendLoad;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The behaviour of proxies and backends, with seed 1. */
final class LoadBalancerTest {
    private static final String STEADY = "rate: 10/s";

    /** Returns a scenario with three servers. At the steady rate, it has 120 requests. */
    private static String pool(String options, String load, String faults) {
        return """
        system: {name: load-balancer, nodes: 3, options: {%s}}
        duration: 11990ms
        cpu: {service-time: 1ms}
        workload: {name: requests, clients: 100, timeout: 10s, %s}
        faults: [%s]
        """.formatted(options, load, faults);
    }

    private static String requests(String options, String faults) {
        return each(run(pool(options, STEADY, faults)), BackendLoad::requests);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: [a]                                                  | 3 | 200
            servers: [a work=150]                                         | 3 | 300
            servers: [a shared]                                           | 3 | 300
            servers: [a shared max-conns=2]                               | 2 | 200
            servers: [a shared max-conns=1], rules: haproxy               | 3 | 200
            servers: [a max-conns=1], rules: haproxy, queue-timeout: 50ms | 1 | 100
            """)
    void simultaneousRequestsWaitShareOrFail(String options, long served, double medianMillis) {
        FinishedRun run = run("""
                system: {name: load-balancer, nodes: 1, options: {%s}}
                duration: 2s
                cpu: {cores: 1, service-time: 100ms}
                workload: {name: requests, arrivals: [1s, 1s, 1s]}
                """.formatted(options));
        assertEquals(served, run.requests().ledger().counts().ok());
        assertEquals(medianMillis, BalancerRuns.latencies(run).median() / BalancerRuns.MS, 0.001);
    }

    @Test
    void sharedCoresRecoverFromAPauseAndARestart() {
        String faults = "{slow: {node: n1, factor: 500}, at: 0s, for: 5s}, {pause: n1, at: 1s, for: 1s},"
                + " {stop: {node: n1, restart-after: 1s}, at: 3s}";
        assertEquals(
                120,
                run(pool("max-fails: 0, servers: [a shared, b, c]", STEADY, faults) + "warm-up: 0s")
                        .requests()
                        .ledger()
                        .counts()
                        .ok());
    }

    @Test
    void roundRobinFollowsTheWeights() {
        assertEquals("90 30 0", requests("servers: [a weight=3, b, c down]", ""));
    }

    @Test
    void randomChoicesFollowTheWeights() {
        FinishedRun run = run(pool("policy: random, servers: [a weight=3, b, c weight=0]", "rate: 400/s", ""));

        assertEquals(3600, (double) run.backends().get(0).requests(), 100);
    }

    @Test
    void backupServerIsIdleWhileAnotherServerWorks() {
        assertEquals("60 60 0", requests("servers: [a, b, c backup]", ""));
    }

    @Test
    void requestsWithoutAKeyAreNotHashed() {
        assertEquals("1 1 1", each(run(pool("policy: hash", "arrivals: [1s, 2s, 3s]", "")), BackendLoad::requests));
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void everyPlacementSendsKeysToTheirOwners(Algorithm algorithm) {
        Placement placement = algorithm.place(Members.named("n1", "n2", "n3"));
        FinishedRun run = run(pool("policy: hash, placement: " + algorithm, STEADY + ", keys: 1000", ""));
        long[] owned = new long[3];
        run.history()
                .operations()
                .forEach(request -> owned[
                        placement.locate(
                                placement.hash(String.valueOf(request.key()).getBytes(StandardCharsets.UTF_8)))]++);

        assertArrayEquals(
                owned, run.backends().stream().mapToLong(BackendLoad::requests).toArray());
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void keysOfADeadServerMoveUnlessThePlacementHasNoFailover(Algorithm algorithm) {
        FinishedRun run =
                run(pool("policy: hash, placement: " + algorithm, STEADY + ", keys: 1000", "{stop: n2, at: 1050ms}"));

        assertEquals(
                algorithm != Algorithm.REDIS && algorithm != Algorithm.KAFKA,
                run.result().operations().ok() == 120);
    }

    @Test
    void redisUsesTheConfiguredSlots() {
        assertEquals(
                "0 120 0",
                requests(
                        "policy: hash, placement: redis, servers: [a slots=0-0, b slots=1-16382, c slots=16383-16383]",
                        ""));
    }

    @ParameterizedTest
    @CsvSource({"ring, 0, 6", "ring, 101, 3", "maglev, 101, 3", "bounded, 0, 3"})
    void boundedLoadsLimitTheRequestsForAHotKey(String placement, int factor, long limit) {
        FinishedRun run = run(pool(
                "policy: hash, placement: " + placement + ", balance-factor: " + factor,
                "arrivals: " + Collections.nCopies(6, "1s 1s hot"),
                ""));
        long most =
                run.backends().stream().mapToLong(BackendLoad::requests).max().orElseThrow();

        // A server's part of the slots is rounded either way.
        assertTrue(most == limit || most == limit - 1, "the busiest server has " + most);
    }

    private static FinishedRun cached(String arrivals, String faults) {
        return run(pool(
                "servers: [a, b down, c down], cache-size: 2, miss-cost: 30ms",
                "arrivals: [" + arrivals + "]",
                faults));
    }

    private static List<Long> milliseconds(FinishedRun run) {
        return run.requests().ledger().due().stream()
                .map(request -> Math.round(request.latency() / MS))
                .toList();
    }

    @Test
    void cacheEvictsTheLeastRecentlyUsedKey() {
        assertEquals(
                List.of(31L, 31L, 1L, 31L, 1L, 31L),
                milliseconds(cached("1s - a, 2s - b, 3s - a, 4s - c, 5s - a, 6s - b", "")));
    }

    @Test
    void restartEmptiesTheCache() {
        assertEquals(
                List.of(31L, 1L, 31L), milliseconds(cached("1s - a, 2s - a, 5s - a", "{kill: n1, at: 3s, for: 1s}")));
    }

    @Test
    void workTakesTimeWithoutACpuButDoesNotQueue() {
        assertEquals(
                List.of(50L, 50L),
                milliseconds(
                        run(
                                "system: {name: load-balancer, nodes: 1}\nworkload: {name: requests, arrivals: [1s 50ms, 1s 50ms]}")));
    }

    @ParameterizedTest
    @CsvSource({"stop, 1500", "kill, 4000", "pause, 4000"})
    void onlyAStoppedServerResetsItsRequests(String fault, long latency) {
        assertEquals(
                List.of(latency),
                milliseconds(run(pool("timeout: 3s", "arrivals: [1s 1s]", "{" + fault + ": n1, at: 1500ms}"))));
    }

    @Test
    void requestsThatAHungServerStillHoldsAreUnfinished() {
        assertEquals("0 0 40", each(run(pool("", STEADY, "{pause: n3, at: 0s}")), BackendLoad::unfinished));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retries: 2                          | 80
            retry-on: [refused, error-response] | 120
            check-interval: 1s, check: tcp      | 80
            """)
    void errorResponsesFailRequestsUnlessTheyAreRetried(String options, long ok) {
        assertEquals(
                ok,
                run(pool(options, STEADY, "{errors: {node: n3}, at: 0s}"))
                        .requests()
                        .ledger()
                        .counts()
                        .ok());
    }

    @Test
    void errorsNeedASystemThatHasThem() {
        assertEquals(
                List.of(ProblemCode.NEEDS_ANOTHER_KEY),
                ScenarioReader.read(
                                "raft",
                                "{name: raft, duration: 5s, system: raft-kv, workload: register, faults: [{errors: {node: n1}, at: 1s}]}")
                        .errors()
                        .stream()
                        .map(error -> error.code())
                        .toList());
    }

    @Test
    void nemesisMakesServersRespondWithErrors() {
        String text =
                "name: errors\n" + pool("", STEADY, "") + "nemesis: {profile: crashes, swarm: false, intensity: 90%}";
        assertTrue(IntStream.range(0, 10)
                .mapToObj(seed -> run(ScenarioReader.read("errors", text), seed))
                .flatMap(run -> run.effectiveFaults().stream())
                .anyMatch(fault -> fault.planned().fault().kind().equals("errors")));
    }

    @Test
    void machineThatIsOffCostsTheConnectTimeout() {
        assertEquals(
                List.of(201L),
                milliseconds(run(
                        pool("connect-timeout: 200ms, retry-on: refused", "arrivals: [2s]", "{kill: n1, at: 1s}"))));
    }

    @ParameterizedTest
    @CsvSource({"proxies: 1, 1", "proxies: 3, 3", "max-fails: 4, 4", "max-fails: 0, 30"})
    void eachProxyCountsFailuresByItself(String options, long failures) {
        assertEquals(
                "0 0 " + failures,
                each(run(pool("retries: 0, " + options, STEADY, "{stop: n3, at: 2950ms}")), BackendLoad::failures));
    }

    /** The checks of n1 fail at 2s, 3s and 4s, and pass at 7s and 8s. */
    @Test
    void activeChecksNeedSeveralResultsToChangeTheState() {
        FinishedRun run = run(pool(
                "rules: haproxy, retries: 0, check-interval: 1s, servers: [a, b backup, c backup]",
                "arrivals: [3900ms, 4100ms, 7900ms, 8100ms]",
                "{stop: n1, at: 1500ms, for: 5s}"));

        assertEquals("2 2 0", each(run, BackendLoad::requests));
        assertEquals("1 0 0", each(run, BackendLoad::failures));
    }

    @ParameterizedTest
    @CsvSource({"0s, 0 1 0", "20s, 1 0 0"})
    void longCheckTimeoutKeepsASlowServerUp(String timeout, String requests) {
        FinishedRun run = run(pool(
                "rules: haproxy, check-interval: 1s, check-fall: 1, check-timeout: " + timeout
                        + ", servers: [a, b backup, c backup]",
                "arrivals: [5s]",
                "{pause: n1, at: 1500ms, for: 5s}"));

        assertEquals(requests, each(run, BackendLoad::requests));
    }

    @ParameterizedTest
    @CsvSource({"1s, PASS", "1m, FAIL"})
    void requestsThatHangAtTheEndCountWithTheirOutcome(String pause, Verdict verdict) {
        FinishedRun run =
                run(pool("", STEADY, "{pause: n1, at: 5s, for: " + pause + "}") + "thresholds: {failed: < 1%}");

        assertEquals(verdict, run.result().outcome().verdict());
    }

    @Test
    void passiveCheckTakesARecoveredServerBack() {
        FinishedRun run = run(pool("fail-timeout: 1s", STEADY, "{stop: n3, at: 1s, for: 1s}") + "warm-up: 6s");

        assertEquals("20 20 20", each(run, BackendLoad::requests));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop: {mode: all}", "pause: {mode: all}", "kill: {mode: all}", "kill: proxy-1"})
    void runWithoutAWorkingServerDoesNotPass(String fault) {
        assertEquals(
                Verdict.INCONCLUSIVE,
                run(pool("", STEADY, "{" + fault + ", at: 0s}"))
                        .result()
                        .outcome()
                        .verdict());
    }

    @ParameterizedTest
    @CsvSource({"round-robin, PASS", "hash, FAIL"})
    void thresholdLimitsTheImbalance(String policy, Verdict verdict) {
        ScenarioReader.Reading reading =
                read(pool("policy: " + policy, STEADY + ", keys: 1", "") + "thresholds: {balance.requests: < 1.1x}");

        assertEquals(List.of(), reading.problems());
        assertEquals(verdict, run(reading, 1).result().outcome().verdict());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "servers: [a, b]",
                "servers: [a, a backup, c]",
                "servers: [a, b, c wieght=2]",
                "servers: [a, b, weight=2]",
                "servers: [a down, b down, c backup]",
                "policy: hash, balance-factor: 25",
                "policy: hash, placement-method: plain",
                "policy: hash, hash: sha9",
                "policy: hash, hash-tag: xy",
                "policy: hash, placement: nginx, placement-size: 7",
                "policy: hash, placement: redis, servers: [a slots=0-9, b, c]"
            })
    void invalidOptionsAreRejected(String options) {
        assertEquals(
                List.of(ProblemCode.WRONG_OPTION),
                read(pool(options, STEADY, "")).problems().stream()
                        .map(Problem::code)
                        .toList());
    }

    @Test
    void weightsThatThePlacementCannotUseAreRejected() {
        assertNull(read(pool("policy: hash, placement: modulo", STEADY, "")
                        .replace("nodes: 3", "nodes: [a, {name: b, weight: 2}]"))
                .scenario());
    }

    private static FinishedRun bundled(String name, String option) throws IOException {
        try (InputStream in = Library.open("balancer/" + name)) {
            return run(
                    ScenarioReader.read(
                            name,
                            new String(in.readAllBytes(), StandardCharsets.UTF_8),
                            new Overrides(List.of("system.options." + option)),
                            Catalog.onClassPath()),
                    1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "slow-server, policy=round-robin, policy=least-connections",
        "dead-cache, placement=modulo, placement=ring",
        "bounded-hot-key, balance-factor=0, balance-factor=125",
        "long-lived-connections, max-connection-age=0s, max-connection-age=2s",
        "small-zone, zone-min-servers=1, zone-min-servers=2"
    })
    void bundledScenariosShowWhatTheyDescribe(String name, String worse, String better) throws IOException {
        assertTrue(latencies(bundled(name, worse)).quantile(0.99)
                > 1.5 * latencies(bundled(name, better)).quantile(0.99));
    }

    @ParameterizedTest
    @CsvSource({"0%, 2184", "50%, 5"})
    void panicThresholdEndsTheBundledOutage(String threshold, long failed) throws IOException {
        assertEquals(
                failed,
                bundled("health-check-panic", "panic-threshold=" + threshold)
                        .requests()
                        .ledger()
                        .counts()
                        .failed());
    }

    @Test
    void driversThatPreferTheNearestServerLoadEqualServersEqually() {
        FinishedRun run = run("""
        system: {name: dynamo-kv, nodes: 3, options: {read-quorum: 1, write-quorum: 3, anti-entropy: false}}
        duration: 100s
        cpu: {service-time: 0s, kinds: {read: 30ms}}
        workload: {name: mv-register, clients: 400, rate: 20/s, mix: {read: 1}, driver: {load-balancing: nearest}}
        """);

        run.capacity().servers().forEach(server -> assertEquals(20, server.busyPercent(), 3.0));
    }
}
