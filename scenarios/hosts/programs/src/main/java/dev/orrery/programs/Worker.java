package dev.orrery.programs;

import dev.orrery.programs.thread.SimulatedThread;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A thread of a program that runs tasks from outside, one after the other. A task can therefore release a lock that an earlier task acquired. */
final class Worker {
    private final ProgramMachine machine;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private @Nullable SimulatedThread idle;
    private boolean isRetired;

    /** Starts the thread. A daemon does not keep the program from exiting. */
    Worker(ProgramMachine machine, String name, boolean isDaemon) {
        this.machine = machine;
        machine.start(name, isDaemon, this::work);
    }

    void execute(Runnable task) {
        tasks.add(task);
        wake();
    }

    /** Lets the thread end after its remaining tasks. */
    void retire() {
        isRetired = true;
        wake();
    }

    private void wake() {
        if (idle != null) {
            machine.threads.wake(idle);
        }
    }

    private void work() {
        while (!isRetired || !tasks.isEmpty()) {
            if (tasks.isEmpty()) {
                idle = machine.threads.current();
                machine.threads.awaitInput(0);
                idle = null;
            } else {
                // As in a thread pool, an interrupt of an earlier task does not reach this task.
                Thread.interrupted();
                tasks.remove().run();
            }
        }
    }
}
