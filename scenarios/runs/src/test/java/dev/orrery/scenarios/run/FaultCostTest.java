package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of a fault depends on that fault alone. Each property compares means over the seeds from 0. */
@Tag("seeds")
final class FaultCostTest {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 16 : 3;
    private static final long MILLI = 1_000_000;
    private static final String RAFT =
            "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, rate: %d/s, timeout: 3s}";

    static Stream<Arguments> faults() {
        return Stream.of(
                Arguments.of(RAFT, "kill: leader"),
                Arguments.of(RAFT, "pause: leader"),
                Arguments.of(RAFT, "partition: leader"),
                Arguments.of(RAFT, "stop: leader"),
                Arguments.of("system: dynamo-kv\nworkload: {name: mv-register, rate: %d/s}", "stop: all"),
                Arguments.of("system: load-balancer\nworkload: {name: requests, rate: %d/s}", "pause: proxy-1"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Tag("slow")
    void harmlessLongFaultChangesNoOtherRow(String system, String fault) {
        assertSameCost(
                rows(system, 40, "{%s, at: 4s, for: 2s}".formatted(fault)),
                rows(system, 40, "{delay: 100us, at: 2s}, {%s, at: 4s, for: 2s}".formatted(fault)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Tag("slow")
    void repetitionCostsAsMuchAsTheFirstFault(String system, String fault) {
        assertSameCost(
                rows(system, 40, "{%s, at: 2s, for: 2s}".formatted(fault)),
                rows(system, 40, "{%s, at: 2s, for: 2s}, {%s, at: 7s, for: 2s}".formatted(fault, fault)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    @Tag("slow")
    void rateChangesAnOutageByAtMostTheGapBetweenRequests(String system, String fault) {
        String once = "{%s, at: 2s, for: 2s}".formatted(fault);

        assertSameMean(rows(system, 10, once), rows(system, 100, once), row -> millis(row.outage()), 100);
    }

    @ParameterizedTest
    @CsvSource({"kill: n1, 1s", "kill: n1, 4s", "pause: n1, 2s", "partition: n1, 6s"})
    void timeoutOfAFewLostRequestsDoesNotProlongTheHarm(String fault, String timeout) {
        String pool = "system: {name: load-balancer, options: {policy: least-connections}}\ncpu: {service-time: 5ms}\n"
                + "workload: {name: requests, rate: %d/s, timeout: " + timeout + "}";

        for (ImpactPeriod row : rows(pool, 100, "{%s, at: 2s}".formatted(fault))) {
            assertTrue(row.missed() > 0, row::toString);
            assertEquals(2050, requireNonNull(row.harm()).last() / 1e6, 60, row::toString);
        }
    }

    @Test
    void backlogOfASlowServerCountsForItsFault() {
        RunResult result = run("""
                system: {name: dynamo-kv, nodes: 5}
                duration: 20s
                cpu: {cores: 1, service-time: 2ms}
                workload: {name: mv-register, keys: 500, rate: 200/s}
                faults: [{slow: {target: n1, factor: 20}, at: 5s, for: 6s}]
                """, 1);

        assertEquals(0, result.impact().periods().get(0).missed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause", "partition"})
    void waitForAFailedHolderStaysOutOfTheRowWithoutAFault(String fault) {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<ImpactPeriod> rows = run("""
                    system: {name: central-lock}
                    workload: {name: critical-section, clients: 5, think: 10ms, timeout: 30s, options: {length: 500ms}}
                    duration: 25s
                    faults: [{%s: holder, at: 4800ms}]
                    """.formatted(fault), seed).impact().periods();

            // A contender waits for at most four sections, and after the fault also for the lease of 10s.
            assertEquals(2000, millis(rows.get(0).p99()), 200, "seed " + seed);
            assertTrue(millis(rows.get(1).p99()) > 9000, "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 35, 40, 45, 50, 60})
    void constantDelayHasNoRecoveryBeforeItEnds(int delay) {
        for (ImpactPeriod row : rows(RAFT, 100, "{delay: %dms, at: 2s, for: 8s}".formatted(delay))) {
            assertEquals(row.slow() > 0, requireNonNull(row.recoveredAfter()).atLeast(), row::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 15, 20})
    void delayBelowTheLimitDoesNotProlongAnotherRecovery(int delay) {
        for (ImpactPeriod row :
                rows(RAFT, 100, "{delay: %dms, at: 2s}, {pause: all, at: 5s, for: 1s}".formatted(delay))) {
            assertEquals(1500, millis(row.recoveredAfter()), 700, row::toString);
        }
    }

    @Test
    void distantClientsDoNotProlongARecovery() {
        String zones = """
                system: {name: raft-kv, nodes: {count: 3, zones: [near]}}
                network: {distances: [{between: [near, far], latency: 30ms}]}
                workload: {name: register, rate: %d/s, timeout: 3s, zones: {near: 40, far: 10}}""";

        for (ImpactPeriod row : rows(zones, 100, "{pause: all, at: 4s, for: 1s}")) {
            assertEquals(1000, millis(row.recoveredAfter()), 800, row::toString);
        }
    }

    @Test
    void rowCountsTheRequestsOfItsStatedTime() {
        for (ImpactPeriod row : rows(RAFT, 100, "{kill: follower, at: 2s}, {kill: leader, at: 4s, for: 1s}")) {
            assertEquals(List.of("kill"), row.during());
            assertEquals(
                    (requireNonNull(row.countedUntil()) - row.from()) / 1e7,
                    (double) row.requests().due(),
                    2);
        }
    }

    @Test
    void rowHasAnEarlierFaultThatIsStillActive() {
        String proxies = "system: {name: load-balancer, options: {proxies: 2}}\nworkload: {name: requests, rate: %d/s}";

        assertEquals(
                List.of("f1", "f2"),
                rows(proxies, 100, "{kill: proxy-1, at: 2s, for: 6s}, {stop: n3, at: 4s}")
                        .get(0)
                        .faults());
    }

    @Test
    void faultOfTheLeaderSparesADeposedLeader() {
        for (ImpactPeriod row : rows(RAFT, 20, "{partition: leader, at: 2s}, {kill: leader, at: 5s, for: 2s}")) {
            assertTrue(millis(row.outage()) >= 2000, row::label);
        }
    }

    @Test
    void outageIsInTheRowWhereItStarted() {
        assertNull(rows(RAFT, 20, "{kill: [n1, n2], at: 2s, for: 4s}, {kill: n3, at: 4s, for: 1s}")
                .get(0)
                .outage());
    }

    private static void assertSameCost(List<ImpactPeriod> one, List<ImpactPeriod> other) {
        assertSameMean(one, other, row -> millis(row.outage()), 25);
        assertSameMean(one, other, row -> millis(row.recoveredAfter()), 25);
        assertSameMean(one, other, row -> (double) row.missed(), 1);
        assertSameMean(one, other, row -> (double) row.requests().due(), 1);
    }

    /** Allows the resolution of the measurement, and three standard errors. Those are capped, because a large error would raise them too. */
    private static void assertSameMean(
            List<ImpactPeriod> one, List<ImpactPeriod> other, ToDoubleFunction<ImpactPeriod> value, double resolution) {
        double[] differences = IntStream.range(0, SEEDS)
                .mapToDouble(seed -> value.applyAsDouble(one.get(seed)) - value.applyAsDouble(other.get(seed)))
                .toArray();
        double mean = Arrays.stream(differences).sum() / SEEDS;
        double variance =
                Arrays.stream(differences).map(each -> Math.pow(each - mean, 2)).sum() / (SEEDS - 1);
        assertEquals(
                0,
                mean,
                resolution + Math.min(resolution, 3 * Math.sqrt(variance / SEEDS)),
                Arrays.toString(differences));
    }

    private static double millis(@Nullable Measured time) {
        return time == null ? 0 : time.nanos() / (double) MILLI;
    }

    /** Returns for each seed the row that the last fault starts. */
    private static List<ImpactPeriod> rows(String system, int rate, String faults) {
        return IntStream.range(0, SEEDS)
                .mapToObj(seed ->
                        run(system.formatted(rate) + "\nduration: 12s\nwarm-up: 1s\nfaults: [" + faults + "]", seed))
                .map(result -> result.impact().periods().stream()
                        .filter(period -> period.from()
                                == result.plan()
                                        .steps()
                                        .get(result.plan().steps().size() - 1)
                                        .at())
                        .findFirst()
                        .orElseThrow())
                .toList();
    }

    static RunResult run(String body, long seed) {
        String text = "name: cost\n" + body;
        var read = ScenarioReader.read("cost", text);
        Subject subject =
                Subject.of(requireNonNull(read.scenario(), () -> read.problems().toString()), text);
        return Runs.run(subject, new Seed(seed), RunOptions.DEFAULT).result();
    }
}
