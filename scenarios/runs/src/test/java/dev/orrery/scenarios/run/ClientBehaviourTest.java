package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients see of faults, and which settings a run names as the cause. All runs use seed 1. */
final class ClientBehaviourTest {
    private static final String LOCK = """
            system: {name: raft-lock, servers: 3, options: {lease: 4s}}
            workload: {name: critical-section, clients: 4, think: 50ms, timeout: 10s, options: {length: 100ms}}
            """;

    private static final long MILLI = 1_000_000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft-kv, options: {hand-over: stop} | register, rate: 100/s | leader
            raft-kv, options: {hand-over: stop} | register, clients: 3, think: 1ms | leader
            dynamo-kv | mv-register, rate: 50/s | n1
            load-balancer, options: {proxies: 2} | requests, clients: 5, think: 1ms, driver: {retry: {max-attempts: 2}} | proxy-1
            """)
    void onlyADeadMachineMakesClientsWaitForATimeout(String system, String workload, String target) {
        String text = "system: {name: %s}\nworkload: {name: %s}\nfaults: [{%%s: %s, at: 2s}]"
                        .formatted(system, workload, target)
                + "\nthresholds: {latency.max: '< 200ms', answered: '>= 100%%'}";

        assertEquals(Verdict.PASS, run(text.formatted("stop")).outcome().verdict());
        assertEquals(Verdict.FAIL, run(text.formatted("kill")).outcome().verdict());
    }

    @Test
    void spikeAvoidsAFollowerThatIsDead() {
        assertEquals(0, run("""
                system: {name: raft-kv, nodes: 5}
                network: {latency: 15ms}
                workload: {name: register, stages: [{rate: 20/s, for: 3s}, {rate: 500/s, for: 2s}]}
                faults: [{kill: follower, at: 2s}]
                """).attempts().retries());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            load-balancing: round-robin | 140 | 160
            attempt-timeout: 100ms | 0 | 0
            hedging: {delay: 50ms} | 0 | 0
            attempt-timeout: 100ms, retry: {max-attempts: 1} | 120 | 170
            attempt-timeout: 100ms, retry: {max-attempts: 1}, circuit-breaker: {consecutive-failures: 1} | 5 | 15
            """)
    void driverDecidesWhatADeadProxyCosts(String driver, long least, long most) {
        long missed = run("system: {name: load-balancer, options: {proxies: 2}}\nfaults: [{kill: proxy-1, at: 2s}]\n"
                        + "workload: {name: requests, rate: 100/s, timeout: 1s, driver: {" + driver + "}}")
                .impact()
                .periods()
                .get(1)
                .missed();

        assertTrue(least <= missed && missed <= most, () -> missed + " missed");
    }

    @Test
    void hedgeOutlivesTheRefusalOfItsFirstAttempt() {
        assertEquals(0, run("""
                system: {name: load-balancer, options: {proxies: 2}}
                network: {latency: 30ms}
                workload: {name: requests, rate: 50/s, driver: {hedging: {delay: 20ms}}}
                faults: [{stop: proxy-1, at: 2s}]
                """).impact().periods().get(1).missed());
    }

    @Test
    void concurrentRequestsShareOneRetryBudget() {
        RunResult result = run("""
                system: load-balancer
                workload: {name: requests, rate: 500/s, driver: {attempt-timeout: 100ms, retry: {budget: 10%}}}
                faults: [{pause: all, at: 1s}]
                """);

        // Five clients start with ten retries each, and earn a tenth of the requests after the warm-up.
        assertEquals(
                5 * 10 + result.attempts().operations() / 10.0,
                (double) result.attempts().retries(),
                20);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "load-balancing: leader | client-retry | 500",
                "attempt-timeout: 800ms | attempt-timeout | 800",
                "attempt-timeout: 1s | '' | 1000"
            })
    void failoverLastsUntilTheClientsTimer(String driver, String setting, long millis) {
        RunResult result = run(
                "system: raft-kv\nfaults: [{kill: leader, at: 2s}]\nworkload: {name: register, rate: 50/s, timeout: 1s, driver: {"
                        + driver + "}}");

        assertEquals(
                setting,
                requireNonNull(result.impact().periods().get(1).harm())
                        .waits()
                        .get(0)
                        .timer());
        assertEquals((double) millis, result.outages().get(0).length() / (double) MILLI, 10);
    }

    @ParameterizedTest
    @CsvSource({"0s, 200", "16s, 53"})
    void slowStartRaisesTheWeightEachSecond(String slowStart, double requests) {
        // Beside a weight of 16, the weights 1 to 4 get 6%, 11%, 16% and 20% of 100 requests each.
        RunResult result = run("system: {name: load-balancer, nodes: 1, options: {slow-start: " + slowStart + "}}\n"
                + "workload: {name: requests, rate: 100/s}\nfaults: [{add-node: {}, at: 1s}]");

        assertEquals(requests, (double) result.capacity().backends().get(1).requests(), 2);
    }

    @ParameterizedTest
    @CsvSource({"20ms, true", "1s, false"})
    void triggeredFaultInTheWarmUpIsNamed(String delay, boolean isNamed) {
        assertEquals(
                isNamed,
                warns(
                        "warm-up",
                        run(LOCK + "faults: [{kill: holder, when: {event: lock-acquired, after: " + delay + "}}]")));
    }

    @Test
    void clientThatOnlyAskedForDeadKeysIsNotCalledDead() {
        assertEquals(
                List.of("key 14", "key 15", "key 3", "key 6"),
                run("""
                system: {name: dynamo-kv, nodes: 5}
                workload: {name: mv-register, rate: 100/s}
                duration: 30s
                faults: [{stop: n1, at: 5s}, {stop: n2, at: 15s}]
                """, 1).details().unrecovered());
    }

    private static boolean warns(String key, RunResult result) {
        return result.plan().caveats().stream()
                .anyMatch(warning -> warning.key().equals(key));
    }

    private static RunResult run(String body) {
        return run("duration: 5s\nwarm-up: 1s\n" + body, 1);
    }

    private static RunResult run(String body, long seed) {
        return FaultCostTest.run(body, seed);
    }

    @ParameterizedTest
    @CsvSource({"0s", "5s", "60s"})
    void retryReachesAServerInItsSlowStartWithSeed1(String slowStart) {
        assertEquals(0, run("""
                system: {name: load-balancer, nodes: 2, options: {policy: hash, rules: haproxy, placement: haproxy,
                  retries: 1, check-interval: 2s, slow-start: %s}}
                duration: 20s
                workload: {name: requests, rate: 100/s, keys: 1000, timeout: 5s}
                faults: [{stop: {target: n2, restart-after: 7s}, at: 1s}, {stop: n1, at: 16s}]
                """.formatted(slowStart), 1).requests().counts().missed());
    }

    @Test
    void standbysWaitIsNotShownAsTheCostOfAFaultWithSeed1() {
        RunResult result = run("""
                system: {name: raft-lock, servers: 3}
                workload: {name: leader-election, clients: 3}
                duration: 20s
                faults: [{pause: follower, at: 10s, for: 100ms}]
                """, 1);
        assertEquals(0, result.impact().periods().get(1).slow());
    }
}
