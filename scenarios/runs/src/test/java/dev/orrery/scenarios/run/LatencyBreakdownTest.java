package dev.orrery.scenarios.run;

import static dev.orrery.sim.latency.LatencyPart.CLIENT_QUEUE;
import static dev.orrery.sim.latency.LatencyPart.CPU_QUEUE;
import static dev.orrery.sim.latency.LatencyPart.CPU_SERVICE;
import static dev.orrery.sim.latency.LatencyPart.DISK;
import static dev.orrery.sim.latency.LatencyPart.LEADER_OR_LOCK;
import static dev.orrery.sim.latency.LatencyPart.NETWORK;
import static dev.orrery.sim.latency.LatencyPart.PAUSE;
import static dev.orrery.sim.latency.LatencyPart.RETRIES;
import static dev.orrery.sim.latency.LatencyPart.TIMERS;
import static dev.orrery.sim.latency.LatencyPart.UNATTRIBUTED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.library.Library;
import dev.orrery.scenarios.result.LatencyBreakdown;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.latency.LatencyPart;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with seed 1 and fixed times, whose latency parts can be calculated by hand. A message takes 1 ms. */
final class LatencyBreakdownTest {
    private static final long MS = 1_000_000;
    private static final String ONE_SERVER = "{name: raft-kv, nodes: 1}";
    private static final String WRITE = "{client: c1, f: write, key: 1, value: 1, at: 2s}";

    private static RunResult run(String text, RunOptions options) {
        ScenarioReader.Reading reading = ScenarioReader.read("parts", text);
        Scenario scenario = Objects.requireNonNull(reading.scenario(), reading.problems()::toString);
        return Runs.run(Subject.of(scenario, text), new Seed(1), options).result();
    }

    /** Runs a system with planned operations only, from 2 s on. */
    private static RunResult planned(String system, String workload, long syncMs, String operations, String more) {
        return run("""
                name: parts
                system: %s
                duration: 20s
                warm-up: 2s
                network: {latency: 1ms}
                disk: {read: 0s, write: 0s, sync: %dms}
                workload: {%s, clients: 2, think: 1h, timeout: 15s, operations: [%s]}
                %s
                """.formatted(system, syncMs, workload, operations, more), RunOptions.DEFAULT);
    }

    private static RunResult writes(String system, long syncMs, String operations, String more) {
        return planned(system, "name: register", syncMs, operations, more);
    }

    /** Returns the parts of the slowest operation in nanoseconds, without those that are 0. */
    private static Map<LatencyPart, Long> slowest(RunResult result) {
        LatencyBreakdown p99 = result.breakdown().get(1);
        assertEquals(result.latency().get(0).max(), p99.total());
        Map<LatencyPart, Long> parts = new EnumMap<>(LatencyPart.class);
        largestFirst(p99).forEach(part -> parts.put(part, p99.nanos(part)));
        return parts;
    }

    private static String secondWrite(String client, String at) {
        return WRITE + ", {client: " + client + ", f: write, key: 2, value: 2, at: " + at + "}";
    }

    @Test
    void writeToOneServerTakesARoundTripAndASync() {
        assertEquals(Map.of(NETWORK, 2 * MS, DISK, 5 * MS), slowest(writes(ONE_SERVER, 5, WRITE, "")));
    }

    @Test
    void replicatedWriteTakesTwoRoundTripsAndOneSync() {
        assertEquals(Map.of(NETWORK, 4 * MS, DISK, 5 * MS), slowest(writes("{name: raft-kv, nodes: 3}", 5, WRITE, "")));
    }

    @Test
    void groupCommitKeepsTheRequestsOwnNetworkTime() {
        // The second write arrives 2 ms into the first sync, and needs the next one.
        assertEquals(
                Map.of(NETWORK, 2 * MS, DISK, 18 * MS),
                slowest(writes(ONE_SERVER, 10, secondWrite("c2", "2002ms"), "")));
    }

    @Test
    void stalledDiskIsDiskTime() {
        String stall = "faults: [{disk-stall: {target: {nodes: [n1]}}, at: 1900ms, for: 301ms}]";
        assertEquals(Map.of(NETWORK, 2 * MS, DISK, 205 * MS), slowest(writes(ONE_SERVER, 5, WRITE, stall)));
    }

    @Test
    void secondRequestWaitsForTheCore() {
        assertEquals(
                Map.of(NETWORK, 2 * MS, CPU_QUEUE, 7 * MS, CPU_SERVICE, 10 * MS),
                slowest(writes(ONE_SERVER, 0, secondWrite("c2", "2003ms"), "cpu: {cores: 1, service-time: 10ms}")));
    }

    @Test
    void secondRequestOfABusyClientWaitsInItsQueue() {
        assertEquals(
                Map.of(CLIENT_QUEUE, 6 * MS, NETWORK, 2 * MS, DISK, 5 * MS),
                slowest(writes(ONE_SERVER, 5, secondWrite("c1", "2001ms"), "")));
    }

    @Test
    void clientQueueBehindASlowRequestIsNotRelabelled() {
        String three = secondWrite("c1", "2001ms") + ", {client: c1, f: write, key: 3, value: 3, at: 2002ms}";
        LatencyBreakdown p99 = writes(ONE_SERVER, 5, three, "").breakdown().get(1);
        assertQueued(p99);
        assertEquals("disk", p99.queuedBehind());
    }

    @Test
    void clientQueueBehindATimeoutIsNotRelabelled() {
        String loss = "faults: [{loss: {percent: 100%, peers: clients}, at: 1990ms, for: 15010ms}]";
        LatencyBreakdown p99 = writes(ONE_SERVER, 5, secondWrite("c1", "2001ms"), loss)
                .breakdown()
                .get(1);
        assertQueued(p99);
        assertEquals(LatencyBreakdown.FAILURES, p99.queuedBehind());
    }

    @Test
    void shortClientQueueNeedsNoExplanation() {
        assertNull(writes(ONE_SERVER, 5, secondWrite("c1", "2006ms"), "")
                .breakdown()
                .get(1)
                .queuedBehind());
    }

    @Test
    @Tag("slow")
    void partsOfASingleQueueMatchQueueingTheory() throws IOException {
        // M/M/1 with 0.6 arrivals per ms and 1 ms of service: a request with the latency t has a mean service time of
        // (1 - e^(-0.6 t)) / 0.6.
        List<LatencyBreakdown> breakdown =
                run(bundled("load/one-server"), RunOptions.DEFAULT).breakdown();
        double median = (double) breakdown.get(0).total() / MS;
        assertEquals(
                (1 - StrictMath.exp(-0.6 * median)) / 0.6,
                (double) breakdown.get(0).nanos(CPU_SERVICE) / MS,
                0.15);
        assertEquals(1, (double) breakdown.get(2).nanos(CPU_SERVICE) / MS, 0.02);
        assertEquals(1.5, (double) breakdown.get(2).nanos(CPU_QUEUE) / MS, 0.15);
    }

    @Test
    void retryThatSharesAnotherClientsCommitIsStillARetry() throws IOException {
        LatencyBreakdown p99 = run(bundled("without/snapshots"), RunOptions.DEFAULT)
                .breakdown()
                .get(1);
        assertEquals(
                List.of(RETRIES, LEADER_OR_LOCK, NETWORK), largestFirst(p99).subList(0, 3));
    }

    @Test
    void lostRequestCostsItsTimeout() {
        String loss = "faults: [{loss: {percent: 100%, peers: clients}, at: 1990ms, for: 100ms}]";
        assertEquals(
                Map.of(RETRIES, 300 * MS, NETWORK, 2 * MS, DISK, 5 * MS),
                slowest(writes("{name: raft-kv, nodes: 1, options: {client-retry: 300ms}}", 5, WRITE, loss)));
    }

    @Test
    void pausedServerIsNeitherNetworkNorDisk() {
        String pause = "faults: [{pause: {target: {nodes: [n1]}}, at: 1990ms, for: 111ms}]";
        assertEquals(
                Map.of(PAUSE, 100 * MS, NETWORK, 2 * MS, DISK, 5 * MS), slowest(writes(ONE_SERVER, 5, WRITE, pause)));
    }

    @Test
    void timeToApplyIsATimer() {
        assertEquals(
                Map.of(TIMERS, 30 * MS, NETWORK, 2 * MS, DISK, 5 * MS),
                slowest(writes("{name: raft-kv, nodes: 1, options: {apply-time: 30ms}}", 5, WRITE, "")));
    }

    @Test
    void requestWaitsForALeaderUntilItIsElected() {
        String kill = "faults: [{kill: {target: {role: leader}}, at: 1999ms}]";
        RunResult result = writes("{name: raft-kv, nodes: 3}", 5, WRITE, kill);
        long elected = result.reports().roles().stream()
                .filter(change -> change.role().equals("leader"))
                .mapToLong(change -> change.at())
                .max()
                .orElseThrow();
        long waited = elected - 2000 * MS;
        long untilLastAttempt = result.latency().get(0).max() - 9 * MS;
        assertEquals(
                Map.of(LEADER_OR_LOCK, waited, RETRIES, untilLastAttempt - waited, NETWORK, 4 * MS, DISK, 5 * MS),
                slowest(result));
    }

    @Test
    void waiterWaitsUntilTheReleaseArrives() {
        // c1 has the lock at 2,002 ms and works for 500 ms. Its release arrives at 2,503 ms, and c2's request at
        // 2,001.5 ms.
        RunResult result = planned(
                "{name: central-lock, servers: 1}",
                "name: critical-section, options: {length: 500ms, guards: nothing}",
                0,
                "{client: c1, f: acquire, at: 2s}, {client: c2, f: acquire, at: 2000500us}",
                "");
        assertEquals(Map.of(LEADER_OR_LOCK, 501_500_000L, NETWORK, 2 * MS), slowest(result));
    }

    @Test
    void pollingForATakenLockIsWaitingForTheLock() {
        RunResult result = planned(
                "{name: raft-lock, servers: 3}",
                "name: critical-section, options: {length: 500ms, guards: nothing}",
                0,
                "{client: c1, f: acquire, at: 2s}, {client: c2, f: acquire, at: 2000500us}",
                "");
        // Only the last request counts as network: a round trip to the leader, and one to its followers.
        assertEquals(Map.of(LEADER_OR_LOCK, result.latency().get(0).max() - 4 * MS, NETWORK, 4 * MS), slowest(result));
    }

    @Test
    void transactionsThatCompeteForKeysWaitForLocksOrRestart() throws IOException {
        LatencyBreakdown mean = run(bundled("transactions/contention"), RunOptions.DEFAULT.maxEvents(30_000))
                .breakdown()
                .get(2);
        assertEquals(LEADER_OR_LOCK, largestFirst(mean).get(0));
        assertTrue(100 * mean.nanos(UNATTRIBUTED) < mean.total(), mean::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft-nemesis",
                "raft-swizzle-clog",
                "multi-paxos-snapshots",
                "ring-churn",
                "fs-churn",
                "load/hot-key",
                "locks/raft-lock",
                "locks/one-dead-node",
                "campaign/txn-ranges",
                "campaign/db-leases"
            })
    @Tag("slow")
    void partsAddUpToTheLatenciesAndChangeNoEvent(String name) throws IOException {
        RunResult result = run(bundled(name), RunOptions.DEFAULT.maxEvents(30_000));
        LatencyFigures all = result.latency().get(0);
        assertEquals(
                List.of(all.p50(), all.p99(), all.mean()),
                result.breakdown().stream().map(LatencyBreakdown::total).toList());
        assertTrue(result.breakdown().stream()
                .flatMap(each -> each.causes().values().stream())
                .allMatch(nanos -> nanos >= 0));
        assertEquals(
                run(bundled(name), RunOptions.LEAN.maxEvents(30_000)).extent().digest(),
                result.extent().digest());
    }

    private static String bundled(String name) throws IOException {
        try (InputStream in = Library.open(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertQueued(LatencyBreakdown p99) {
        assertEquals(p99.nanos(LatencyPart.CLIENT_QUEUE), p99.causes().get(LatencyPart.CLIENT_QUEUE.label()));
    }

    private static List<LatencyPart> largestFirst(LatencyBreakdown breakdown) {
        return Stream.of(LatencyPart.values())
                .filter(part -> breakdown.nanos(part) > 0)
                .sorted(Comparator.comparingLong(breakdown::nanos).reversed())
                .toList();
    }
}
