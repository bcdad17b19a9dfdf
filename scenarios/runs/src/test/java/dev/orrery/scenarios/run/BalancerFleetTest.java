package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.BalancerRuns.each;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.sim.exhibit.BackendLoad;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Long-lived connections, zone-aware routing and the panic threshold, with seed 1. The counts cover the 1,200 requests from 6s on. */
final class BalancerFleetTest {
    private static final String SCENARIO = """
            system: {name: load-balancer, nodes: {zones: {a: 3, b: 1}}, options: {%s}}
            duration: 11999ms
            warm-up: 6s
            cpu: {service-time: 1ms}
            workload: {name: requests, rate: 200/s, timeout: 1s, %s}
            faults: [%s]
            """;

    private static FinishedRun run(String options, String clients, String faults) {
        return BalancerRuns.run(SCENARIO.formatted(options, clients, faults));
    }

    /** Each request uses a random connection, so the percentages have a standard deviation of up to 1.5 points. */
    private static void assertPercentages(String expected, FinishedRun run) {
        assertArrayEquals(
                Stream.of(expected.split(" ", -1))
                        .mapToDouble(Double::parseDouble)
                        .toArray(),
                run.backends().stream()
                        .mapToDouble(load -> load.requests() / 12.0)
                        .toArray(),
                4,
                "seed 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            connections: 1                             | ''                          | 100 0 0 0
            connections: 6                             | ''                          | 33 33 17 17
            connections: 12                            | {add-node: {}, at: 2s}      | 25 25 25 25 0
            connections: 12, max-connection-age: 1s    | {add-node: {}, at: 2s}      | 20 20 20 20 20
            connections: 12                            | {stop: n1, at: 2s, for: 1s} | 0 33 33 33
            connections: 12, max-fails: 0, max-connection-age: 1s | {stop: n1, at: 2s, for: 1s} | 25 25 25 25
            connections: 12                            | {remove-node: n1, at: 2s}   | 0 33 33 33
            connections: 12, timeout: 200ms            | {kill: n1, at: 2s}          | 0 33 33 33
            connections: 12, policy: least-connections | {add-node: {}, at: 1s}, {stop: n1, at: 2s} | 0 25 25 25 25
            connections: 3, zone-min-servers: 1        | ''                          | 33 33 33 0
            """)
    void requestsFollowTheirConnections(String options, String faults, String percentages) {
        assertPercentages(percentages, run(options, "zone: a", faults));
    }

    @Test
    void failedHealthChecksDoNotCloseAConnection() {
        FinishedRun run =
                run("connections: 1, rules: haproxy, check-interval: 100ms", "zone: a", "{errors: {node: n1}, at: 2s}");

        assertEquals("1200 0 0 0", each(run, BackendLoad::failures), "seed 1");
    }

    @Test
    void renewingAConnectionDoesNotFailItsRequests() {
        FinishedRun run = run("connections: 2, max-connection-age: 1ms", "zone: a", "");

        assertEquals("0 0 0 0", each(run, BackendLoad::failures), "seed 1");
        assertEquals(1200, run.requests().ledger().counts().ok(), "seed 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "max-connection-age: 1s",
                "connections: 4, policy: hash",
                "connections: 4, servers: [a max-conns=2, b, c, d]"
            })
    void settingsThatWouldBeIgnoredAreRejected(String options) {
        assertNull(BalancerRuns.read(SCENARIO.formatted(options, "zone: a", "")).scenario());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | zones: [a, b] | ''                     | 300 300 300 300
            1 | zones: [a, b] | ''                     | 200 200 200 600
            2 | zones: [a, b] | ''                     | 350 350 350 150
            1 | zone: b       | {stop: n4, at: 2s}     | 400 400 400 0
            3 | zone: a       | {stop: n1, at: 2s}     | 0 400 400 400
            1 | zone: b       | {add-node: {zone: b}, at: 2s} | 0 0 0 600 600
            """)
    void requestsStayInAZoneWithEnoughServers(int minimum, String clients, String faults, String requests) {
        String evenClients = clients.startsWith("zones") ? clients + ", clients: 2, dispatch: own-client" : clients;

        assertEquals(
                requests,
                each(run("zone-min-servers: " + minimum, evenClients, faults), BackendLoad::requests),
                "seed 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            panic-threshold: 0%                        | n1, n2, n3 | 0 0 0 1200
            panic-threshold: 50%                       | n1, n2     | 0 0 600 600
            panic-threshold: 51%                       | n1, n2     | 300 300 300 300
            panic-threshold: 50%                       | n1, n2, n3 | 300 300 300 300
            panic-threshold: 50%, zone-min-servers: 1  | n1, n2, n3 | 300 300 300 300
            panic-threshold: 50%, servers: [a, b, c down, d backup] | n1, n2 | 600 600 0 0
            """)
    void healthChecksAreIgnoredBelowThePanicThreshold(String options, String failing, String requests) {
        FinishedRun run = run(
                "rules: haproxy, check-interval: 100ms, " + options,
                "zone: b",
                "{errors: {nodes: [" + failing + "]}, at: 2s}");

        assertEquals(requests, each(run, BackendLoad::requests), "seed 1");
    }

    @Test
    void panicEndsWhenEnoughServersHaveRecovered() {
        FinishedRun run = run(
                "check-interval: 100ms, panic-threshold: 50%",
                "zone: a", "{errors: {nodes: [n1]}, at: 1s}, {errors: {nodes: [n2, n3]}, at: 2s, for: 2s}");

        assertEquals("0 400 400 400", each(run, BackendLoad::requests), "seed 1");
    }

    @Test
    void panickingProxyExcludesNoServer() {
        FinishedRun run = run("check-interval: 100ms, panic-threshold: 100%", "zone: a", "{stop: n1, at: 2s}");

        assertEquals(List.of(), run.measured().played().facts().facts().during(0, Long.MAX_VALUE), "seed 1");
    }

    @Test
    void zoneRoutingWithoutClientsInAZoneIsRejected() {
        assertNull(BalancerRuns.read(SCENARIO.formatted("zone-min-servers: 1", "clients: 2", ""))
                .scenario());
    }
}
