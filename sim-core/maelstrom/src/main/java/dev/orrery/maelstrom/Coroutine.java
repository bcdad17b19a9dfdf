package dev.orrery.maelstrom;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Code that can stop in the middle of a call, and continue later. It has a thread of its own, but only one of this thread and that of the simulation
 * runs at any time.
 */
final class Coroutine {
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long STACK_BYTES = 16 << 20;

    private final Thread thread;
    private volatile @Nullable Thread simulation;
    private volatile boolean isRunning;
    private volatile boolean isOver;
    private volatile boolean isKilled;

    /** Thrown out of the code when its process is killed. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;

        Killed() {
            super(null, null, false, false);
        }
    }

    /** Creates the coroutine; its code begins with the first {@link #resume}. */
    Coroutine(String name, Runnable code) {
        thread = new Thread(null, () -> run(code), name, STACK_BYTES);
        thread.setDaemon(true);
    }

    private void run(Runnable code) {
        try {
            code.run();
        } catch (Killed killed) {
            // Its process is gone.
        } finally {
            isOver = true;
            isRunning = false;
            LockSupport.unpark(simulation);
        }
    }

    /**
     * Runs the code until it stops or ends. If it computes for too long, it is interrupted.
     *
     * @return false if it has not even ended then
     */
    boolean resume() {
        simulation = Thread.currentThread();
        isRunning = true;
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            LockSupport.unpark(thread);
        }
        long watchFrom = System.nanoTime() + WATCH_NANOS;
        long begun = -1;
        while (isRunning) {
            LockSupport.parkNanos(this, WATCH_NANOS);
            if (isRunning && System.nanoTime() - watchFrom >= 0) {
                // Processor time, so that a busy machine fails no program.
                long used = ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
                begun = begun < 0 ? used : begun;
                if (used - begun >= 2 * ProgramServer.PATIENCE.toNanos()) {
                    return false;
                } else if (used - begun >= ProgramServer.PATIENCE.toNanos()) {
                    thread.interrupt();
                }
            }
        }
        return true;
    }

    /** Stops the code until the next {@link #resume}. Called by the code. */
    void stop() {
        isRunning = false;
        LockSupport.unpark(simulation);
        while (!isRunning) {
            LockSupport.park(this);
        }
        if (isKilled) {
            throw new Killed();
        }
    }

    /** Ends the code for good. */
    void kill() {
        isKilled = true;
        if (thread.getState() != Thread.State.NEW && !isOver && !isRunning) {
            resume();
        }
    }
}
