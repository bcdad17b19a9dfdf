package dev.orrery.sim.workload;

import java.util.Arrays;

/** The retries of all clients: when they happened, and of which operation. */
public final class RetryLog {
    private long[] times = {};
    private int[] operations = {};
    private int count;

    /** Creates an empty log. */
    public RetryLog() {}

    void add(int operation, long at) {
        if (count == times.length) {
            times = Arrays.copyOf(times, Math.max(64, 2 * count));
            operations = Arrays.copyOf(operations, times.length);
        }
        times[count] = at;
        operations[count++] = operation;
    }

    /** Returns the number of retries. */
    public int size() {
        return count;
    }

    /** Returns the virtual time of a retry in nanoseconds; they are in the order of time. */
    public long at(int retry) {
        return times[retry];
    }

    /** Returns the index of the retried operation in the history. */
    public int operation(int retry) {
        return operations[retry];
    }
}
