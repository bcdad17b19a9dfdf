package dev.orrery.algorithms.transaction.timestamp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.algorithms.transaction.Outcomes.Outcome;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VersionStoreTest {
    private final List<Outcome> outcomes = new ArrayList<>();
    private final VersionStore store = new VersionStore(outcomes::add);

    private static TransactionId transaction(long number) {
        return new TransactionId(1, new NodeId(0, "n1"), number);
    }

    private Object prewrite(long transaction, String key, long value) {
        List<Object> writes = List.of(List.of("w", key, value));
        return String.valueOf(store.apply(
                VersionStore.PREWRITE, transaction(transaction).state(), List.of(0, 10L, writes, 10L, List.of(0, 1))));
    }

    private Object end(long transaction, long timestamp) {
        return String.valueOf(
                store.apply(VersionStore.END, transaction(transaction).state(), List.of(timestamp)));
    }

    private void commit(long transaction, String key, long value, long timestamp) {
        assertEquals("true", prewrite(transaction, key, value));
        assertEquals(String.valueOf(timestamp), end(transaction, timestamp));
    }

    @Test
    void readFindsTheLatestVersionUpToItsTime() {
        commit(1, "x", 5, 10);
        commit(2, "x", 6, 20);

        assertNull(store.read("x", 9));
        assertEquals(5L, store.read("x", 19));
        assertEquals(6L, store.read("x", 20));
    }

    @Test
    void abortLastsSoThatALateCommitAndLateIntentsAreRefused() {
        prewrite(1, "x", 5);

        assertEquals("0", end(1, VersionStore.ABORTED));
        assertEquals("0", end(1, 10));
        assertEquals("false", prewrite(1, "x", 5));
        assertNull(store.read("x", 99));
        assertEquals(List.of(new Outcome(transaction(1), false)), outcomes);
    }

    @Test
    void collectionKeepsTheVersionsThatLaterReadsFind() {
        commit(1, "x", 5, 10);
        commit(2, "x", 6, 20);
        commit(3, "x", 7, 30);

        store.apply(VersionStore.SAVE_BOUND, "reads", List.of(100L, 25L));

        assertEquals(25, store.collectedTo());
        assertEquals(0, store.latestVersion("x", 19));
        assertEquals(6L, store.read("x", 25));
        assertEquals(7L, store.read("x", 30));
    }

    @Test
    void restoredStoreContinuesAsTheOriginal() {
        commit(1, "x", 5, 10);
        prewrite(2, "y", 6);
        store.apply(VersionStore.SAVE_BOUND, "reads", List.of(100L, 5L));

        VersionStore restored = new VersionStore(outcome -> {});
        restored.restore(store.snapshot());

        assertArrayEquals(store.snapshot(), restored.snapshot());
        assertEquals(100L, restored.apply(VersionStore.SAVE_BOUND, "reads", List.of(200L, 0L)));
        assertEquals(12L, restored.apply(VersionStore.END, transaction(2).state(), List.of(12L)));
        assertEquals(6L, restored.read("y", 12));
    }
}
