package dev.orrery.scenarios.run;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Violations that a light load or an unresponsive system could hide. All runs use seed 1. */
class HiddenViolationsTest {

    private static CheckVerdict check(String name, String keys) {
        String text = "name: hidden\n" + keys;
        return Runs.run(
                        Subject.of(
                                requireNonNull(
                                        ScenarioReader.read("hidden", text).scenario()),
                                text),
                        new Seed(1),
                        RunOptions.DEFAULT)
                .result()
                .checks()
                .stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"wall, FAIL", "monotonic, PASS"})
    void defaultLoadContendsForALockThatExpiresEarly(String clock, Verdict expected) {
        assertEquals(expected, check("mutual-exclusion", """
                duration: 5s
                system: {name: redlock, servers: 5, options: {expiry-clock: %s}}
                workload: {name: critical-section, options: {length: 1s}}
                faults: [{clock-jump: {target: majority, by: 30s}, when: {event: lock-acquired}}]
                """.formatted(clock)).verdict());
    }

    @ParameterizedTest
    @CsvSource({"constant, false", "pairs, true"})
    void mutualExclusionIsExercisedOnlyByContention(String arrival, boolean isExercised) {
        assertEquals(
                isExercised,
                check(
                                        "mutual-exclusion",
                                        "duration: 5s\nsystem: central-lock\nworkload: {name: critical-section, rate: 1/s, arrival: "
                                                + arrival + "}")
                                .notExercised()
                        == null);
    }

    @ParameterizedTest
    @CsvSource({
        "all, no-lost-writes, FAIL",
        "n1, no-lost-writes, PASS",
        "'[n1, n2]', convergence, FAIL",
        "n1, convergence, PASS"
    })
    void wipesThatARingCannotRepairFail(String target, String name, Verdict expected) {
        assertEquals(expected, check(name, """
                duration: 4s
                system: {name: dynamo-kv, nodes: 6, options: {partitions: 32}}
                workload: mv-register
                faults: [{kill: {target: %s, disk: wipe, restart-after: 100ms}, at: 1s}]
                heal: {at: 2s, converge-within: 2s}
                """.formatted(target)).verdict());
    }

    @ParameterizedTest
    @CsvSource({"3s, 6s, PASS", "3s, 16s, PASS", "200ms, 1s, INCONCLUSIVE"})
    void deadlockFreeExcusesALostQuorumAndNeedsACompletedSection(String ttl, String down, Verdict expected) {
        assertEquals(expected, check("deadlock-free", """
                duration: 25s
                system: {name: redlock, servers: 5, options: {ttl: %s, checks-lease: true, delayed-restart: true}}
                workload: {name: critical-section, clients: 3, options: {length: 1s}}
                faults: [{kill: majority, at: 5s, for: %s}]
                """.formatted(ttl, down)).verdict());
    }
}
