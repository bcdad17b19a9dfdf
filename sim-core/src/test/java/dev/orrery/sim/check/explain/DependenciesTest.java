package dev.orrery.sim.check.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.linearizability.PlainObject;
import dev.orrery.sim.check.linearizability.RandomHistory;
import dev.orrery.sim.check.model.CounterModel;
import dev.orrery.sim.check.model.KeyValueModel;
import dev.orrery.sim.check.model.LockModels.LockModel;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.check.model.Models;
import dev.orrery.sim.check.model.QueueModels.QueueModel;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Interval;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("seeds")
final class DependenciesTest {
    private static final int HISTORIES =
            Integer.getInteger("histories", Boolean.getBoolean("orrery.allSeeds") ? 60 : 6);

    private final History history = new History();

    /** Leaving out an operation with all that depend on it keeps a legal history legal, so no operation is blamed wrongly. */
    @ParameterizedTest
    @EnumSource(PlainObject.class)
    void closedSubsetsOfLegalHistoriesAreLegal(PlainObject kind) {
        Model<?> model = new Models().named(kind.model());
        int cuts = 0;
        for (int unknown = 0; unknown <= 20; unknown += 20) {
            RandomHistory.Shape shape = new RandomHistory.Shape(3, 9, 1, unknown, 5, 0);
            for (long seed = 0; seed < HISTORIES; seed++) {
                List<Interval> object = Interval.of(RandomHistory.of(kind, shape, seed));
                Dependencies dependencies = Dependencies.of(model, object);
                for (int i = 0; i < object.size(); i++) {
                    BitSet rest = new BitSet();
                    rest.set(0, object.size());
                    rest.clear(i);
                    dependencies.removeIncomplete(rest);
                    List<Interval> part = rest.stream().mapToObj(object::get).toList();
                    cuts += part.isEmpty() ? 0 : 1;
                    assertNotNull(
                            AllOrders.legalOrder(model, part),
                            "seed " + seed + " of " + shape + ": " + part + " of " + object);
                }
            }
        }
        assertTrue(cuts > HISTORIES, cuts + " non-empty subsets");
    }

    @Test
    void removingAWriteRemovesItsReads() {
        ok(0, "write", 1, null);
        ok(1, "read", null, 1);
        ok(0, "write", 2, null);
        ok(1, "read", null, 2);

        assertEquals(List.of(2, 3), without(new KeyValueModel(), 0));
        assertEquals(List.of(0, 1), without(new KeyValueModel(), 2));
        assertEquals(List.of(0, 2, 3), without(new KeyValueModel(), 1));
    }

    @Test
    void removingAnEnqueueRemovesItsDequeue() {
        ok(0, "enqueue", 1, null);
        ok(0, "enqueue", 2, null);
        ok(1, "dequeue", null, 1);

        assertEquals(List.of(1), without(new QueueModel(), 0));
        assertEquals(List.of(0, 2), without(new QueueModel(), 1));
    }

    @Test
    void removingADequeueOfUnknownResultRemovesAll() {
        ok(0, "enqueue", 1, null);
        history.invoke(1, "dequeue", null, null, 0, 0);
        ok(0, "enqueue", 2, null);

        assertEquals(List.of(), without(new QueueModel(), 1));
    }

    @Test
    void removingAnAcquisitionRemovesItsRelease() {
        ok(0, "acquire", null, true);
        ok(0, "release", null, true);
        ok(0, "acquire", null, true);
        history.invoke(0, "release", null, null, 0, 0);
        ok(1, "acquire", null, true);

        assertEquals(List.of(2, 3, 4), without(LockModel.ownerAware(), 0));
        assertEquals(List.of(0, 1, 4), without(LockModel.ownerAware(), 3));
    }

    @Test
    void unknownOutcomeJoinsAllLockOperationsOfAClient() {
        ok(1, "acquire", null, true);
        history.info(history.invoke(0, "c0", "acquire", null, null, 0, 0), "given up", 0);
        history.ok(history.invoke(2, "c0", "release", null, null, 0, 0), true, 0);
        history.ok(history.invoke(2, "c0", "acquire", null, null, 0, 0), true, 0);

        assertEquals(List.of(0), without(LockModel.ownerAware(), 3));
    }

    @Test
    void removingAnIncrementRemovesAllLaterOperations() {
        ok(0, "add", 1, null);
        ok(0, "add", 2, null);
        ok(1, "read", null, 3);

        assertEquals(List.of(0), without(new CounterModel(), 1));
        assertEquals(List.of(0, 1), without(new CounterModel(), 2));
    }

    @Test
    void readDependsOnChainOfWrites() {
        ok(0, "write", 1, null);
        ok(0, "write", 2, null);
        ok(1, "cas", new CompareAndSet(1, 3), true);
        ok(0, "write", 4, null);
        ok(1, "read", null, 3);

        assertEquals(List.of(0, 2, 4), with(new KeyValueModel(), 4));
    }

    @Test
    void readDependsOnAllConcurrentWritesOfItsValue() {
        int one = history.invoke(0, "write", null, 1, 0, 0);
        int two = history.invoke(2, "write", null, 1, 0, 0);
        ok(3, "write", 2, null);
        ok(1, "read", null, 1);
        history.ok(one, null, 0);
        history.ok(two, null, 0);

        assertEquals(List.of(0, 1, 3), with(new KeyValueModel(), 3));
    }

    @Test
    void failedCompareAndSetDependsOnAllVisibleChanges() {
        ok(0, "write", 1, null);
        ok(0, "write", 2, null);
        ok(1, "cas", new CompareAndSet(1, 3), false);
        ok(0, "write", 1, null);

        assertEquals(List.of(1, 2), with(new KeyValueModel(), 2));
    }

    @Test
    void dequeueDependsOnItsEnqueueAndOnUnknownDequeues() {
        ok(0, "enqueue", 1, null);
        ok(0, "enqueue", 2, null);
        history.invoke(2, "dequeue", null, null, 0, 0);
        ok(1, "dequeue", null, 1);

        assertEquals(List.of(0, 2, 3), with(new QueueModel(), 3));
    }

    @Test
    void releaseDependsOnItsAcquisition() {
        ok(0, "acquire", null, true);
        ok(0, "release", null, true);
        ok(0, "acquire", null, true);
        ok(0, "release", null, true);

        assertEquals(List.of(2, 3), with(LockModel.ownerAware(), 3));
    }

    @Test
    void refusedAcquisitionDependsOnEarlierHolders() {
        ok(0, "acquire", null, true);
        ok(0, "release", null, true);
        ok(1, "acquire", null, false);
        ok(0, "acquire", null, true);

        assertEquals(List.of(0, 1, 2), with(LockModel.ownerAware(), 2));
    }

    /** One operation with all that it depends on. */
    private List<Integer> with(Model<?> model, int operation) {
        List<Interval> object = Interval.of(history);
        BitSet some = new BitSet();
        some.set(operation);
        Dependencies.of(model, object).addMissing(some);
        return some.stream().boxed().toList();
    }

    /** The operations left when one is left out with all that depend on it. */
    private List<Integer> without(Model<?> model, int operation) {
        List<Interval> object = Interval.of(history);
        BitSet rest = new BitSet();
        rest.set(0, object.size());
        rest.clear(operation);
        Dependencies.of(model, object).removeIncomplete(rest);
        return rest.stream().boxed().toList();
    }

    private void ok(int process, String f, @Nullable Object input, @Nullable Object output) {
        history.ok(history.invoke(process, f, null, input, 0, 0), output, 0);
    }
}
