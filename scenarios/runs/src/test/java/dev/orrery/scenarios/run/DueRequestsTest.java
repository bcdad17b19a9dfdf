package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.result.Verdict.FAIL;
import static dev.orrery.scenarios.result.Verdict.INCONCLUSIVE;
import static dev.orrery.scenarios.result.Verdict.PASS;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The counts, latencies and verdicts that follow from the request ledger. All runs use seed 1. */
class DueRequestsTest {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final String DEAD = "{kill: {mode: all}, at: 5s}";
    private static final String SLO = "answered: '>= 95%', failed: '< 5%', op-latency.p95: '< 50ms'";

    private static FinishedRun run(String system, String workload, String faults, String thresholds) {
        String text = "name: due\nduration: 10s\nwarm-up: 1s\nsystem: {name: %s}\nworkload: {name: %s}\n"
                        .formatted(system, workload)
                + (faults.isEmpty() ? "" : "faults: [" + faults + "]\n")
                + (thresholds.isEmpty() ? "" : "thresholds: {" + thresholds + "}\n");
        var read = ScenarioReader.read("due", text);
        assertNotNull(read.scenario(), read.problems()::toString);
        return Runs.run(Subject.of(read.scenario(), text), new Seed(1), RunOptions.DEFAULT.keepGoing(true));
    }

    private static RunResult raft(String load, String faults, String thresholds) {
        return run("raft-kv, nodes: 3", "register, " + load, faults, thresholds).result();
    }

    private static List<Verdict> verdicts(RunResult result) {
        return result.thresholds().stream().map(RunResult.Threshold::verdict).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 200})
    void deadClusterFailsWithAnyNumberOfClients(int clients) {
        RunResult result = raft("rate: 100/s, clients: " + clients, DEAD, SLO);

        assertEquals(List.of(FAIL, FAIL, FAIL), verdicts(result));
        assertEquals(900, result.requests().counts().decided());
        assertEquals("44.44%", result.thresholds().get(0).value());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 200})
    void healthyClusterMeetsTheStrictestLimits(int clients) {
        RunResult result = raft(
                "rate: 300/s, clients: " + clients,
                "",
                "answered: '>= 100%', unknown: '<= 0%', failed: '<= 0%', op-latency.max: '< 50ms'");

        assertEquals(List.of(PASS, PASS, PASS, PASS), verdicts(result));
        assertEquals(0, result.requests().counts().inProgress());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 200})
    void nothingIsAnsweredWhileAllServersAreDown(int clients) {
        RunResult result = raft(
                "rate: 100/s, clients: " + clients,
                "{kill: {mode: all}, at: 2s, for: 5s}",
                "answered: {limit: '> 1%', from: 3s, until: 6s}");

        assertEquals("0%", result.thresholds().get(0).value());
    }

    @ParameterizedTest
    @CsvSource({"failed: '< 0.1%', INCONCLUSIVE", "failed: '< 50%', PASS", "answered: '> 99.9%', FAIL"})
    void unknownOutcomesMayBeFailures(String limit, Verdict verdict) {
        RunResult result =
                raft("rate: 50/s, clients: 200, mix: {write: 1}", "{pause: {mode: all}, at: 3s, for: 3s}", limit);

        assertEquals(0, result.requests().counts().failedOrLate());
        assertEquals(List.of(verdict), verdicts(result));
    }

    /** One client and one server are a queue: a read takes 2 ms, or 1 s to time out while the server is paused. */
    @ParameterizedTest
    @ValueSource(longs = {5_500, 9_500, 20_000})
    void stalledServerAgreesWithAQueueModel(long resumesAt) {
        RunResult result = run(
                        "raft-kv, nodes: 1, options: {reads: read-index, client-retry: 5s}",
                        "register, clients: 1, rate: 100/s, mix: {read: 1}",
                        "{pause: {node: n1}, at: 3005ms, for: " + (resumesAt - 3_005) + "ms}",
                        "")
                .result();
        RequestFigures requests = result.requests();
        long end = result.extent().virtualNanos() / MILLI;
        List<Long> waits = new ArrayList<>();
        List<Long> successes = new ArrayList<>();
        Map<String, Long> counts = new TreeMap<>();
        long free = 0;
        for (long due = 1_000; due < 10_000; due += 10) {
            long sent = Math.max(due, free);
            long response = (sent < 3_005 ? sent + 1 : Math.max(sent + 1, resumesAt)) + 1;
            free = Math.min(response, sent + 1_000);
            long waited = Math.min(free, end) - due;
            String outcome = free < response ? "failed" : waited > 1_000 ? "late" : "ok";
            if (free > end) {
                outcome = sent > end ? "never sent" : "unknown";
            }
            counts.merge(outcome, 1L, Long::sum);
            waits.add(waited * MILLI);
            if (outcome.equals("ok") || outcome.equals("late")) {
                successes.add(waited * MILLI);
            }
        }
        waits.sort(null);
        successes.sort(null);
        ToLongFunction<ToLongFunction<List<Long>>> greater =
                statistic -> Math.max(statistic.applyAsLong(waits), statistic.applyAsLong(successes));

        requests.counts()
                .byOutcome()
                .forEach((outcome, count) -> assertEquals(counts.getOrDefault(outcome, 0L), count, outcome));
        assertEquals(
                new LatencyFigures(
                        "all",
                        waits.size(),
                        greater.applyAsLong(sorted -> sorted.get((sorted.size() - 1) / 2)),
                        greater.applyAsLong(sorted -> sorted.get((90 * sorted.size() - 1) / 100)),
                        greater.applyAsLong(sorted -> sorted.get((99 * sorted.size() - 1) / 100)),
                        greater.applyAsLong(sorted -> sorted.get((999 * sorted.size() - 1) / 1000)),
                        waits.getLast(),
                        greater.applyAsLong(sorted ->
                                sorted.stream().mapToLong(Long::longValue).sum() / sorted.size())),
                requests.latency().get(0));
    }

    @Test
    void thresholdAndSummaryHaveOnePercentile() {
        RunResult result = raft("rate: 100/s", DEAD, "op-latency.p99: '< 1s', write-latency.p90: '< 1s'");

        assertEquals(
                result.requests().latency("all").orElseThrow().p99(),
                Durations.parse(result.thresholds().get(0).value()));
        assertEquals(
                result.requests().latency("write").orElseThrow().p90(),
                Durations.parse(result.thresholds().get(1).value()));
    }

    @Test
    void unsentRequestsAreThoseThatAHealthyRunSends() {
        List<List<String>> runs = Stream.of("", DEAD, "{kill: {node: c1}, at: 2s, for: 3s}")
                .map(fault -> run("raft-kv, nodes: 3", "register, clients: 5, rate: 50/s, arrival: poisson", fault, "")
                        .requests()
                        .ledger()
                        .due()
                        .stream()
                        .map(request -> request.client() + " " + request.name() + " " + request.dueAt())
                        .sorted()
                        .toList())
                .toList();

        assertEquals(runs.get(0), runs.get(1));
        assertEquals(runs.get(0), runs.get(2));
    }

    @Test
    @Tag("slow")
    void billionsOfUnsentRequestsTakeBoundedMemory() {
        FinishedRun run =
                run("raft-kv, nodes: 3", "register, rate: 500/us, clients: 100", "{kill: {mode: all}, at: 0s}", "");

        assertTrue(run.requests().ledger().due().size() < 101_000);
        assertEquals(4_500_000_000L, run.result().requests().counts().due());
        assertEquals(
                run.result().extent().virtualNanos() - 5.5 * SECOND,
                (double) run.result().requests().latency().get(0).p50(),
                MILLI);
    }

    @Test
    void requestsOfAKilledClientAreCancelled() {
        RunResult result = raft("rate: 100/s, clients: 4", "{kill: {node: c1}, at: 5001ms}", SLO);

        assertEquals(
                new RequestCounts(775, 0, 0, 0, 0, 0, 125), result.requests().counts());
        assertEquals(List.of(PASS, PASS, PASS), verdicts(result));
    }

    @Test
    void longTimeoutDoesNotHideADeadCluster() {
        assertEquals(List.of(FAIL, FAIL, FAIL), verdicts(raft("rate: 100/s, timeout: 1m", DEAD, SLO)));
    }

    @Test
    void shortTimeoutDoesNotMeetALongerLimit() {
        assertEquals(
                List.of(INCONCLUSIVE),
                verdicts(raft("rate: 100/s, clients: 200, timeout: 1s", DEAD, "op-latency.p99: '< 2s'")));
    }

    @Test
    void criticalSectionIsOneRequest() {
        RequestCounts counts = run("central-lock, servers: 1", "critical-section, rate: 10/s", DEAD, "")
                .result()
                .requests()
                .counts();

        assertEquals(90, counts.due());
        assertEquals(40, counts.ok());
    }

    @Test
    void watchesHideNoOutage() {
        String workload = "watchers, clients: 3, rate: 30/s";
        String limits = "unavailable: '< 1s', answered: '>= 100%'";

        assertEquals(
                List.of(FAIL, FAIL),
                verdicts(run(
                                "raft-kv, nodes: 3",
                                workload,
                                "{kill: {role: follower, mode: all}, at: 3s, for: 4s}",
                                limits)
                        .result()));
        assertEquals(
                List.of(PASS, PASS),
                verdicts(run("raft-kv, nodes: 3", workload, "", limits).result()));
    }

    @Test
    void limitsAreComparedBeforeRounding() {
        RunResult result = raft("rate: 100/s", DEAD, "answered: ['> 44.44%', {limit: '<= 44.44%', from: 1s}]");

        assertEquals(List.of(PASS, FAIL), verdicts(result));
        assertEquals("44.444%", result.thresholds().get(0).value());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rate: 100/s, clients: 4 | {kill: {mode: all}, at: 3s, for: 3s} | client queue",
                "rate: 400/s, clients: 1 | ''                                   | client queue"
            })
    void backlogIsClientQueue(String load, String fault, String cause) {
        LatencyBreakdown p99 = raft(load, fault, "").breakdown().get(1);

        assertEquals(
                p99.total(),
                p99.causes().values().stream().mapToLong(Long::longValue).sum());
        assertTrue(requireNonNull(p99.causes().get(cause)) > 0.9 * p99.total(), p99::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"5s", "5201ms"})
    void pausedClientCausesNoOutage(String at) {
        RunResult result =
                raft("rate: 10/s, clients: 4", "{pause: c1, for: 3s, at: " + at + "}", "unavailable: '< 50ms'");

        assertEquals(List.of(PASS), verdicts(result));
        assertEquals(List.of(), result.outages());
    }

    @Test
    void windowThatIsShorterThanItsLimitDoesNotPassAnOutage() {
        assertEquals(
                List.of(PASS, FAIL),
                verdicts(raft(
                        "rate: 100/s",
                        DEAD,
                        "unavailable: [{limit: '< 3s', until: 3s}, {limit: '< 3s', from: 6s, until: 8s}]")));
    }

    @ParameterizedTest
    @CsvSource({"c1, PASS", "'[c1, c2]', INCONCLUSIVE"})
    void availabilityNeedsClientsThatRun(String killed, Verdict expected) {
        assertEquals(
                List.of(expected), verdicts(raft("clients: 2", "{kill: " + killed + ", at: 3s}", "answered: '> 99%'")));
    }

    @ParameterizedTest
    @CsvSource({"10ms, 9, 1/s", "2s, 0, 0/s"})
    void criticalSectionCountsOnceAndOnlyIfAllItsStepsSucceed(String length, long ok, String throughput) {
        RunResult result = run(
                        "redlock, servers: 3, options: {ttl: 1s, checks-lease: true}",
                        "critical-section, rate: 1/s, timeout: 10s, options: {length: " + length + "}",
                        "",
                        "throughput: '>= 1/s'")
                .result();

        assertEquals(ok, result.requests().counts().ok());
        assertEquals(throughput, result.thresholds().get(0).value());
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "200, 0"})
    void blockedClientsAreReported(int clients, long remarks) {
        RunResult result = run("dynamo-kv", "mv-register, clients: " + clients, "{kill: [n1, n2], at: 2s}", "")
                .result();

        assertEquals(
                remarks,
                result.plan().caveats().stream()
                        .filter(warning -> warning.key().equals("workload.clients"))
                        .count());
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "'{pause: majority, at: 5s, for: 700ms}', 1"})
    void retryDelayAfterAHealthyHolderIsNoOutage(String faults, int outages) {
        assertEquals(
                outages,
                run("redlock, servers: 3", "critical-section", faults, "")
                        .result()
                        .outages()
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"'', FAIL", "', for: 1s', PASS", "', for: 2500ms', PASS"})
    void outageMustEndToMeetItsLimit(String restart, Verdict expected) {
        assertEquals(
                List.of(expected),
                verdicts(raft("rate: 100/s", "{kill: all, at: 8s" + restart + "}", "unavailable: '< 3s'")));
    }

    @Test
    void releaseOfALostLockDoesNotEndAnOutage() {
        assertEquals(
                List.of(FAIL, PASS),
                verdicts(run(
                                "central-lock, options: {ttl: 2s}",
                                "critical-section, clients: 3, think: 100ms, options: {length: 100ms}",
                                "{pause: n1, at: 5s, for: 1900ms}",
                                "unavailable: ['< 1.2s', '< 4s']")
                        .result()));
    }

    @Test
    void deadResourceIsAnOutageWithoutSuccesses() {
        RunResult result = run(
                        "redlock, servers: 3, options: {ttl: 2s}",
                        "critical-section, clients: 3, rate: 5/s",
                        "{kill: resource, at: 2s}",
                        "unavailable: '< 3s'")
                .result();

        assertEquals(List.of(FAIL), verdicts(result));
        assertEquals(0, result.requests().counts().late());
    }

    private static RunResult holderKilled(String lease, String threshold) {
        return run(
                        "central-lock, options: {lease: " + lease + "}",
                        "critical-section, clients: 3, options: {length: 200ms}",
                        "{kill: holder, at: 2100ms}",
                        threshold)
                .result();
    }

    /** Clients request the lock every 3 s, and give up after 1 s. */
    @ParameterizedTest
    @CsvSource({
        "4500ms, 2s, FAIL",
        "2500ms, 2s, INCONCLUSIVE",
        "2500ms, 4s, PASS",
        "1500ms, 1s, INCONCLUSIVE",
        "1500ms, 2s, PASS"
    })
    void pauseBetweenRequestsDoesNotHideAnOutage(String lease, String limit, Verdict expected) {
        assertEquals(List.of(expected), verdicts(holderKilled(lease, "unavailable: '< " + limit + "'")));
    }

    @ParameterizedTest
    @CsvSource({"1us, FAIL", "1s, FAIL", "5s, PASS"})
    void timeoutsDoNotLowerTheMeanBelowItsLimit(String limit, Verdict expected) {
        assertEquals(List.of(expected), verdicts(holderKilled("5s", "acquire-latency.mean: '< " + limit + "'")));
    }

    @Test
    void failureOfAllWritesIsShownByOperation() {
        RunResult result = run(
                        "dynamo-kv",
                        "mv-register, rate: 50/s, clients: 50, mix: {read: 10, write: 30, delete: 1}",
                        "{disk-full: {target: all}, at: 2s, for: 6s}",
                        "")
                .result();
        var parts = result.impact().periods().get(1).parts();
        assertEquals(
                requireNonNull(parts.get("read")).decided(),
                requireNonNull(parts.get("read")).ok());
        assertTrue(
                requireNonNull(parts.get("write")).ok()
                        < requireNonNull(parts.get("write")).decided() / 5,
                parts::toString);
    }

    @ParameterizedTest
    @CsvSource({"5001ms, +n5 (incomplete)", "9s, +n5"})
    void joinIsIncompleteIfTheServerDiesBeforeItHasItsKeys(String death, String name) {
        assertEquals(
                name,
                requireNonNull(run(
                                        "dynamo-kv, nodes: 4",
                                        "mv-register, rate: 20/s",
                                        "{add-node: {}, at: 5s}, {kill: n5, at: " + death + "}",
                                        "")
                                .result()
                                .balance())
                        .changes()
                        .get(0)
                        .label());
    }

    /** The holder works until the given length is over, and then waits for the dead resource until the run ends. */
    @ParameterizedTest
    @ValueSource(ints = {6, 9, 11})
    void outageOfAResourceStartsWhenTheWorkEnds(int length) {
        FinishedRun run = run(
                "central-lock",
                "critical-section, clients: 2, think: 0s, timeout: 20s, options: {length: " + length + "s}",
                "{kill: resource, at: 5s}",
                "");
        long expected = run.result().extent().virtualNanos() - length * SECOND;
        assertEquals((double) expected, (double) run.requests().outages().longest(), 10.0 * MILLI);
    }

    @ParameterizedTest
    @CsvSource({"1s, FAIL", "4s, PASS"})
    void lockIsUnavailableIfEveryLeaseExpiresDuringTheWork(String ttl, Verdict expected) {
        assertEquals(
                List.of(expected),
                verdicts(run(
                                "redlock, servers: 3, options: {checks-lease: true, ttl: " + ttl + "}",
                                "critical-section, think: 0s, timeout: 10s, options: {length: 3s}",
                                "",
                                "unavailable: '< 2s'")
                        .result()));
    }

    @Test
    void stallsAreListedAlthoughTheyRaiseTheMedian() {
        assertEquals(
                5,
                raft(
                                "clients: 100, rate: 20/s, timeout: 5s",
                                "{disk-stall: {target: all}, every: 1900ms, for: 1800ms}",
                                "")
                        .outages()
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"10s, FAIL", "1s, PASS"})
    void outageAtTheEndCountsWithALongTimeout(String downtime, Verdict expected) {
        assertEquals(
                List.of(expected),
                verdicts(raft("timeout: 10s", "{kill: all, at: 7s, for: " + downtime + "}", "unavailable: '< 5s'")));
    }

    @ParameterizedTest
    @CsvSource({"3s, PASS", "1s, FAIL"})
    void takeoverAtTheEndCountsUntilItsSuccessor(String limit, Verdict expected) {
        assertEquals(
                List.of(expected),
                verdicts(run(
                                "central-lock, options: {lease: 2s}",
                                "leader-election",
                                "{kill: holder, at: 9700ms}",
                                "takeover: '< " + limit + "'")
                        .result()));
    }

    /** The first 4 s of work end at 4 s.  */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            critical-section, think: 0s | pause: holder, at: 1s, for: 2500ms                  | 0
            critical-section, think: 0s | pause: holder, at: 3900ms, for: 2s                  | 2
            leader-election             | partition: {between: [holder, n2]}, at: 3s, for: 4s | 3
            """)
    void outageIsTheDelayOfTheHolder(String workload, String fault, double seconds) {
        FinishedRun run = run("central-lock", workload + ", options: {length: 4s}", "{" + fault + "}", "");
        assertEquals(seconds * SECOND, (double) run.requests().outages().longest(), 250.0 * MILLI);
    }

    @Test
    void waitingBehindHealthyWorkAtTheEndIsNotUnknown() {
        assertEquals(
                0,
                run("central-lock", "critical-section, think: 0s, options: {length: 6s}", "", "")
                        .result()
                        .requests()
                        .counts()
                        .unknown());
    }

    @Test
    void sectionThatFailsAfterTheWarmUpIsCountedWhenItWasDue() {
        assertEquals(
                9,
                run(
                                "central-lock",
                                "critical-section, rate: 1/s, timeout: 2s",
                                "{pause: n1, at: 0s, for: 1500ms}, {kill: resource, at: 1s}",
                                "")
                        .result()
                        .requests()
                        .counts()
                        .due());
    }
}
