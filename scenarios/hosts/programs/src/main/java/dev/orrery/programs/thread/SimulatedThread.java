package dev.orrery.programs.thread;

import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A thread of a program in one incarnation of a node. */
public final class SimulatedThread {
    final Thread thread;
    final long id;
    /** The JDK's group of threads that wants to know of the end; null for none. */
    final @Nullable Object container;

    final Object continuation;
    /** The threads that wait for the end of this one. */
    final List<SimulatedThread> joining = new ArrayList<>();

    @Nullable
    Timer timer;

    Thread.State state = Thread.State.RUNNABLE;
    /** The time after which a waiting thread continues by itself, in nanoseconds; 0 for never. */
    long limit;

    /** The owner of the lock that it waits for; null if it waits for something else. */
    @Nullable
    Supplier<@Nullable SimulatedThread> blocker;

    /** Where in the program it waits; null until it is needed. */
    @Nullable
    String place;

    /** The virtual time in nanoseconds for which it has been reading the clock without any other wait. */
    long spunNanos;

    boolean wasWoken;
    /** Whether the JDK would report it as runnable while it waits, for example for input. */
    boolean seemsRunnable;

    /** The object whose monitor it wants to enter or waits in, or the thread that it joins; null if there is none. */
    @Nullable
    Object lock;

    /** Whether it must enter a monitor before it continues. */
    boolean needsMonitor;

    /** The number of times that it was blocked by a monitor. */
    long blockedCount;
    /** The number of times that it has waited, slept or parked. */
    long waitedCount;

    boolean isParked;
    /** Whether the next park returns at once. */
    boolean hasPermit;

    SimulatedThread(Thread thread, long id, @Nullable Object container, Object continuation) {
        this.thread = thread;
        this.id = id;
        this.container = container;
        this.continuation = continuation;
    }

    boolean isWaiting() {
        return state != Thread.State.RUNNABLE && state != Thread.State.TERMINATED;
    }

    @Override
    public String toString() {
        return thread.getName().isEmpty() ? "thread " + id : thread.getName();
    }
}
