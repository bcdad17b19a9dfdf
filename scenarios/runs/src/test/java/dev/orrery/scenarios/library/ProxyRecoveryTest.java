package dev.orrery.scenarios.library;

import static dev.orrery.scenarios.library.RecoveryRuns.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the load balancer with restarts and network faults. */
final class ProxyRecoveryTest {
    @Test
    void serverWithoutAConnectionDoesNotExecuteTheRequest() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: load-balancer, nodes: 2, options: {non-idempotent: 100, connect-timeout: 100ms}}
                duration: 2s
                workload: {name: requests, arrivals: [1s]}
                faults: [{partition: {between: [n1, proxy-1], direction: from}, at: 500ms}]
                """);

        // One response from n2, which the proxy passes on.
        assertEquals(2, sent(run, "Served"), "seed 1");
    }

    /**
     * The request is sent at 1s and takes 100ms. TCP resends data after 0.2s, 0.6s, 1.4s and 3s, and a handshake after 1s and 3s. A response
     * that is first sent at 1.1s therefore arrives at 2.5s.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition: {between: [n1, proxy-1]}, at: 1050ms, for: 1s                  | 2500
            partition: {between: [n1, proxy-1], block: reject}, at: 1050ms, for: 1s   | 2500
            partition: {between: [n1, proxy-1]}, at: 500ms, for: 1s                   | 2100
            partition: {between: [n1, proxy-1]}, at: 500ms, for: 2s                   | 4100
            partition: {between: [n1, proxy-1], direction: from}, at: 500ms, for: 2s  | 4100
            partition: {between: [n1, proxy-1], block: queue}, at: 500ms, for: 2s     | 2600
            loss: {node: n1, percent: 100%}, at: 500ms, for: 1s                       | 1700
            corrupt: {node: n1, percent: 100%}, at: 500ms, for: 2s                    | 4100
            """)
    void lostMessageIsResentAndExecutedOnce(String fault, long completedMillis) {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: load-balancer, nodes: 1}
                duration: 5s
                network: {latency: 0s}
                workload: {name: requests, timeout: 10s, arrivals: [1s 100ms]}
                faults: [{%s}]
                """.formatted(fault));

        assertEquals(completedMillis * 1_000_000, run.history().get(0).completedAt(), "seed 1");
        assertEquals(1, delivered(run, "Forward"), "seed 1");
    }

    @Test
    void resendingEndsWithTheTimeout() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: load-balancer, nodes: 1, options: {timeout: 1s}}
                duration: 5s
                workload: {name: requests, timeout: 10s, arrivals: [1s]}
                faults: [{loss: {node: n1, percent: 100%}, at: 500ms, for: 1500ms}]
                """);

        assertEquals(3, sent(run, "Forward"), "seed 1");
        assertEquals(0, delivered(run, "Forward"), "seed 1");
    }

    @Test
    void restartedServerResetsAResentRequest() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: load-balancer, nodes: 2}
                duration: 5s
                network: {latency: 0s}
                workload: {name: requests, timeout: 10s, arrivals: [1s]}
                faults: [{loss: {node: n1, percent: 100%}, at: 500ms, for: 1s}, {kill: n1, at: 1300ms, for: 100ms}]
                """);

        assertEquals(1_600_000_000L, run.history().get(0).completedAt(), "seed 1");
        assertEquals(1, run.backends().get(0).failures(), "seed 1");
        // One response from n2, which the proxy passes on.
        assertEquals(2, sent(run, "Served"), "seed 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition: {between: [n1, proxy-1]}", "loss: 30%"})
    void fewClientsRecoverSoonAfterTheHeal(String fault) {
        for (int seed = 1; seed <= 5; seed++) {
            FinishedRun run = RecoveryRuns.run(seed, """
                    system: {name: load-balancer, nodes: 3}
                    duration: 10s
                    workload: {name: requests, clients: 2, rate: 10/s}
                    faults: [{%s, at: 2s, for: 2s}]
                    heal: {at: 4s, converge-within: 5s}
                    """.formatted(fault));

            assertEquals(Verdict.PASS, run.result().outcome().verdict(), "seed " + seed);
            assertEquals(100, run.requests().ledger().counts().ok(), "seed " + seed);
        }
    }

    private static long delivered(FinishedRun run, String kind) {
        return run.traffic().stream()
                .filter(traffic -> traffic.kind().equals(kind))
                .mapToLong(MessageTraffic::delivered)
                .sum();
    }

    @Test
    void duplicateDoesNotShortenTheWork() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: load-balancer, nodes: 1}
                duration: 2s
                network: {latency: 0s, deliveries: [{from: proxy-1, to: n1, kind: Forward, number: 1, after: 0s, again: 1ms}]}
                workload: {name: requests, arrivals: [1s 300ms]}
                """);

        assertEquals(1_300_000_000L, run.history().get(0).completedAt(), "seed 1");
    }

    @Test
    void restartedHaproxyExcludesADeadServerAfterOneCheck() {
        FinishedRun run = RecoveryRuns.run(1, """
                system: {name: load-balancer, nodes: 2, options: {rules: haproxy, check-interval: 1s, retries: 0}}
                duration: 8s
                warm-up: 5100ms
                workload: {name: requests, rate: 20/s}
                faults: [{stop: n1, at: 500ms}, {kill: proxy-1, at: 4s, for: 1s}]
                """);

        assertEquals(0, run.backends().get(0).failures(), "seed 1");
    }

    /** A check starts within 1s of the crash. Three failures take 0.3s, with two intervals in between, so n1 is excluded before 5s. */
    @Test
    void checkOfADeadServerEndsAtTheConnectTimeout() {
        FinishedRun run = RecoveryRuns.run(1, """
        system: {name: load-balancer, nodes: 2, options: {rules: haproxy, check-interval: 1s, check-timeout: 1s, connect-timeout: 100ms, retries: 0}}
        duration: 7s
        warm-up: 5s
        workload: {name: requests, rate: 20/s}
        faults: [{kill: n1, at: 1500ms}]
        """);

        assertEquals(0, run.backends().get(0).failures(), "seed 1");
    }

    /** With or without failover, a request waits at most 200ms in the queue and 200ms for a response. */
    @ParameterizedTest
    @ValueSource(strings = {"redis", "kafka", "ring", "modulo"})
    void requestForAFullServerThatIsDownEndsWithinItsTimeouts(String placement) {
        for (int seed = 1; seed <= 6; seed++) {
            RandomStream random = new RandomStream(seed);
            String text = """
                    system:
                      name: load-balancer
                      nodes: 2
                      options: {policy: hash, placement: %s, %s, timeout: 200ms, retries: 0, servers: "a max-conns=%s, b"}
                    duration: 3s
                    workload: {name: requests, rate: %s/s, keys: 100, timeout: 2s}
                    faults: [{pause: n1, at: 200ms, for: 2s}]
                    """.formatted(
                            placement,
                            seed % 2 == 0 ? "rules: nginx" : "rules: haproxy, check-interval: 100ms",
                            1 + random.below(4),
                            100 + random.below(100));

            long longest = RecoveryRuns.run(seed, text).requests().ledger().due().stream()
                    .mapToLong(Request::latency)
                    .max()
                    .orElseThrow();

            assertTrue(longest >= 200_000_000 && longest <= 410_000_000, "seed " + seed + ": " + longest);
        }
    }

    /** Removing the other server makes nginx use the server that it had marked as down. */
    @Test
    void poolCanChangeWhileRequestsWaitForAServerThatIsDown() {
        for (int seed = 0; seed < 40; seed++) {
            FinishedRun run = RecoveryRuns.run(seed, """
                    system:
                      name: load-balancer
                      nodes: 2
                      options: {policy: hash, placement: redis, rules: nginx, timeout: 200ms, retries: 0, servers: "a max-conns=1, b"}
                    duration: 3s
                    workload: {name: requests, rate: 10/s, keys: 100, arrival: poisson, timeout: 2s}
                    faults: [{pause: n1, at: 200ms, for: 2s}, {remove-node: n2, at: 1500ms}]
                    """);

            assertNull(run.broken(), "seed " + seed);
        }
    }
}
