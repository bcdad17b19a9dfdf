package dev.orrery.sim.disk;

import java.util.ArrayDeque;

/**
 * The queue of a disk's operations, which run one after the other. When a stall ends, or a slow disk becomes faster, all pending operations
 * start again in order, so that none is delayed by a fault that has ended.
 *
 * <p>A silent operation occupies the disk as any other, but its end is not an event. It leaves the queue with the next operation that ends
 * or is added.
 */
final class DiskQueue {
    /** A limit of 36 years, in nanoseconds, which keeps sums of times from overflowing. */
    private static final long FOREVER = 1L << 60;

    private final DiskPort port;
    private final DiskFaults faults;
    private final ArrayDeque<Operation> waiting = new ArrayDeque<>();
    private Turn turn = new Turn();
    private boolean stalled;
    private long freeAt;

    DiskQueue(DiskPort port, DiskFaults faults) {
        this.port = port;
        this.faults = faults;
        stalled = faults.stalled();
    }

    /** An operation with a latency. */
    abstract static class Operation {
        private final long latency;
        /** Virtual time in nanoseconds; meaningless while the disk is stalled. */
        long endsAt;

        /** The id of the trace event that issued it. */
        private long cause;

        /** @param latencyNanos latency without faults */
        Operation(long latencyNanos) {
            latency = latencyNanos;
        }

        abstract void end();
    }

    /** An operation that nothing waits for. */
    private static final class Silent extends Operation {
        Silent(long latencyNanos) {
            super(latencyNanos);
        }

        @Override
        void end() {}
    }

    void add(Operation operation) {
        operation.cause = port.cause();
        waiting.add(operation);
        if (stalled) {
            faults.delayed++;
        } else {
            schedule(operation);
        }
    }

    /** Adds an operation whose end is not an event. */
    void addSilent(long latencyNanos) {
        dropEnded();
        add(new Silent(latencyNanos));
    }

    private void schedule(Operation operation) {
        long now = port.now();
        freeAt = Math.max(now, Math.min(freeAt, FOREVER)) + Math.min(faults.slowed(operation.latency), FOREVER);
        operation.endsAt = freeAt;
        if (!(operation instanceof Silent)) {
            port.complete(freeAt - now, turn);
        }
    }

    /** Removes the silent operations at the head of the queue that have ended. */
    private void dropEnded() {
        if (!stalled) {
            long now = port.now();
            while (waiting.peek() instanceof Silent first && first.endsAt <= now) {
                waiting.remove();
            }
        }
    }

    void stall() {
        dropEnded();
        faults.delayed += waiting.size();
        stalled = true;
        turn = new Turn();
    }

    void resume() {
        if (stalled) {
            stalled = false;
            restartAll();
        }
    }

    /** Restarts pending operations, because the disk is faster than before. */
    void speedUp() {
        if (!stalled) {
            dropEnded();
            turn = new Turn();
            restartAll();
        }
    }

    private void restartAll() {
        freeAt = port.now();
        waiting.forEach(this::schedule);
    }

    /** Drops all pending operations. */
    void close() {
        waiting.clear();
        turn = new Turn();
    }

    /** Completes the oldest operation. A turn from before the latest restart is ignored. */
    private final class Turn implements Runnable {
        @Override
        public void run() {
            if (this == turn) {
                Operation ended = waiting.remove();
                while (ended instanceof Silent) {
                    ended = waiting.remove();
                }
                port.during(ended.cause);
                ended.end();
            }
        }
    }
}
