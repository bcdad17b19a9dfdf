package dev.orrery.algorithms.transaction.lock;

import static dev.orrery.algorithms.transaction.lock.LockMode.EXCLUSIVE;
import static dev.orrery.algorithms.transaction.lock.LockMode.INTENTION_EXCLUSIVE;
import static dev.orrery.algorithms.transaction.lock.LockMode.INTENTION_SHARED;
import static dev.orrery.algorithms.transaction.lock.LockMode.SHARED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Surprising cases of the lock table. The number of a transaction is its age: t#1 is the oldest. */
final class LockTableTest implements LockTable.Listener {
    private final List<String> told = new ArrayList<>();

    @Override
    public void granted(TransactionId transaction, Object object) {
        told.add(transaction + " has " + object);
    }

    @Override
    public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {
        told.add(victim + " is aborted");
    }

    private LockTable table(DeadlockPolicy policy) {
        return new LockTable(policy, new LockRules(), this);
    }

    private static TransactionId transaction(int age) {
        return new TransactionId(age, new NodeId(0, "t"), age);
    }

    @Test
    void requestThatClosesTwoDeadlocksEndsBoth() {
        LockTable table = table(DeadlockPolicy.DETECT);
        table.acquire(transaction(1), "a", EXCLUSIVE);
        table.acquire(transaction(2), "b", SHARED);
        table.acquire(transaction(3), "b", SHARED);
        table.acquire(transaction(4), "c", EXCLUSIVE);
        table.acquire(transaction(5), "d", EXCLUSIVE);
        table.acquire(transaction(2), "c", SHARED);
        table.acquire(transaction(3), "d", SHARED);
        table.acquire(transaction(4), "a", SHARED);
        table.acquire(transaction(5), "a", SHARED);
        assertEquals(List.of(), told);

        table.acquire(transaction(1), "b", EXCLUSIVE);

        assertEquals(List.of("t#2 has c", "t#3 has d", "t#4 is aborted", "t#5 is aborted"), told);
    }

    @Test
    void olderTransactionThatWaitsForAnUpgradedLockWoundsItsHolder() {
        LockTable table = table(DeadlockPolicy.WOUND_WAIT);
        table.acquire(transaction(1), "a", SHARED);
        table.acquire(transaction(3), "a", INTENTION_SHARED);
        table.acquire(transaction(2), "a", INTENTION_EXCLUSIVE);

        assertFalse(table.acquire(transaction(3), "a", SHARED));

        assertEquals(List.of("t#3 is aborted"), told);
    }

    @Test
    void youngerTransactionDiesWhenAnOlderOneGetsAStrongerLock() {
        LockTable table = table(DeadlockPolicy.WAIT_DIE);
        table.acquire(transaction(3), "a", SHARED);
        table.acquire(transaction(1), "a", INTENTION_SHARED);
        table.acquire(transaction(2), "a", INTENTION_EXCLUSIVE);

        assertTrue(table.acquire(transaction(1), "a", SHARED));

        assertEquals(List.of("t#2 is aborted"), told);
    }

    @Test
    void twoUpgradesOfASharedLockAreADeadlock() {
        LockTable table = table(DeadlockPolicy.DETECT);
        table.acquire(transaction(1), "a", SHARED);
        table.acquire(transaction(2), "a", SHARED);
        table.acquire(transaction(1), "a", EXCLUSIVE);

        table.acquire(transaction(2), "a", EXCLUSIVE);

        assertEquals(List.of("t#1 has a", "t#2 is aborted"), told);
    }

    @Test
    void readersDoNotOvertakeAWaitingWriter() {
        LockTable table = table(DeadlockPolicy.DETECT);
        table.acquire(transaction(1), "a", SHARED);
        table.acquire(transaction(2), "a", EXCLUSIVE);

        assertFalse(table.acquire(transaction(3), "a", SHARED));

        table.release(transaction(1));
        table.release(transaction(2));
        assertEquals(List.of("t#2 has a", "t#3 has a"), told);
    }

    @Test
    void secondRequestForAnObjectStrengthensTheWaitingOne() {
        LockTable table = table(DeadlockPolicy.DETECT);
        table.acquire(transaction(1), "a", EXCLUSIVE);
        table.acquire(transaction(2), "a", EXCLUSIVE);
        table.acquire(transaction(2), "a", SHARED);

        table.release(transaction(1));

        assertEquals(EXCLUSIVE, table.held(transaction(2), "a"));
        assertEquals(List.of("t#2 has a"), told);
    }

    /** The lookups of the locked object count the transactions that deadlock searches visit. */
    @ParameterizedTest
    @EnumSource(DeadlockPolicy.class)
    void requestVisitsEachWaiterOnceAndReleaseVisitsNone(DeadlockPolicy policy) {
        int[] lookups = {0};
        Object key = new Object() {
            @Override
            public boolean equals(@Nullable Object other) {
                return this == other;
            }

            @Override
            public int hashCode() {
                lookups[0]++;
                return 0;
            }
        };
        RandomStream random = new RandomStream(1);
        LockTable table = table(policy);
        for (int age = 0; age < 100; age++) {
            lookups[0] = 0;
            table.acquire(transaction(age), key, random.pick(List.of(LockMode.values())));
            assertTrue(lookups[0] <= 2 * age + 5, "seed 1: " + lookups[0] + " lookups behind " + age);
        }
        lookups[0] = 0;
        List.copyOf(table.transactions()).forEach(table::release);
        assertTrue(lookups[0] <= 300, "seed 1: " + lookups[0] + " lookups");
    }
}
