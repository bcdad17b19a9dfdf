package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Latencies that the end of the run or an attempt's timeout cut short, with seed 1. The pool can serve 200 requests per second. */
final class CutShortLatencyTest {

    private static RunResult run(String text) {
        Scenario scenario =
                Objects.requireNonNull(ScenarioReader.read("pool", text).scenario());
        return Runs.run(Subject.of(scenario, text), new Seed(1), RunOptions.DEFAULT)
                .result();
    }

    private static RunResult pool(String load, String duration, String threshold) {
        return run("""
                name: pool
                system: {name: load-balancer, nodes: 2}
                cpu: {cores: 2, service-time: 20ms}
                workload: {name: requests, %s}
                duration: %s
                thresholds: {%s}
                """.formatted(load, duration, threshold));
    }

    private static Verdict verdict(RunResult result) {
        return result.thresholds().get(0).verdict();
    }

    private static boolean isLowerBound(RunResult result, long nanos) {
        return result.impact().latency(LatencyFigures.ALL, nanos).atLeast();
    }

    private static LatencyFigures latency(RunResult result) {
        return result.requests().latency(LatencyFigures.ALL).orElseThrow();
    }

    /** The truth comes from a longer run, in which the same requests finish. */
    @ParameterizedTest
    @CsvSource({"210, p99", "240, p99", "240, p50", "240, mean", "240, max", "300, p90"})
    void growingQueueMeetsOnlyTheLimitsThatItsRequestsMeet(int rate, String statistic) {
        String load = "rate: " + rate + "/s, timeout: 10s";
        String limit = "op-latency." + statistic + ": ";
        long truth = Durations.parse(pool(load, "12s", limit + "{limit: < 10s, until: 6s}")
                .thresholds()
                .get(0)
                .value());

        assertEquals(Verdict.FAIL, verdict(pool(load, "6s", limit + "< " + Durations.format(truth * 97 / 100))));
        assertEquals(Verdict.PASS, verdict(pool(load, "6s", limit + "< " + Durations.format(truth * 105 / 100))));
    }

    /** With seed 1, n2 still has a queue of ten seconds when n1 serves requests again. */
    @ParameterizedTest
    @CsvSource({"9s, FAIL", "12s, FAIL"})
    void idleServerDoesNotShortenAnotherServersQueue(String limit, Verdict expected) {
        assertEquals(expected, verdict(run("""
                name: pool
                system: {name: load-balancer, nodes: 2, options: {timeout: 30s, connect-timeout: 100ms}}
                duration: 30s
                cpu: {cores: 2, service-time: 20ms}
                workload: {name: requests, rate: 150/s, timeout: 30s}
                faults: [{kill: n1, at: 5s, for: 10s}]
                thresholds: {op-latency.p99: < LIMIT}
                """.replace("LIMIT", limit))));
    }

    @Test
    void queuedRequestsThatWillTimeOutAreNotAnswered() {
        assertEquals(Verdict.FAIL, verdict(pool("rate: 240/s, timeout: 1100ms", "6s", "answered: '>= 99%'")));
    }

    @Test
    void percentilesOfAGrowingQueueAreExact() {
        RunResult result = pool("rate: 240/s, timeout: 10s", "6s", "");
        assertFalse(isLowerBound(result, latency(result).p99()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"clients: 100, think: 1ms", "rate: 190/s, arrival: poisson", "rate: 100/s"})
    void steadyQueueHasExactPercentiles(String load) {
        RunResult result = pool(load, "6s", "op-latency.p99: < 600ms");
        assertEquals(Verdict.PASS, verdict(result));
        assertFalse(isLowerBound(result, latency(result).p99()));
    }

    @Test
    void readsDoNotQueueBehindSlowerWrites() {
        assertEquals(Verdict.PASS, verdict(run("""
                name: pool
                system: {name: dynamo-kv, nodes: 3}
                network: {latency: 2ms}
                disk: {sync: 40ms}
                warm-up: 1s
                duration: 5s
                workload: {name: mv-register, rate: 400/s, keys: 2000, mix: {read: 50, write: 50}}
                thresholds: {read-latency.max: < 20ms}
                """)));
    }

    /** Clients give up 0.7% of the requests after one attempt of 500 ms, and some others succeed a little later. */
    @ParameterizedTest
    @CsvSource({"p999, INCONCLUSIVE", "p90, PASS"})
    void timeoutOfAnAttemptIsALowerBound(String statistic, Verdict expected) {
        assertEquals(expected, verdict(run("""
                name: pool
                system: {name: dynamo-kv, nodes: {count: 6, zones: [a, b, c]}}
                duration: 20s
                workload: {name: mv-register, rate: 100/s, keys: 200, driver: {attempt-timeout: 500ms}}
                faults: [{kill: {target: {zone: a}, restart-after: 8s}, at: 5s}]
                thresholds: {op-latency.%s: < 600ms}
                """.formatted(statistic))));
    }
}
