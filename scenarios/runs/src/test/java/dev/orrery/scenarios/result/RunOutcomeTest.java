package dev.orrery.scenarios.result;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.RunResult.Threshold;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RunOutcomeTest {
    private static final OperationCounts SOME = new OperationCounts(1, 0, 0, 0);
    private static final OperationCounts UNANSWERED = new OperationCounts(0, 3, 2, 1);
    private static final Threshold KEPT = new Threshold("op-latency.p99", "< 1s", "2ms", Verdict.PASS);
    private static final Threshold MISSED = new Threshold("op-latency.p99", "< 1s", "2s", Verdict.FAIL);

    @Test
    void runPassesIfAllChecksPass() {
        RunOutcome outcome = outcome(SOME, "pass", pass("a"), pass("b"));
        assertEquals(new RunOutcome(Verdict.PASS, "pass", true, "", false), outcome);
    }

    @Test
    void violationOutweighsInconclusiveChecks() {
        RunOutcome outcome = outcome(SOME, "pass", unknown("a"), fail("b"), pass("c"));
        assertEquals(Verdict.FAIL, outcome.verdict());
        assertFalse(outcome.expected());
        assertEquals("b failed", outcome.reason());
    }

    @Test
    void inconclusiveCheckMakesTheRunInconclusive() {
        RunOutcome outcome = outcome(SOME, "pass", pass("a"), unknown("b"), unknown("c"));
        assertEquals(new RunOutcome(Verdict.INCONCLUSIVE, "pass", false, "b and c are inconclusive", false), outcome);
    }

    @Test
    void runWithoutCompletedOperationsIsInconclusive() {
        RunOutcome outcome = outcome(UNANSWERED, "pass", pass("a"));
        assertEquals(new RunOutcome(Verdict.INCONCLUSIVE, "pass", false, "no operation succeeded", false), outcome);
    }

    @Test
    void runWithoutChecksIsInconclusive() {
        assertEquals(Verdict.INCONCLUSIVE, outcome(SOME, "pass").verdict());
    }

    @Test
    void missedThresholdIsAFailure() {
        RunOutcome outcome = RunOutcome.of(List.of(pass("a")), List.of(KEPT, MISSED), SOME, "pass", false);
        assertEquals(
                new RunOutcome(Verdict.FAIL, "pass", false, "op-latency.p99 missed its threshold", false), outcome);
        assertTrue(RunOutcome.of(List.of(pass("a")), List.of(KEPT), SOME, "pass", false)
                .expected());
    }

    @Test
    void expectedFailureThatOccursIsAsExpected() {
        RunOutcome outcome = outcome(SOME, "b", pass("a"), fail("b"));
        assertEquals(new RunOutcome(Verdict.FAIL, "b", true, "", false), outcome);
    }

    @Test
    void missingExpectedFailureIsNotAsExpected() {
        RunOutcome outcome = outcome(SOME, "b", unknown("a"), pass("b"));
        assertFalse(outcome.expected());
        assertEquals("b was expected to fail, but passed", outcome.reason());
    }

    @Test
    void inconclusiveExpectedFailureIsNotAsExpected() {
        RunOutcome outcome = outcome(SOME, "b", pass("a"), unknown("b"));
        assertFalse(outcome.expected());
        assertEquals(Verdict.INCONCLUSIVE, outcome.verdict());
        assertEquals("b was expected to fail, but b is inconclusive", outcome.reason());
    }

    @Test
    void additionalFailureIsNotAsExpected() {
        RunOutcome outcome = outcome(SOME, "b", fail("a"), fail("b"), fail("c"));
        assertFalse(outcome.expected());
        assertEquals("a and c failed as well as b; only b was expected to fail", outcome.reason());
    }

    @Test
    void interruptedRunIsInconclusive() {
        RunOutcome outcome = RunOutcome.of(List.of(pass("a")), List.of(), SOME, "pass", true);
        assertEquals(new RunOutcome(Verdict.INCONCLUSIVE, "pass", false, "the run was interrupted", true), outcome);
    }

    private static RunOutcome outcome(OperationCounts operations, String expect, CheckVerdict... checks) {
        return RunOutcome.of(List.of(checks), List.of(), operations, expect, false);
    }

    private static CheckVerdict pass(String name) {
        return new CheckVerdict(name, Verdict.PASS, "3 operations", null, null, List.of());
    }

    private static CheckVerdict fail(String name) {
        return new CheckVerdict(name, Verdict.FAIL, "two leaders", 7L, 5L, List.of());
    }

    private static CheckVerdict unknown(String name) {
        return new CheckVerdict(name, Verdict.INCONCLUSIVE, "nothing to check", null, null, List.of());
    }
}
