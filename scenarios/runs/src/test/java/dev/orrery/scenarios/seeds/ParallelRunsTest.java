package dev.orrery.scenarios.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.Progress;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ParallelRunsTest {
    private final Set<Long> ended = new ConcurrentSkipListSet<>();

    private ParallelRuns runs(long count, Progress progress) {
        return new ParallelRuns(0, count, (number, untilUnwanted) -> ended.add(number), progress);
    }

    private static void execute(ParallelRuns runs) {
        runs.execute(3, Long.MAX_VALUE, () -> {});
    }

    @Test
    void withoutRunsTheEndIsThereAtOnce() {
        ParallelRuns none = runs(0, Progress.NONE);
        none.await(Long.MAX_VALUE, () -> {});
        assertEquals(Ending.COMPLETE, none.ending());
    }

    @Test
    void eachNumberRunsOnce() {
        ParallelRuns runs = runs(100, Progress.NONE);
        execute(runs);
        assertEquals(100, ended.size());
        assertEquals(Ending.COMPLETE, runs.ending());
    }

    @Test
    void atMostOneThreadStartsForEachRun() {
        AtomicInteger threads = new AtomicInteger();
        // A thread copies this value from its creator.
        InheritableThreadLocal<Integer> counter = new InheritableThreadLocal<>() {
            @Override
            protected Integer childValue(Integer parent) {
                return threads.incrementAndGet();
            }
        };
        counter.set(0);
        try {
            runs(4, Progress.NONE).execute(100, Long.MAX_VALUE, () -> {});
        } finally {
            counter.remove();
        }
        assertEquals(4, ended.size());
        assertTrue(threads.get() >= 1 && threads.get() <= 4, threads::toString);
    }

    @Test
    void nothingBeginsAfterACancellation() {
        ParallelRuns runs = runs(100, Progress.NONE.cancelledWhen(() -> true));
        execute(runs);
        assertEquals(Set.of(), ended);
        assertEquals(Ending.INTERRUPTED, runs.ending());
    }

    @Test
    void exceptionOfARunReachesTheCaller() {
        ParallelRuns runs = new ParallelRuns(
                0,
                100,
                (number, untilUnwanted) -> {
                    throw new IllegalArgumentException("run " + number);
                },
                Progress.NONE);
        assertThrows(IllegalArgumentException.class, () -> execute(runs));
    }
}
