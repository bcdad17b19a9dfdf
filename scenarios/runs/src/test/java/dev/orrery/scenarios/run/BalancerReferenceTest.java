package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.BalancerRuns.MS;
import static dev.orrery.scenarios.run.BalancerRuns.each;
import static dev.orrery.scenarios.run.BalancerRuns.latencies;
import static dev.orrery.scenarios.run.BalancerRuns.read;
import static dev.orrery.scenarios.run.BalancerRuns.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.BackendLoad;
import dev.orrery.sim.request.LatencyDistribution;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The load balancer agrees with queueing theory, and with nginx 1.22.1 and HAProxy 2.6.12 on the 5,000 synthetic requests in
 * {@code arrivals.csv}. For each reference, the real program chose the servers, and their responses were released in the order of virtual time.
 */
@Tag("slow")
final class BalancerReferenceTest {
    /** The number of seeds for a policy that makes random choices. */
    private static final int SEEDS = 8;

    private static ScenarioReader.Reading replay(String options) {
        return read("""
        system: {name: load-balancer, nodes: 4, options: {%s, cache-size: 1000, miss-cost: 0s}}
        duration: 270s
        cpu: {cores: 1}
        workload: {name: requests, clients: 100, timeout: 30s, arrivals: {file: arrivals.csv}}
        faults: [{slow: {target: {nodes: [n4]}, factor: 3}, at: 0s, for: 270s}]
        """.formatted(options));
    }

    private static long misses(FinishedRun run) {
        return run.backends().stream().mapToLong(BackendLoad::misses).sum();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "policy: round-robin | 125 | 53 | 945 | 1250 1250 1250 1250 | 1503",
                "policy: hash, placement: haproxy | 332 | 83 | 3004 | 2066 666 802 1466 | 739",
                "policy: hash, placement: haproxy, placement-method: map-based | 155 | 66 | 1218 | 1043 1031 1717 1209 | 739"
            })
    void policiesWithoutTiesMatchExactly(String options, long mean, long p50, long p99, String requests, long misses) {
        FinishedRun run = run(replay(options), 1);
        LatencyDistribution latency = latencies(run);

        assertEquals(requests, each(run, BackendLoad::requests));
        assertEquals(misses, misses(run));
        assertEquals(mean, Math.round(latency.mean() / MS));
        assertEquals(p50 * MS, (double) latency.median());
        assertEquals(p99 * MS, (double) latency.quantile(0.99));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "policy: least-connections | 69 | 438 | 1465",
                "policy: two-choices | 78 | 499 | 1493",
                "policy: least-connections, rules: haproxy | 71 | 508 | 1498",
                "policy: two-choices, rules: haproxy | 96 | 732 | 1512",
                "policy: hash, rules: haproxy, placement: haproxy, balance-factor: 125 | 82 | 546 | 1138"
            })
    void otherPoliciesAreWithin15PercentOverSeeds(String options, double mean, double p99, double misses) {
        ScenarioReader.Reading scenario = replay(options);
        List<FinishedRun> runs = LongStream.rangeClosed(1, options.contains("two-choices") ? SEEDS : 1)
                .mapToObj(seed -> run(scenario, seed))
                .toList();

        assertEquals(mean, average(runs, run -> latencies(run).mean() / MS), 0.15 * mean);
        assertEquals(p99, average(runs, run -> latencies(run).quantile(0.99) / MS), 0.15 * p99);
        assertEquals(misses, average(runs, run -> (double) misses(run)), 0.05 * misses);
    }

    private static double average(List<FinishedRun> runs, ToDoubleFunction<FinishedRun> metric) {
        return runs.stream().mapToDouble(metric).average().orElseThrow();
    }

    /** Round robin makes each server an E4/M/1 queue, and a random choice makes it an M/M/1 queue. */
    @ParameterizedTest
    @CsvSource({"round-robin, 53.9", "random, 66.7"})
    void meanLatencyFollowsQueueingTheory(String policy, double mean) {
        FinishedRun run = run("""
        system: {name: load-balancer, nodes: 4, options: {policy: %s}}
        duration: 2000s
        cpu: {service-time: {distribution: exponential, mean: 50ms}}
        workload: {name: requests, clients: 50, rate: 20/s, arrival: poisson, timeout: 30s}
        """.formatted(policy));

        assertEquals(mean, latencies(run).mean() / MS, 0.025 * mean);
        assertEquals(Verdict.PASS, run.result().outcome().verdict());
    }

    /** The real nginx retried 9 of these 1,200 requests. */
    @Test
    void requestsShareWhatTheProxyKnowsAboutAHungServer() {
        FinishedRun run = run("""
        system: {name: load-balancer, nodes: 4, options: {timeout: 1s}}
        duration: 60s
        cpu: {service-time: 1ms}
        workload: {name: requests, clients: 400, rate: 20/s, timeout: 30s}
        faults: [{pause: n4, at: 0s, for: 60s}]
        """);

        assertEquals(9, run.backends().get(3).failures());
        assertTrue(latencies(run).quantile(0.99) <= 2 * MS);
    }
}
