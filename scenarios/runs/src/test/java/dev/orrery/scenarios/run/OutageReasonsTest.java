package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The reasons of outages, which consist of the recorded facts and the waits. */
final class OutageReasonsTest {
    private static final List<String> WORKLOADS =
            List.of("critical-section", "register", "mv-register", "list-append", "files", "requests");

    /** The servers are paused, cut off and killed, each for a while, and at last killed for good. */
    private static final String SCENARIO = """
            name: outages
            system: {name: %s, nodes: %d}
            duration: 20s
            workload: {name: %s, clients: 4, rate: 40/s}
            faults:
              - {pause: {target: {mode: majority}}, at: 2s, for: 3s}
              - {partition: {target: {mode: majority}}, at: 7s, for: 3s}
              - {kill: {target: {mode: majority}, restart-after: 3s}, at: 12s}
              - {kill: {target: {mode: all}}, at: 17s}
            """;

    static Stream<String> systems() {
        return Catalog.onClassPath().systems().values().stream()
                .filter(system -> system.getClass().getName().startsWith("dev.orrery.algorithms"))
                // It decides once, before the first fault.
                .filter(system -> !system.operations().contains("propose"))
                .map(system -> system.name());
    }

    private static List<Outage> outages(String system) {
        List<Outage> outages = new ArrayList<>();
        for (String workload : WORKLOADS) {
            // The central lock has one server, and the file system needs six servers.
            int nodes = system.equals("central-lock") ? 1 : 6;
            String text = SCENARIO.formatted(system, nodes, workload);
            Scenario scenario = ScenarioReader.read(system, text).scenario();
            for (long seed = 1; seed <= 2 && scenario != null; seed++) {
                outages.addAll(Runs.run(Subject.of(scenario, text), new Seed(seed), RunOptions.DEFAULT.keepGoing(true))
                        .result()
                        .outages());
            }
        }
        return outages;
    }

    @ParameterizedTest
    @CsvSource({"3s, 2", "3s, 1", "4s, 2", "5s, 3"})
    void rollingRestartOfALockNamesEachServerThatItWaitedFor(String ttl, int secondsApart) {
        RunResult result = FaultCostTest.run("""
                system: {name: redlock, servers: 3, options: {ttl: %s, delayed-restart: true}}
                duration: 20s
                workload: {name: critical-section, clients: 3, options: {length: 100ms}}
                faults: [{stop: n1, at: 2s, for: 1s}, {stop: n2, at: %ds, for: 1s}, {stop: n3, at: %ds, for: 1s}]
                """.formatted(ttl, 2 + secondsApart, 2 + 2 * secondsApart), 1);

        String waits = result.impact().periods().toString();
        assertTrue(waits.contains("node=n1") && waits.contains("node=n2"), waits);
    }

    @ParameterizedTest
    @CsvSource({
        "raft-lock, lease: 10s",
        "raft-lock, lease: 4s",
        "raft-lock, 'lease: 4s, expiry-interval: 2s'",
        "raft-lock, 'lease: 4s, lock-delay: 3s'",
        "raft-lease-lock, lease: 10s",
        "central-lock, lease: 10s",
        "redlock, ttl: 10s"
    })
    void timesInTheReasonAddUpToADeadHoldersOutage(String system, String options) {
        Outage outage =
                FaultCostTest.run("""
                system: {name: %s, options: {%s}}
                duration: 20s
                workload: {name: critical-section, clients: 3, options: {length: 100ms}}
                faults: [{kill: holder, when: {event: lock-acquired}}]
                """.formatted(system, options), 1).outages().get(0);

        double stated = Pattern.compile("([0-9.]+)s\\b")
                .matcher(outage.reason().replaceFirst(".*whose (lease.*?)(\\. .*|$)", "$1"))
                .results()
                .mapToDouble(time -> Double.parseDouble(time.group(1)))
                .sum();
        assertEquals(stated, outage.length() / 1e9, stated / 8, outage::toString);
    }

    @ParameterizedTest
    @MethodSource("systems")
    @Tag("long")
    void eachOutageHasTheRequestsThatWaited(String system) {
        List<Outage> outages = outages(system);
        assertFalse(outages.isEmpty());
        outages.forEach(outage -> assertFalse(outage.operations().isEmpty(), outage::toString));
    }
}
