package dev.orrery.sim.check.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.check.transaction.SnapshotHistory.Keys;
import dev.orrery.sim.check.transaction.SnapshotHistory.Shape;
import dev.orrery.sim.check.transaction.isolation.IsolationLevel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks 2,000 transactions on registers whose writes are mostly blind, so the order of versions has to be searched for. */
@Tag("slow")
final class SnapshotHistoryTest {

    @ParameterizedTest
    @CsvSource({"1000, UNIFORM, 1", "10000, UNIFORM, 2", "2000, HOTSPOT, 3"})
    void storeWithSnapshotIsolationPasses(int keys, Keys distribution, long seed) {
        assertEquals(Outcome.PASS, outcome(new Shape(20, 100, 15, keys, distribution, true), seed));
    }

    @ParameterizedTest
    @CsvSource({"1000, UNIFORM, 1", "2000, HOTSPOT, 3"})
    void storeThatCommitsConflictingWritesIsViolated(int keys, Keys distribution, long seed) {
        assertEquals(Outcome.FAIL, outcome(new Shape(20, 100, 15, keys, distribution, false), seed));
    }

    private static Outcome outcome(Shape shape, long seed) {
        CheckResult result = TransactionCheck.of(
                        TransactionModel.RW_REGISTER,
                        IsolationLevel.named("strong-session-snapshot-isolation")
                                .orElseThrow())
                .check(SnapshotHistory.of(shape, seed));
        return result.outcome();
    }
}
