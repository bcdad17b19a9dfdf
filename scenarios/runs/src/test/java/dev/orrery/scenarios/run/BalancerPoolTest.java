package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.BalancerRuns.each;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.BackendLoad;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of a load balancer's pool, with seed 1. The counts cover the 120 requests from 6s on. */
final class BalancerPoolTest {
    private static final String ADD = "{add-node: {}, at: 2s}";
    private static final String REMOVE = "{remove-node: n1, at: 3s}";

    private static FinishedRun run(String options, String faults) {
        return BalancerRuns.run("""
                system: {name: load-balancer, nodes: 3, options: {%s}}
                duration: 11990ms
                warm-up: 6s
                cpu: {service-time: 1ms}
                workload: {name: requests, clients: 30, rate: 20/s, keys: 1000, timeout: 1s}
                faults: [%s]
                thresholds: {balance.requests: "< 9x"}
                """.formatted(options, faults));
    }

    static Stream<String> policies() {
        return Stream.concat(
                        Stream.of("round-robin", "least-connections", "two-choices", "random"),
                        Stream.of(Algorithm.values()).map(algorithm -> "hash, placement: " + algorithm))
                .flatMap(policy -> Stream.of(policy, policy + ", rules: haproxy, check-interval: 1s, proxies: 2"));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void everyPolicyFollowsThePool(String policy) {
        FinishedRun run = run("policy: " + policy, ADD + "," + REMOVE);

        assertEquals("0 1 1 1", each(run, load -> Math.min(1, load.requests())), "seed 1");
        assertEquals("0 0 0 0", each(run, BackendLoad::failures), "seed 1");
        assertEquals(120, run.requests().ledger().counts().ok(), "seed 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "40 40 40 | '' | ''",
                "0 60 60 | '' | " + REMOVE,
                "30 30 30 30 | '' | " + ADD,
                "0 40 40 40 | '' | {replace-node: n1, at: 2s}",
                "0 40 40 40 | '' | {kill: proxy-1, at: 1s, for: 3s}," + ADD + "," + REMOVE,
                "0 40 40 40 | '' | {kill: proxy-1, at: 4s, for: 1s}," + ADD + "," + REMOVE,
                "40 40 40 | servers: [n4, b, c] | " + ADD,
                "0 120 0 | policy: hash, servers: [a, b backup, c down] | " + REMOVE,
                "40 40 40 0 | rules: haproxy, check-interval: 500ms | {add-node: {name: n4}, at: 1s}, {stop: n4, at: 2s}"
            })
    void requestsGoToTheCurrentPool(String expected, String options, String faults) {
        assertEquals(expected, each(run(options, faults), BackendLoad::requests), "seed 1");
    }

    @Test
    void fairShareCoversOnlyTheTimeInThePool() {
        FinishedRun run =
                run("", ADD + ", {remove-node: {target: n1, leave-after: 1m}, at: 3s}, {stop: n1, at: 4s, for: 1s}");

        // n1 received 19 requests, and its fair share was 40/3 + 20/4, which rounds to 18.
        assertEquals("1.06x", run.result().thresholds().get(0).value(), "seed 1");
    }

    @ParameterizedTest
    @CsvSource({"2s, 0 0", "100ms, 1 0"})
    void removedServerDrainsUntilItsMachineLeaves(String leaveAfter, String failed) {
        FinishedRun run = BalancerRuns.run("""
                system: {name: load-balancer, nodes: 2, options: {timeout: 1s}}
                duration: 5s
                cpu: {service-time: 500ms}
                workload: {name: requests, timeout: 3s, arrivals: [1s]}
                faults: [{remove-node: {target: n1, leave-after: %s}, at: 1100ms}]
                """.formatted(leaveAfter));

        assertEquals(failed, each(run, BackendLoad::failures), "seed 1");
        assertEquals(1, run.requests().ledger().counts().ok(), "seed 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"partition: {groups: [[n1], [n2, n3, proxy-1]]}", "loss: 30%", "duplicate: 50%", "delay: 300ms"})
    void proxyRecoversFromNetworkFaults(String fault) {
        FinishedRun run = run(
                "timeout: 200ms, fail-timeout: 1s, check-interval: 200ms", "{" + fault + ", at: 1s, for: 2s}," + ADD);

        assertEquals(Verdict.PASS, run.result().outcome().verdict(), "seed 1");
        assertEquals("30 30 30 30", each(run, BackendLoad::requests), "seed 1");
    }
}
