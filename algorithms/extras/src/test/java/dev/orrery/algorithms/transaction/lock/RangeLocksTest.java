package dev.orrery.algorithms.transaction.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests locks on ranges: single cases, and random transactions beside a naive model that compares each range with each written key. */
@Tag("seeds")
final class RangeLocksTest implements LockTable.Listener {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 300 : 50;

    private final LockTable table = new LockTable(DeadlockPolicy.DETECT, new LockRules(), this);
    private final RangeLocks ranges = new RangeLocks(table, KeyRange.ORDER);

    @Override
    public void granted(TransactionId transaction, Object object) {}

    @Override
    public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {}

    private static TransactionId transaction(long age) {
        return new TransactionId(age, new NodeId(0, "t"), age);
    }

    @Test
    void newKeyInARangeWaitsForItsReader() {
        ranges.add(10L);
        ranges.add(20L);
        assertTrue(ranges.lockRange(transaction(1), 10L, 15L, true));

        assertFalse(ranges.lockForWrite(transaction(2), 12L));

        table.release(transaction(1));
        assertTrue(ranges.lockForWrite(transaction(2), 12L));
    }

    @Test
    void newKeyOutsideOfTheRangeDoesNotWait() {
        ranges.add(10L);
        ranges.add(20L);
        ranges.lockRange(transaction(1), 10L, 15L, true);

        assertTrue(ranges.lockForWrite(transaction(2), 16L));
        assertTrue(ranges.lockForWrite(transaction(2), 9L));
    }

    @Test
    void readerOfAWiderRangeKeepsAllOfItWhenAnotherOneReadsAPart() {
        ranges.lockRange(transaction(1), 1L, 9L, true);
        ranges.lockRange(transaction(2), 4L, 5L, true);
        table.release(transaction(2));

        assertFalse(ranges.lockForWrite(transaction(3), 4L));
        assertFalse(ranges.lockForWrite(transaction(4), 3L));
    }

    @Test
    void readerOfARangeMayInsertIntoItAndStillKeepsOthersOut() {
        ranges.lockRange(transaction(1), 1L, 9L, true);
        assertTrue(ranges.lockForWrite(transaction(1), 5L));

        assertFalse(ranges.lockForWrite(transaction(2), 3L));
        assertFalse(ranges.lockForWrite(transaction(3), 7L));
    }

    @Test
    void readerOfARangeKeepsAKeyInItWhileItWaitsToInsertIt() {
        ranges.lockRange(transaction(1), 1L, 9L, true);
        ranges.lockForRead(transaction(2), 5L);
        assertFalse(ranges.lockForWrite(transaction(1), 5L));

        assertFalse(ranges.lockForWrite(transaction(2), 5L));
    }

    @Test
    void twoTransactionsInsertIntoTheSameGapAtATime() {
        assertTrue(ranges.lockForWrite(transaction(1), 5L));

        assertTrue(ranges.lockForWrite(transaction(2), 6L));
        assertTrue(ranges.lockForWrite(transaction(3), 4L));
    }

    @Test
    void readerOfARangeWaitsForADeletedKey() {
        ranges.add(5L);
        ranges.lockForWrite(transaction(1), 5L);
        ranges.remove(5L);

        assertFalse(ranges.lockRange(transaction(2), 1L, 9L, true));
    }

    @ParameterizedTest
    @EnumSource(DeadlockPolicy.class)
    void noKeyIsWrittenInARangeThatAnotherTransactionHasRead(DeadlockPolicy policy) {
        for (int seed = 0; seed < SEEDS; seed++) {
            new Run(policy, seed).run();
        }
    }

    /** Random transactions. The model keeps what each one has read and written, and knows no locks. */
    private static final class Run implements LockTable.Listener {
        private static final int CALLS = 150;
        private static final int KEYS = 12;

        private final RandomStream random;
        private final String name;
        private final LockTable table;
        private final RangeLocks ranges;
        private final Map<TransactionId, Work> running = new TreeMap<>();
        private final Map<Object, Boolean> rows = new HashMap<>();
        private final List<String> calls = new ArrayList<>();
        private long begun;

        /** A request to read one key, which may have no value. */
        private record Read(long key) {}

        /** The requests that were granted to a transaction, and the one for which it waits. */
        private static final class Work {
            final TransactionId transaction;
            final List<KeyRange> read = new ArrayList<>();
            final Map<Long, Boolean> written = new TreeMap<>();
            Object waitsFor = "";

            Work(TransactionId transaction) {
                this.transaction = transaction;
            }

            boolean isWaiting() {
                return !"".equals(waitsFor);
            }
        }

        Run(DeadlockPolicy policy, int seed) {
            random = new RandomStream(seed);
            name = policy + ", seed " + seed;
            table = new LockTable(policy, new LockRules(), this);
            ranges = new RangeLocks(table, KeyRange.ORDER);
        }

        @Override
        public void granted(TransactionId transaction, Object object) {
            Work work = running.get(transaction);
            if (work != null && work.isWaiting()) {
                request(work, work.waitsFor);
            }
        }

        @Override
        public void aborted(TransactionId victim, Object object, String reason, @Nullable TransactionId older) {
            calls.add(victim + " dies of " + reason);
            Work work = running.remove(victim);
            if (work != null) {
                forgetMissing(work);
            }
        }

        private void forgetMissing(Work work) {
            Stream<Object> ends = work.read.stream().flatMap(range -> Stream.of(range.from(), range.to()));
            Stream.concat(work.written.keySet().stream(), ends)
                    .filter(key -> !rows.containsKey(key))
                    .forEach(ranges::remove);
        }

        void run() {
            for (int call = 0; call < CALLS; call++) {
                while (running.size() < 4) {
                    TransactionId next = new TransactionId(random.below(100), new NodeId(0, "t"), begun++);
                    running.put(next, new Work(next));
                }
                Work work = random.pick(List.copyOf(running.values()));
                if (random.below(5) == 0) {
                    end(work);
                } else if (!work.isWaiting()) {
                    long key = random.below(KEYS);
                    request(work, random.pick(List.of(key, new Read(key), new KeyRange(key, key + random.below(4)))));
                }
            }
            while (!running.isEmpty()) {
                end(running.values().stream()
                        .filter(work -> !work.isWaiting())
                        .findFirst()
                        .orElse(running.values().iterator().next()));
            }
            assertEquals(0, table.transactions().size(), () -> name + calls);
        }

        private void end(Work work) {
            calls.add(work.transaction + " commits");
            running.remove(work.transaction);
            work.written.forEach((key, exists) -> {
                if (exists) {
                    rows.put(key, true);
                } else {
                    rows.remove(key);
                }
            });
            table.release(work.transaction);
            forgetMissing(work);
        }

        private void request(Work work, Object what) {
            TransactionId transaction = work.transaction;
            // A grant within the call is seen when it returns.
            work.waitsFor = "";
            boolean granted = what instanceof KeyRange range
                    ? ranges.lockRange(transaction, range.from(), range.to(), true)
                    : what instanceof Read read
                            ? ranges.lockForRead(transaction, read.key())
                            : ranges.lockForWrite(transaction, what);
            calls.add(transaction + (granted ? " has " : " waits for ") + what);
            if (!running.containsKey(transaction)) {
                return;
            }
            if (!granted) {
                work.waitsFor = what;
                return;
            }
            if (what instanceof KeyRange range) {
                work.read.add(range);
            } else if (what instanceof Read read) {
                work.read.add(new KeyRange(read.key(), read.key()));
            } else {
                work.written.put((Long) what, random.below(3) > 0);
            }
            running.forEach((other, others) -> {
                // The locks of a victim are gone before it is told.
                if (!other.equals(transaction) && table.transactions().contains(other)) {
                    assertApart(work, others);
                    assertApart(others, work);
                }
            });
        }

        private void assertApart(Work reader, Work writer) {
            for (KeyRange range : reader.read) {
                writer.written.keySet().forEach(key -> assertFalse(range.contains(key), () -> name + calls));
            }
        }
    }
}
