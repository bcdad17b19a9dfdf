package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The options of locks for clean stops and for slow networks. The runs use seed 1. */
final class LockOptionsTest {
    private static List<Verdict> takeover(String system, boolean releases, String fault) {
        RunResult result = LockRuns.run("name: upgrade\nsystem: {name: "
                + system.replace("options: {", "options: {release-on-stop: " + releases + ", ")
                + "}\nduration: 12s\nworkload: {name: leader-election, clients: 2}\nthresholds: {takeover: '< 1s'}\n"
                + "faults: [{" + fault + ": {target: holder, restart-after: 5s}, at: 2500ms}]\n");
        return List.of(result.thresholds().get(0).verdict(), result.outcome().verdict());
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void holderReleasesTheLockOnlyAtACleanStop(String system) {
        assertEquals(List.of(Verdict.PASS, Verdict.PASS), takeover(system, true, "stop"));
        assertEquals(List.of(Verdict.FAIL, Verdict.FAIL), takeover(system, false, "stop"));
        assertEquals(List.of(Verdict.FAIL, Verdict.FAIL), takeover(system, true, "kill"));
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void holderMayCrashWhileItHandsOver(String system) {
        RunResult result = LockRuns.run("name: crash\nsystem: {name: "
                + system.replace("options: {", "options: {release-on-stop: true, ")
                + "}\nduration: 20s\nworkload: {name: leader-election, clients: 2}\n"
                + "faults: [{stop: {target: holder, restart-after: 5s}, at: 2500ms},"
                + " {kill: {target: {reporter: true}, restart-after: 2s}, when: {event: lock-handed-over}}]\n");
        assertEquals(Verdict.PASS, result.outcome().verdict(), result.outcome()::toString);
    }

    @ParameterizedTest
    @CsvSource({
        "raft-lock, 1500ms, true",
        "raft-lock, 150ms, false",
        "raft-lease-lock, 1500ms, true",
        "raft-lease-lock, 150ms, false"
    })
    void distantServersNeedALongerElectionTimeout(String system, String timeout, boolean works) {
        RunResult result = LockRuns.run(
                "name: far\nsystem: {name: " + system
                        + ", servers: 3, options: {lease: 15s, client-retry: 2s, election-timeout: " + timeout
                        + "}}\nduration: 20s\nnetwork: {latency: 160ms}\nworkload: {name: critical-section, clients: 1, think: 1s, timeout: 10s}\n");
        assertEquals(works, result.operations().ok() > 0);
    }
}
