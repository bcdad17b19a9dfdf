package dev.orrery.sim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Healed at 50 s, 5 s allowed, ended at 60 s; key 1 was last written at 52 s, and key 2 at 58 s. */
final class ConvergenceTest {
    private static final long SECOND = 1_000_000_000;

    private static CheckResult check(long endedAt, Disagreement... left) {
        History history = new History();
        history.invoke(0, "c1", "write", 1L, 7L, 51 * SECOND, 51 * SECOND);
        history.ok(0, null, 52 * SECOND);
        history.invoke(0, "c1", "write", 2L, 8L, 57 * SECOND, 57 * SECOND);
        history.ok(1, null, 58 * SECOND);
        return new Convergence(50 * SECOND, 5 * SECOND, endedAt, List.of(left)).check(history);
    }

    @Test
    void recentlyWrittenKeyMayDiffer() {
        assertEquals(
                "all healed replicas agree except for 1 key changed in the last 5s",
                check(60 * SECOND, new Disagreement("2", "n1 has [8] and n2 has []"))
                        .message());
    }

    @Test
    void keyWrittenLongAgoMustNotDiffer() {
        CheckResult result = check(60 * SECOND, new Disagreement("1", "n1 has [7] and n2 has []"));
        assertEquals(
                "n1 has [7] and n2 has [], 10s after the heal and 9s after the key was last changed", result.message());
        assertEquals(Outcome.FAIL, result.outcome());
        assertEquals(List.of(0), result.operations());
    }

    @Test
    void differenceWithoutAKeyIsAViolation() {
        assertEquals(
                Outcome.FAIL,
                check(60 * SECOND, new Disagreement(null, "n3 is behind")).outcome());
    }

    @Test
    void differenceMayHaveItsOwnAge() {
        assertEquals(
                Outcome.FAIL,
                check(60 * SECOND, new Disagreement(null, "n3 is behind", 54 * SECOND))
                        .outcome());
        assertEquals(
                "all healed replicas agree except for 1 difference that arose in the last 5s",
                check(60 * SECOND, new Disagreement(null, "n3 is behind", 56 * SECOND))
                        .message());
    }

    @Test
    void runThatEndedTooSoonIsInconclusive() {
        assertEquals(Outcome.INCONCLUSIVE, check(54 * SECOND).outcome());
    }

    @Test
    void failedWriteExcusesNoDifference() {
        History history = new History();
        history.fail(history.invoke(0, "write", 1L, 7L, 58 * SECOND, 58 * SECOND), "refused", 59 * SECOND);
        assertEquals(
                Outcome.FAIL,
                new Convergence(0, 5 * SECOND, 60 * SECOND, List.of(new Disagreement("1", "differs")))
                        .check(history)
                        .outcome());
    }
}
