package dev.orrery.sim.cpu;

import java.util.Arrays;

/**
 * A server's CPU usage over virtual time, for reports.
 *
 * <p>It is recorded in at most {@value #MAX_WINDOWS} windows of equal length. When a run outgrows them, adjacent windows are merged in
 * pairs.
 */
public final class CpuUsage {
    /** The maximum number of windows. */
    public static final int MAX_WINDOWS = 128;

    private static final long FIRST_WINDOW_NANOS = 1_000_000;

    private final int cores;
    private final long[] busyNanos = new long[MAX_WINDOWS];
    private final int[] longestQueues = new int[MAX_WINDOWS];
    private long windowNanos = FIRST_WINDOW_NANOS;

    /** The virtual time in nanoseconds of the last change, with the number of busy cores and of waiting messages since then. */
    private long since;

    private int busy;
    private int waiting;
    private long handled;
    private long lost;

    /** Creates an empty usage record. */
    public CpuUsage(int cores) {
        this.cores = cores;
    }

    /**
     * Records a change in the number of busy cores or queued messages.
     *
     * @param busyCores number of busy cores from now on
     * @param queue number of waiting messages from now on
     * @param now virtual time in nanoseconds, not before the last change
     */
    public void set(int busyCores, int queue, long now) {
        advance(now);
        busy = Math.min(busyCores, cores);
        waiting = queue;
        int window = (int) (now / windowNanos);
        longestQueues[window] = Math.max(longestQueues[window], queue);
    }

    /** Counts a message that was handled. */
    public void handled() {
        handled++;
    }

    /** Counts a message that was lost because the queue was full. */
    public void lost() {
        lost++;
    }

    /** Records that nothing has changed until now. Call this at the end of a run, before reading the measurements. */
    public void advance(long now) {
        while (now / windowNanos >= MAX_WINDOWS) {
            mergeWindows();
        }
        if (busy > 0 || waiting > 0) {
            while (since < now) {
                int window = (int) (since / windowNanos);
                long end = Math.min(now, (window + 1) * windowNanos);
                busyNanos[window] += busy * (end - since);
                longestQueues[window] = Math.max(longestQueues[window], waiting);
                since = end;
            }
        }
        since = now;
    }

    private void mergeWindows() {
        for (int i = 0; i < MAX_WINDOWS / 2; i++) {
            busyNanos[i] = busyNanos[2 * i] + busyNanos[2 * i + 1];
            longestQueues[i] = Math.max(longestQueues[2 * i], longestQueues[2 * i + 1]);
        }
        Arrays.fill(busyNanos, MAX_WINDOWS / 2, MAX_WINDOWS, 0);
        Arrays.fill(longestQueues, MAX_WINDOWS / 2, MAX_WINDOWS, 0);
        windowNanos *= 2;
    }

    /** Returns the usage so far, which later changes do not affect. */
    public CpuUsage snapshot() {
        CpuUsage copy = new CpuUsage(cores);
        System.arraycopy(busyNanos, 0, copy.busyNanos, 0, MAX_WINDOWS);
        System.arraycopy(longestQueues, 0, copy.longestQueues, 0, MAX_WINDOWS);
        copy.windowNanos = windowNanos;
        copy.since = since;
        copy.handled = handled;
        copy.lost = lost;
        return copy;
    }

    /** Returns the number of cores. */
    public int cores() {
        return cores;
    }

    /** Returns the number of windows so far. The last window may be incomplete. */
    public int windows() {
        return (int) Math.min(MAX_WINDOWS, (since + windowNanos - 1) / windowNanos);
    }

    /** Returns the length of a window in nanoseconds. */
    public long windowNanos() {
        return windowNanos;
    }

    /** Returns the busy time in a window in nanoseconds, summed over all cores. */
    public long busyNanos(int window) {
        return busyNanos[window];
    }

    /** Returns the busy time so far in nanoseconds, summed over all cores. */
    public long busyNanos() {
        return Arrays.stream(busyNanos).sum();
    }

    /** Returns the maximum number of messages that waited for a core in a window. */
    public int longestQueue(int window) {
        return longestQueues[window];
    }

    /** Returns the maximum number of messages that ever waited for a core. */
    public int longestQueue() {
        return Arrays.stream(longestQueues).max().orElse(0);
    }

    /** Returns the number of messages handled so far. */
    public long handledMessages() {
        return handled;
    }

    /** Returns the number of messages lost so far because the queue was full. */
    public long lostMessages() {
        return lost;
    }
}
