package dev.orrery.algorithms.lock.raft;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class LockTableTest {
    @Test
    void lockRestsAfterItsHolderWasLost() {
        LockTable table = new LockTable(100, 1, 50);
        assertEquals(1L, table.apply(LockTable.ENQUEUE, 1L, 1L));
        assertEquals(0L, table.apply(LockTable.ENQUEUE, 2L, 1L));
        table.apply(LockTable.TICK, 0L, 60L);
        table.apply(LockTable.ALIVE, 2L, 1L);
        // The first session is over, and the lock rests until 151.
        table.apply(LockTable.TICK, 0L, 41L);
        assertEquals(0L, table.apply(LockTable.ALIVE, 2L, 1L));
        table.apply(LockTable.TICK, 0L, 50L);
        assertEquals(2L, table.apply(LockTable.ALIVE, 2L, 1L));
    }

    @Test
    void restoredTableBehavesLikeTheOriginal() {
        LockTable table = new LockTable(100, 1, 0);
        assertEquals(1L, table.apply(LockTable.ENQUEUE, 7L, 1L));
        assertEquals(0L, table.apply(LockTable.ENQUEUE, 8L, 1L));
        table.apply(LockTable.TICK, 0L, 60L);
        assertEquals(1L, table.apply(LockTable.ALIVE, 7L, 1L));
        LockTable copy = new LockTable(100, 1, 0);
        copy.restore(table.snapshot());
        assertArrayEquals(table.snapshot(), copy.snapshot());
        // The waiting client was silent for too long; the owner was not.
        copy.apply(LockTable.TICK, 0L, 60L);
        assertEquals(1L, copy.apply(LockTable.ALIVE, 7L, 1L));
        copy.apply(LockTable.LEAVE, 7L, 1L);
        assertEquals(0L, copy.apply(LockTable.ALIVE, 8L, 1L));
        assertEquals(2L, copy.apply(LockTable.TRY, 9L, 1L));
        assertEquals(0L, copy.apply(LockTable.TRY, 8L, 2L));
    }

    @Test
    void expiredWaitersDoNotStartAnotherRest() {
        LockTable table = new LockTable(100, 1, 50);
        table.apply(LockTable.ENQUEUE, 1L, 1L);
        table.apply(LockTable.TICK, 0L, 50L);
        table.apply(LockTable.ENQUEUE, 2L, 1L);
        table.apply(LockTable.ENQUEUE, 3L, 1L);
        // The owner expires at 101. The rest ends at 151, when both waiters expire.
        table.apply(LockTable.TICK, 0L, 51L);
        table.apply(LockTable.TICK, 0L, 50L);
        assertEquals(2L, table.apply(LockTable.TRY, 4L, 1L));
    }
}
