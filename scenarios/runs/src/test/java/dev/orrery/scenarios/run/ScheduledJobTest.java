package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.LockRuns.bundled;
import static dev.orrery.scenarios.run.LockRuns.run;
import static dev.orrery.scenarios.run.LockRuns.thresholds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.JobRuns;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The runs of scheduled jobs with seed 1. */
final class ScheduledJobTest {
    private static final String CENTRAL = "central-lock, servers: 1, options: {lease: 3s}";
    private static final String SKEW = "clock: {skew: 1s}\n";

    /** Runs four periods, which are due from 10s to 40s. */
    private static RunResult schedule(String system, int clients, String options, String more) {
        return run("""
                name: cron
                system: {name: %s}
                duration: 48s
                workload: {name: scheduled-job, clients: %d, options: {period: 10s, %s}}
                %s
                """.formatted(system, clients, options, more));
    }

    private static CheckVerdict check(RunResult result, String name) {
        return result.checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<Integer> runs(RunResult result) {
        return ((JobRuns) Objects.requireNonNull(result.lock()))
                .periods().stream().map(period -> period.clients().size()).toList();
    }

    @Test
    void shortJobUnderShedLockRunsOnEveryServer() {
        RunResult result = run(bundled("shedlock") + "thresholds: {duplicate-runs: [\"<= 8\", \"<= 7\"]}");
        assertEquals(Verdict.FAIL, check(result, "once-per-period").verdict());
        assertEquals(List.of(3, 3, 3, 3), runs(result));
        assertEquals(List.of(Verdict.PASS, Verdict.FAIL), thresholds(result));
    }

    @Test
    void minimumHoldFixesShedLock() {
        RunResult result = run(bundled("shedlock").replace("min-hold: 0s", "min-hold: 30s"));
        assertEquals(Verdict.PASS, check(result, "once-per-period").verdict());
        assertNull(check(result, "once-per-period").notExercised());
        assertEquals(List.of(1, 1, 1, 1), runs(result));
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void minimumHoldAboveTheClockDifferenceGivesOneRunAndNoOutage(String system) {
        RunResult result = schedule(system, 3, "min-hold: 4s", SKEW);
        assertEquals(List.of(1, 1, 1, 1), runs(result));
        assertEquals(List.of(), result.outages());
    }

    @Test
    void oneClientDoesNotExerciseTheCheck() {
        assertEquals(
                "no second client tried the lock in a period in which the job ran",
                check(schedule(CENTRAL, 1, "length: 1s", ""), "once-per-period").notExercised());
    }

    @Test
    void runThatEndsBeforeTheFirstPeriodDoesNotExerciseTheCheck() {
        RunResult result = run(bundled("shedlock").replace("duration: 65m", "duration: 10m"));
        assertEquals("the job never ran", check(result, "once-per-period").notExercised());
    }

    @Test
    void clientWhoseClockIsBehindRepeatsTheJobAfterTheMinimumHold() {
        // c2 has already scheduled the first period when its clock jumps, and starts each later period 5s late.
        String behind = "faults: [{clock-jump: {target: {nodes: [c2]}, by: -5s}, at: 1s}]";
        assertEquals(List.of(1, 2, 2, 2), runs(schedule(CENTRAL, 2, "min-hold: 4s", behind)));
    }

    @Test
    void crashedHolderMakesOthersSkipUntilItsLeaseEnds() {
        // The key that was set at 10s lives until 35s.
        RunResult result = schedule("redlock, servers: 1, options: {ttl: 25s}", 2, "length: 2s", """
                faults: [{kill: {target: {role: holder}}, at: 11s}]
                thresholds: {missed-periods: ["<= 3", "<= 2"]}
                """);
        assertEquals(List.of(1, 0, 0, 1), runs(result));
        assertEquals(List.of(Verdict.PASS, Verdict.FAIL), thresholds(result));
    }

    private static JobRuns job(RunResult result) {
        return (JobRuns) Objects.requireNonNull(result.lock());
    }

    @Test
    void clockThatIsWholePeriodsAheadAddsNoPeriods() {
        String ahead = "faults: [{clock-jump: {node: c2, by: 3601s}, at: 1s}]";
        assertEquals(List.of(1, 1, 1, 1), runs(schedule(CENTRAL, 2, "min-hold: 4s", ahead)));
        assertEquals(
                List.of(2, 2, 2),
                runs(schedule(CENTRAL, 2, "min-hold: 0s", ahead)).subList(1, 4));
    }

    @Test
    void lateRunAfterAPauseIsNoDuplicateOfTheNextRun() {
        String pause = "faults: [{pause: {node: c1}, at: 9s, for: 9s}]";
        assertEquals(List.of(1, 1, 1, 1), runs(schedule(CENTRAL, 1, "length: 100ms", pause)));
    }

    @Test
    void periodWhoseRunIsKilledIsMissed() {
        JobRuns job = job(schedule(
                CENTRAL,
                2,
                "length: 2s",
                "faults: [{kill: {role: holder}, every: {period: 10s, first: 11s}, for: 1s}]"));
        assertEquals(List.of(4L, 0L, 4L, 0L), List.of(job.runs(), job.completed(), job.missed(), job.duplicates()));
    }

    @Test
    void runThatIsInProgressAtTheEndCompletes() {
        JobRuns job = job(schedule(CENTRAL, 2, "length: 9s", ""));
        assertEquals(List.of(4L, 4L, 0L, 0L), List.of(job.runs(), job.completed(), job.running(), job.missed()));
    }

    @Test
    void storeThatIsDownCausesMissedPeriodsInsteadOfOutages() {
        RunResult result = schedule("redlock, servers: 1, options: {ttl: 3s, durable: true}", 2, "length: 1s", """
                faults: [{kill: {node: n1}, at: 15s, for: 17s}]
                thresholds: {unavailable: "< 1s"}
                """);
        assertEquals(2, job(result).missed());
        assertEquals(List.of(), result.outages());
        assertEquals(List.of(Verdict.INCONCLUSIVE), thresholds(result));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            48s     | {kill: {node: n1}, at: 38s}         | FAIL
            48s     | {kill: {nodes: [c1, c2]}, at: 38s}  | FAIL
            40500ms | {pause: {node: n1}, at: 38s, for: 9s} | FAIL
            48s     | {kill: {node: c1}, at: 38s}         | PASS
            40s     | {kill: {node: n1}, at: 38s}         | PASS
            40001ms | ''                                  | PASS
            40050ms | ''                                  | PASS
            """)
    void lastPeriodCannotPassIfAFaultStopsItsJob(String duration, String fault, Verdict expected) {
        assertEquals(List.of(expected), thresholds(run("""
                name: cron
                system: {name: %s}
                duration: %s
                workload: {name: scheduled-job, clients: 2, options: {period: 10s, min-hold: 2s}}
                faults: [%s]
                thresholds: {missed-periods: "<= 0"}
                """.formatted(CENTRAL, duration, fault))));
    }

    private static List<Long> okAndDecided(RunResult result) {
        return List.of(
                result.requests().counts().ok(), result.requests().counts().decided());
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void runAndSkipAreOneSuccessfulRequestEach(String system) {
        assertEquals(List.of(12L, 12L), okAndDecided(schedule(system, 3, "min-hold: 4s", SKEW)));
    }

    @ParameterizedTest
    @CsvSource({"kill: {node: n1}, 4", "partition: {node: c2}, 6"})
    void attemptThatCannotReachTheLockIsNoSkip(String fault, long ok) {
        assertEquals(
                List.of(ok, 8L),
                okAndDecided(schedule(CENTRAL, 2, "min-hold: 4s", "faults: [{" + fault + ", at: 28s}]")));
    }

    @Test
    void longJobKeepsItsLockWithoutAMaximumHold() {
        RunResult result = schedule(CENTRAL, 2, "length: 15s", "");
        assertEquals(List.of(1, 0, 1), runs(result));
        assertEquals(Verdict.PASS, result.outcome().verdict());
    }

    @Test
    void jobThatExceedsTheMaximumHoldOverlapsTheNextRun() {
        RunResult result = schedule(CENTRAL, 2, "length: 15s, max-hold: 5s", "");
        assertEquals(Verdict.FAIL, check(result, "mutual-exclusion-at-resource").verdict());
    }

    @Test
    void minimumHoldAboveTheMaximumIsRejected() {
        ScenarioReader.Reading reading =
                ScenarioReader.read("cron", bundled("shedlock").replace("min-hold: 0s", "min-hold: 11m"));
        assertNull(reading.scenario());
        assertTrue(reading.problems().toString().contains("'min-hold' must be at most 'max-hold', which is 10m"));
    }

    @Test
    void takeoverThresholdNamesItsWorkload() {
        RunResult result = schedule(CENTRAL, 2, "length: 1s", "thresholds: {takeover: \"< 1s\"}");
        assertTrue(result.thresholds().get(0).value().startsWith("needs the leader-election workload"));
    }

    @ParameterizedTest
    @CsvSource({"pause, 1s, 0, false", "pause, 5s, 1, true", "kill, 5s, 1, false"})
    void periodThatIsMissedByATimeoutHasAWarning(String fault, String length, long missed, boolean warns) {
        RunResult result = schedule(
                "redlock, options: {ttl: 8s}",
                2,
                "length: 2s",
                "faults: [{%s: holder, at: 11s, for: %s}]".formatted(fault, length));
        assertEquals(missed, ((JobRuns) Objects.requireNonNull(result.lock())).missed());
        assertEquals(
                warns,
                result.plan().caveats().stream()
                        .anyMatch(warning -> warning.key().equals("workload.timeout")));
    }
}
