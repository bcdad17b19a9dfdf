package dev.orrery.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Each test takes 200 samples, which stand for ten seconds of real time. */
final class ThreadActivityTest {
    /** A thread's state, and the CPU time that it gets in every tenth sample. */
    private record Load(boolean isRunnable, long cpuMillis) {}

    private static final Load STARVED = new Load(true, 5);
    private static final Load BUSY = new Load(true, 500);
    private static final Load WAITING = new Load(false, 0);

    private static long elapsedMillis(Load own, Load other) {
        ThreadActivity thread = new ThreadActivity();
        ThreadActivity neighbour = new ThreadActivity();
        long nanos = 0;
        for (int sample = 1; sample <= 200; sample++) {
            long slices = sample / 10;
            thread.sample(own.isRunnable(), slices * own.cpuMillis() * 1_000_000);
            neighbour.sample(other.isRunnable(), slices * other.cpuMillis() * 1_000_000);
            nanos += thread.elapsedNanos(List.of(thread, neighbour));
        }
        return nanos / 1_000_000;
    }

    @Test
    void starvedThreadCountsOnlyItsCpuTime() {
        assertEquals(100, elapsedMillis(STARVED, BUSY));
    }

    @Test
    void waitingForAStarvedThreadCountsOnlyThatThreadsCpuTime() {
        assertEquals(100, elapsedMillis(WAITING, STARVED));
    }

    @Test
    void deadlockCountsRealTime() {
        assertEquals(10_000, elapsedMillis(WAITING, WAITING));
    }

    @Test
    void otherSeedsDoNotHideADeadlock() {
        assertEquals(10_000, elapsedMillis(WAITING, BUSY));
    }

    @Test
    void loopThatSleepsCountsRealTime() {
        assertEquals(10_000, elapsedMillis(new Load(false, 1), WAITING));
    }

    @Test
    void runnableThreadWithoutCpuTimeCountsAsBlockedAfterTwoSeconds() {
        assertEquals(8_050, elapsedMillis(new Load(true, 0), WAITING));
    }
}
