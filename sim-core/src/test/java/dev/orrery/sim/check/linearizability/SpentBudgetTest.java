package dev.orrery.sim.check.linearizability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.history.History;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The results of checks that spend their budget on a hard key. */
final class SpentBudgetTest {
    private static final long AMPLE = 20_000_000;

    private final History history = new History();
    private long now;

    @Test
    void spentStepBudgetIsInconclusiveAndNamesTheKey() {
        read(0, 0);
        read(0, 0);
        invokeHardKey();

        CheckResult result = new LinearizabilityCheck(new CounterModel(), 10_000).check(history);

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertTrue(
                result.message()
                        .startsWith("the budget of 10000 steps was exhausted; undecided: key x (up to 41"
                                + " concurrent operations, no updates of unknown outcome; 2 of 43"
                                + " responses ordered)"),
                result.message());
    }

    @Test
    void spentMemoryBudgetIsInconclusive() {
        invokeHardKey();

        CheckResult result = new LinearizabilityCheck(new CounterModel(), AMPLE, 2 << 20).check(history);

        assertEquals(Outcome.INCONCLUSIVE, result.outcome());
        assertTrue(
                result.message().startsWith("the search reached its memory limit of 2 MB; undecided: key x"),
                result.message());
    }

    @Test
    void adviceMatchesTheBudgetThatWasSpent() {
        invokeHardKey();

        CheckResult steps = new LinearizabilityCheck(new CounterModel(), 10_000).check(history);
        CheckResult memory = new LinearizabilityCheck(new CounterModel(), AMPLE, 2 << 20).check(history);

        assertTrue(
                steps.message().contains(". A larger step budget may give a verdict. Fewer clients per key"),
                steps.message());
        assertTrue(memory.message().contains(". Fewer clients per key"), memory.message());
    }

    @Test
    void hardKeyDoesNotHideAViolationOfAnotherKey() {
        invokeHardKey();
        int read = history.invoke(0, "read", "y", null, now, now);
        history.ok(read, 1, now);

        CheckResult result = new LinearizabilityCheck(new CounterModel(), AMPLE).check(history);

        assertEquals(List.of(read), result.operations(), result.message());
    }

    /** Invokes additions so that a search must try all their sums, none of which was read. */
    private void invokeHardKey() {
        int adds = 40;
        int first = history.size();
        for (int i = 0; i < adds; i++) {
            invoke(i, "add", 1L << i);
        }
        history.ok(invoke(adds, "read", null), -1L, ++now);
        for (int i = 0; i < adds; i++) {
            history.ok(first + i, null, ++now);
        }
    }

    private void read(int process, @Nullable Object answer) {
        history.ok(invoke(process, "read", null), answer, ++now);
    }

    private int invoke(int process, String f, @Nullable Object input) {
        return history.invoke(process, f, "x", input, now, now);
    }
}
