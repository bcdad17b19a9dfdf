package dev.orrery.junit;

import dev.orrery.scenarios.seeds.ParallelRuns;
import java.util.List;

/** An estimate, from periodic samples, of the time that a thread would have spent on an idle machine. */
final class ThreadActivity {
    /** A constant instead of a clock's reading, because no samples are taken while the whole JVM is stopped. */
    private static final long SAMPLE_NANOS = ParallelRuns.REPORT_MILLIS * 1_000_000;

    /** A runnable thread that gets no CPU time while the sampling thread runs this often is blocked, for example in a native call. */
    private static final int MAX_IDLE_SAMPLES = 40;

    private long totalNanos;
    private long usedNanos;
    private long idleSamples;
    private boolean isComputing;

    /** Records the thread's state and its total CPU time. */
    void sample(boolean isRunnable, long cpuNanos) {
        usedNanos = Math.max(0, cpuNanos - totalNanos);
        totalNanos += usedNanos;
        idleSamples = usedNanos == 0 ? idleSamples + 1 : 0;
        isComputing = isRunnable && idleSamples < MAX_IDLE_SAMPLES;
    }

    /**
     * Returns the time between the last two samples. For a computing thread, this is its CPU time. A blocked thread may be waiting for
     * another seed's thread, which holds a lock or initializes a class, so real time counts only while no thread computes.
     *
     * @param all the threads that run the test's seeds
     */
    long elapsedNanos(List<ThreadActivity> all) {
        if (isComputing) {
            return usedNanos;
        }
        return all.stream()
                .filter(other -> other.isComputing)
                .mapToLong(other -> other.usedNanos)
                .max()
                .orElse(SAMPLE_NANOS);
    }
}
