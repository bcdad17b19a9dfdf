package dev.orrery.scenarios.study.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.scenarios.study.Studies;
import dev.orrery.scenarios.study.Study;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class LockContentionStudyTest {
    private static double throughput(DeadlockPolicy policy, int transactions) {
        return new ContentionTrial(policy, transactions, 8, 1000, 1)
                .measure(600)
                .throughput();
    }

    @Test
    void withoutConflictsThroughputIsTransactionsByLocks() {
        double alone = new ContentionTrial(DeadlockPolicy.DETECT, 8, 8, 1_000_000, 1)
                .measure(2000)
                .throughput();
        assertEquals(1, alone, 0.05);
    }

    /** Gray et al. (1996): n·k²/2D, for n transactions with k locks each on D items. */
    @Test
    @Tag("long")
    @Tag("reports")
    void transactionsWithManyLocksWaitAsOftenAsInTheory() {
        double waits = new ContentionTrial(DeadlockPolicy.DETECT, 50, 30, 100_000, 1)
                .measure(10_000)
                .waits();
        assertEquals(50.0 * 30 * 30 / (2 * 100_000), waits, 0.05 * waits);
    }

    @Test
    void waitingIsBestUntilItThrashes() {
        assertTrue(throughput(DeadlockPolicy.DETECT, 16) > throughput(DeadlockPolicy.WAIT_DIE, 16));
        assertTrue(2 * throughput(DeadlockPolicy.DETECT, 62) < throughput(DeadlockPolicy.WAIT_DIE, 62));
    }

    @Test
    void tablesHaveARowForEachNumberOfTransactions() {
        Study study = Studies.run(
                new LockContentionStudy(), 1, Map.of("transactions", "16, 4", "length", "100", "items", "640"));
        assertEquals(
                List.of(List.of("0.40", "4"), List.of("1.60", "16")),
                study.tables().get(0).rows().stream()
                        .map(row -> row.subList(0, 2))
                        .toList());
    }
}
