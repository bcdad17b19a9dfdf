package dev.orrery.programs.thread;

import dev.orrery.programs.hook.ClassState;
import java.util.ArrayList;
import java.util.List;

/** The threads of one incarnation that wait for another thread to initialize a class. */
public final class Initializers {
    private final Threads threads;
    private final List<Waiter> waiting = new ArrayList<>();

    private record Waiter(ClassState type, SimulatedThread thread) {}

    /** Creates an empty list of waiting threads. */
    public Initializers(Threads threads) {
        this.threads = threads;
    }

    /** Waits while another thread runs the initializer of a class. */
    public void await(ClassState type) {
        SimulatedThread self = threads.current();
        while (type.initializer() != null && type.initializer() != self.thread) {
            SimulatedThread owner = threads.of(type.initializer());
            waiting.add(new Waiter(type, self));
            self.seemsRunnable = true;
            try {
                threads.awaitLock(Thread.State.BLOCKED, () -> type.initializer() == null ? null : owner);
            } finally {
                self.seemsRunnable = false;
                waiting.removeIf(waiter -> waiter.thread == self);
            }
        }
    }

    /** Wakes the threads that wait for a class. */
    public void ended(ClassState type) {
        for (Waiter waiter : waiting) {
            if (waiter.type == type) {
                threads.wake(waiter.thread);
            }
        }
    }
}
