package dev.orrery.sim.check.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class StaleReadsTest {
    private final History history = new History();
    private long now;

    private int invoke(int process, String f, Object key, @Nullable Object value) {
        return history.invoke(process, "txn", null, List.of(Arrays.asList(f, key, value)), ++now, now);
    }

    private void ok(int operation, String f, Object key, @Nullable Object value) {
        history.ok(operation, List.of(Arrays.asList(f, key, value)), ++now);
    }

    private void execute(int process, String f, Object key, @Nullable Object value) {
        ok(invoke(process, f, key, f.equals("r") ? null : value), f, key, value);
    }

    private CheckResult check() {
        return new StaleReads().check(history);
    }

    @Test
    void listWithoutAConfirmedElementIsStale() {
        execute(0, "append", "x", 1L);
        execute(0, "append", "x", 2L);
        execute(1, "r", "x", List.of(1L, 2L));
        assertEquals(Outcome.PASS, check().outcome());

        execute(1, "r", "x", List.of(1L));
        assertEquals(
                "operation 3 of client 1 found a stale value, r x [1], although operation 1 of client 0 had already committed append x 2",
                check().message());
    }

    @Test
    void elementThatNoReadFoundIsMissed() {
        execute(0, "append", "x", 1L);
        execute(1, "r", "x", null);

        assertEquals(Outcome.FAIL, check().outcome());
    }

    @Test
    void readThatOverlapsAWriteMayMissIt() {
        int write = invoke(0, "append", "x", 1L);
        int read = invoke(1, "r", "x", null);
        ok(write, "append", "x", 1L);
        ok(read, "r", "x", null);

        assertEquals(Outcome.PASS, check().outcome());
    }

    @Test
    void registerWithAReplacedValueIsStale() {
        execute(0, "w", "x", 1L);
        execute(0, "w", "x", 2L);
        execute(1, "r", "x", 2L);
        assertEquals(Outcome.PASS, check().outcome());

        execute(1, "r", "x", 1L);
        assertEquals(Outcome.FAIL, check().outcome());
    }

    @Test
    void concurrentWritesOfARegisterMayBeInEitherOrder() {
        int one = invoke(0, "w", "x", 1L);
        int other = invoke(1, "w", "x", 2L);
        ok(one, "w", "x", 1L);
        ok(other, "w", "x", 2L);
        execute(2, "r", "x", 1L);

        assertEquals(Outcome.PASS, check().outcome());
    }

    @Test
    void historyWithoutResultsIsInconclusive() {
        invoke(0, "w", "x", 1L);

        assertEquals(Outcome.INCONCLUSIVE, check().outcome());
    }

    @Test
    void listThatLacksAnEarlierElementIsStale() {
        execute(0, "append", "x", 1L);
        execute(1, "r", "x", List.of(1L));
        execute(0, "append", "x", 2L);
        execute(1, "r", "x", List.of(2L));
        assertEquals(Outcome.FAIL, check().outcome());
    }
}
