package dev.orrery.algorithms.statemachine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class KeyValueStoreTest {
    private final KeyValueStore store = new KeyValueStore();

    @Test
    void readReturnsTheLastWrittenValue() {
        assertNull(store.apply("read", 1L, null));
        assertNull(store.apply("write", 1L, 10L));
        assertNull(store.apply("write", 2L, 20L));
        assertEquals(10L, store.apply("read", 1L, null));
        assertNull(store.apply("delete", 1L, null));
        assertNull(store.apply("read", 1L, null));
        assertEquals(20L, store.apply("read", 2L, null));
    }

    @Test
    void compareAndSetChangesOnlyTheExpectedValue() {
        assertEquals(false, store.apply("cas", 1L, new CompareAndSet(9L, 10L)));
        assertEquals(true, store.apply("cas", 1L, new CompareAndSet(null, 10L)));
        assertEquals(true, store.apply("cas", 1L, new CompareAndSet(10L, 11L)));
        assertEquals(11L, store.apply("read", 1L, null));
        assertEquals(true, store.apply("cas", 1L, new CompareAndSet(11L, null)));
        assertNull(store.apply("read", 1L, null));
    }

    @Test
    void snapshotRestoresAllKeys() {
        store.apply("write", 1L, 10L);
        store.apply("write", "two", "zwei");
        byte[] snapshot = store.snapshot();
        store.apply("delete", 1L, null);
        store.apply("write", 3L, 30L);
        store.restore(snapshot);
        assertEquals(10L, store.apply("read", 1L, null));
        assertEquals("zwei", store.apply("read", "two", null));
        assertNull(store.apply("read", 3L, null));
    }

    @Test
    void equalHistoriesYieldEqualSnapshots() {
        KeyValueStore other = new KeyValueStore();
        store.apply("write", 1L, 10L);
        store.apply("write", 2L, 20L);
        other.restore(store.snapshot());
        for (KeyValueStore each : List.of(store, other)) {
            each.apply("delete", 1L, null);
            each.apply("write", 1L, 11L);
            each.apply("write", 3L, 30L);
        }
        assertArrayEquals(store.snapshot(), other.snapshot());
    }

    @Test
    void invalidSnapshotIsRefused() {
        store.apply("write", 1L, 10L);
        byte[] snapshot = store.snapshot();
        for (int length = 0; length < snapshot.length; length++) {
            byte[] cut = Arrays.copyOf(snapshot, length);
            assertThrows(IllegalArgumentException.class, () -> store.restore(cut), "cut to " + length);
        }
        assertThrows(IllegalArgumentException.class, () -> store.restore(Arrays.copyOf(snapshot, snapshot.length + 1)));
    }

    @Test
    void invalidCommandsHaveNoEffect() {
        store.apply("write", 1L, 10L);
        assertNull(store.apply("append", 1L, 1L));
        assertNull(store.apply("cas", 1L, 1L));
        assertEquals(10L, store.apply("read", 1L, null));
    }

    @Test
    void rangeReadEqualsAScanAfterWritesDeletesAndRestores() {
        RandomStream random = new RandomStream(1);
        Map<Long, Long> model = new TreeMap<>();
        for (long step = 0; step < 1_000; step++) {
            long key = random.below(6);
            int choice = random.below(20);
            if (choice == 0) {
                store.restore(new KeyValueStore().snapshot());
                model.clear();
            } else if (choice < 8) {
                store.apply("write", key, step);
                model.put(key, step);
            } else if (choice < 13) {
                store.apply("delete", key, null);
                model.remove(key);
            } else {
                long to = random.below(6);
                assertEquals(
                        List.of(List.of(KeyRange.READ, List.of(key, to), new KeyRange(key, to).rows(model))),
                        store.apply("txn", null, List.of(Arrays.asList(KeyRange.READ, List.of(key, to), null))),
                        "seed 1, step " + step);
            }
        }
    }
}
