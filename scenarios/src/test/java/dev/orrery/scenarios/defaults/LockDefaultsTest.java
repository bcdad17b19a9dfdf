package dev.orrery.scenarios.defaults;

import static dev.orrery.scenarios.defaults.DefaultsTest.assertVerdict;
import static dev.orrery.scenarios.defaults.DefaultsTest.run;
import static dev.orrery.scenarios.defaults.DefaultsTest.valid;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The servers, the resource and the derived options of locks. */
final class LockDefaultsTest {
    private static final String RAFT = "system: {name: raft-lock, servers: 3}\nworkload: critical-section\n";
    private static final String CENTRAL = "system: central-lock\nworkload: critical-section\n";

    @Test
    void serversExcludeTheResourceAndEitherKeyOverridesTheOther() {
        assertEquals(valid(RAFT.replace("servers: 3", "nodes: 3")), valid(RAFT));
        assertEquals("n4", valid(RAFT).system().resource().orElseThrow().name());
        assertEquals(6, valid(RAFT, "system.nodes=6").system().serverCount());
        assertEquals(
                5, valid(RAFT, "system.nodes=8", "system.servers=5").system().serverCount());
        assertEquals(3, valid(RAFT, "profile=aws-three-zones").system().serverCount());
        assertEquals(
                3,
                valid("system: raft-kv\nworkload: register", "system.servers=3")
                        .system()
                        .nodes()
                        .size());
    }

    @Test
    void fileWithoutANodeCountHasFiveNodesAsSavedCasesAssume() {
        assertEquals(5, valid(RAFT, "system=redlock").system().nodes().size());
    }

    @ParameterizedTest
    @CsvSource({"one, 1, false", "minority, 1, false", "majority, 2, false", "all, 4, true", "resource, 1, true"})
    void randomTargetsCountOnlyServers(String target, int count, boolean hitsResource) {
        for (int seed = 1; seed <= 10; seed++) {
            List<String> hit =
                    run(RAFT + "duration: 200ms\nfaults: [{kill: " + target + ", at: 100ms}]", seed)
                            .plan()
                            .steps()
                            .stream()
                            .flatMap(step -> step.nodes().stream())
                            .toList();
            assertEquals(count, hit.size(), "seed " + seed);
            assertEquals(hitsResource, hit.contains("n4"), "seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"raft-lock", "lamport-lock"})
    void healedQuorumCanGrantTheLock(String system) {
        String text = "system: " + system + "\nworkload: critical-section\nduration: 15s\n"
                + "faults: [{pause: all, at: 1s}]\nheal: {at: 2s}";
        for (int seed = 1; seed <= 4; seed++) {
            assertEquals(Verdict.PASS, run(text, seed).outcome().verdict(), "seed " + seed);
        }
    }

    @Test
    void expiringLeaseIsNoDeadlockUnlessThePatienceIsShorter() {
        String text = CENTRAL + "duration: 20s\nfaults: [{kill: n1, at: 1s, for: 1s}]";
        assertVerdict(Verdict.PASS, text);
        Scenario strict = valid(text, "workload.options.patience=10s");
        assertVerdict(Verdict.FAIL, ScenarioWriter.write(strict).replace("name: defaults\n", ""));
    }

    @Test
    void lockThatNeverRecoversDoesNotPass() {
        assertVerdict(
                Verdict.INCONCLUSIVE,
                CENTRAL + "faults: [{partition: {between: [[c1, c2, c3, c4, c5], servers]}, at: 1s}]\nduration: 15s");
    }

    @Test
    void deadServerLeavesDeadlockFreedomUntested() {
        assertTrue(run(CENTRAL + "faults: [{kill: n1, at: 1s}]\nduration: 25s", 1).checks().stream()
                .anyMatch(check -> check.name().equals("deadlock-free") && check.notExercised() != null));
    }

    @Test
    void deadServerFailsOnlyALimitOnTheOutage() {
        String text = CENTRAL + "faults: [{kill: n1, at: 1s}]\nduration: 25s";
        assertVerdict(Verdict.INCONCLUSIVE, text);
        assertVerdict(Verdict.FAIL, text + "\nthresholds: {unavailable: '< 20s'}");
    }

    @Test
    void workloadTakesThePermitsFromTheSystem() {
        String text = "system: {name: raft-lock, options: {permits: 2}}\nduration: 1s\n"
                + "workload: {name: critical-section, think: 10ms";
        assertVerdict(Verdict.PASS, text + "}");
        assertVerdict(Verdict.FAIL, text + ", options: {permits: 1}}");
    }

    @Test
    void jobWithItsOwnOptionsGetsNoMinimumHold() {
        assertVerdict(Verdict.PASS, "system: lamport-lock\nworkload: scheduled-job");
        assertVerdict(Verdict.FAIL, "system: lamport-lock\nworkload: {name: scheduled-job, options: {period: 10s}}");
    }

    @Test
    void outageIsNotBlamedOnAMinority() {
        String text = "system: {name: redlock, servers: 3}\nworkload: critical-section\nduration: 6s\n"
                + "faults: [{kill: n1, at: 1s}, ";
        assertFalse(
                run(text + "{loss: {percent: 100%, peers: all}, at: 2050ms, for: 3s}]", 1)
                        .outages()
                        .get(0)
                        .reason()
                        .contains("servers ran"),
                "seed 1");
        assertTrue(
                run(text + "{kill: n2, at: 2050ms}]", 1)
                        .outages()
                        .get(0)
                        .reason()
                        .contains("only 1 of 3 lock servers ran"),
                "seed 1");
    }

    /** The server is down for 800 ms, and then waits for one lease. It accepts the holder's release in between. */
    @Test
    void delayedReleaseDoesNotEndAnOutage() {
        String text =
                "system: {name: central-lock, options: {lease: 4s}}\nworkload: critical-section\nduration: 20s\nwarm-up: 1s\n"
                        + "faults: [{kill: {target: n1, restart-after: 800ms}, at: 5010ms}]\nthresholds: {unavailable: ";
        assertVerdict(Verdict.FAIL, text + "< 4700ms}");
        assertVerdict(Verdict.PASS, text + "< 4900ms}");
    }
}
