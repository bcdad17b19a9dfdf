package com.example.plugins;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.OwnMetrics;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.scenarios.shrink.Shrinker;
import dev.orrery.sim.Progress;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The thresholds, signatures and shrunk cases of a user's system. */
final class OwnSystemTest {
    private static final String NAIVE =
            "system: {name: naive, nodes: 1}\nworkload: {name: register, clients: 4, rate: 100/s, mix: {read: 1, write: 1}, keys: %d}\n";

    /** The 100 requests record the values 1 to 100, under four labels. */
    @ParameterizedTest
    @CsvSource({
        "requests.total, 100",
        "level.max, 100",
        "commit-latency.p50, 50",
        "commit-latency.p99, 99ns",
        "commit-latency.p100, 100",
        "commit-latency.mean, 50.5",
        "hit-rate, 100"
    })
    void limitIsExactlyAtTheRecordedValue(String metric, String value) {
        String limits = "thresholds: {%s: ['<= %s', '< %s']}".formatted(metric, value, value);
        assertEquals(List.of(Verdict.PASS, Verdict.FAIL), verdicts(NAIVE.formatted(1) + limits));
    }

    @ParameterizedTest
    @ValueSource(strings = {"reqests.total", "requests.p99", "level.total"})
    void valueThatWasNotRecordedIsInconclusive(String metric) {
        assertEquals(
                List.of(Verdict.INCONCLUSIVE), verdicts(NAIVE.formatted(1) + "thresholds: {" + metric + ": '< 5'}"));
    }

    @ParameterizedTest
    @CsvSource({"latency.p99, > 1us, INCONCLUSIVE", "latency.p99, < 1s, PASS", "op-latency.p99, > 1us, PASS"})
    void builtInNameDoesNotHideAMetricThatMissesTheLimit(String metric, String limit, Verdict verdict) {
        var result = run(NAIVE.formatted(1) + "thresholds: {" + metric + ": '" + limit + "'}", 1);
        assertEquals(verdict, result.outcome().verdict());
        assertEquals(List.of(), result.plan().caveats());
    }

    @ParameterizedTest
    @CsvSource({"10000000, true", "10020000, false", "9980000, false"})
    void limitWithinTheRoundingOfAHistogramIsUndecided(long limit, boolean isTooNear) {
        Metrics recorded = new Metrics();
        Metrics.record(recorded.histogram("lag", ""), 10_000_000);
        OwnMetrics own = new OwnMetrics(recorded, 1);
        Metric median = own.usual().get(0);
        BigDecimal value = own.value(median).orElseThrow();
        assertEquals(isTooNear, Math.abs(value.longValue() - limit) <= own.rounding(median, value));
    }

    /** The first of 100 requests for one key is the only miss. */
    @ParameterizedTest
    @CsvSource({"99%, 'from: 0s'", "100%, 'from: 100ms'", "90%, 'until: 100ms'"})
    void hitRateCoversItsPeriod(String value, String period) {
        String pool =
                "system: {name: load-balancer, nodes: 1, options: {cache-size: 1, miss-cost: 0s}}\nworkload: {name: requests, rate: 100/s, keys: 1}\n";
        String limits = "thresholds: {hit-rate: [{limit: '>= %s', %s}, {limit: '> %s', %s}]}"
                .formatted(value, period, value, period);
        assertEquals(List.of(Verdict.PASS, Verdict.FAIL), verdicts(pool + limits));
    }

    @Test
    void exceptionHasOneSignatureWithSeeds0To9() {
        for (int seed = 0; seed < 10; seed++) {
            assertEquals(
                    new Signature(
                            "no-exception",
                            "java.lang.ArrayIndexOutOfBoundsException in com.example.plugins.NaiveStore$Store.receive"),
                    Signature.of(run(NAIVE.formatted(1000), seed)).orElseThrow());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void linkFaultsShrinkToOneDuplicate(int seed) {
        String faults = """
                faults:
                  - {duplicate: {percent: 50%, peers: all}, at: 300ms}
                  - {loss: {percent: 1%, peers: all}, at: 300ms}
                  - {delay: {by: {distribution: exponential, mean: 10ms}, peers: all}, at: 300ms}
                heal: 9s
                """;
        ShrinkResult shrunk = Shrinker.shrink(
                        subject("duration: 15s\n" + NAIVE.formatted(1) + faults), new Seed(seed), 2000, Progress.NONE)
                .orElseThrow();
        Scenario small = shrunk.subject().scenario();
        assertEquals(FaultPlan.NONE, small.faults(), shrunk.subject()::text);
        assertEquals(
                1,
                small.network().deliveries().stream()
                        .filter(each -> each.again() != null)
                        .count());
        assertTrue(shrunk.after().operations() <= 5, shrunk.subject()::text);
    }

    private static List<Verdict> verdicts(String body) {
        return run(body, 1).thresholds().stream()
                .map(RunResult.Threshold::verdict)
                .toList();
    }

    private static RunResult run(String body, int seed) {
        return Runs.run(subject("duration: 999ms\n" + body), new Seed(seed), RunOptions.LEAN)
                .result();
    }

    private static Subject subject(String body) {
        String text = "name: own\n" + body;
        var read = ScenarioReader.read(
                "own", text, Overrides.NONE, Catalog.onClassPath().with(new NaiveStore()));
        return Subject.of(requireNonNull(read.scenario(), () -> read.problems().toString()), text);
    }
}
