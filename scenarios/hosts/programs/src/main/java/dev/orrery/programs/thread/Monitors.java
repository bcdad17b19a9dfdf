package dev.orrery.programs.thread;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The monitors of objects on which the threads of a program synchronize. */
public final class Monitors {
    private final Threads threads;
    /** The monitors that are in use. A map would hash their objects, and so use up a seeded hash code for a JDK object in the first run only. */
    private final List<Monitor> monitors = new ArrayList<>();

    private final Map<KeyLock, KeyLock> keys = new LinkedHashMap<>();

    /** Creates the monitors of an incarnation, all of them free. */
    public Monitors(Threads threads) {
        this.threads = threads;
    }

    private static final class Monitor {
        final Object object;

        @Nullable
        SimulatedThread owner;

        int depth;
        /** The number of threads that are in it, want to enter, or will do so again after a notification. */
        int users;

        /** The threads that want to enter. */
        final List<SimulatedThread> blocked = new ArrayList<>();
        /** The threads that wait for a notification. */
        final List<SimulatedThread> waiting = new ArrayList<>();

        Monitor(Object object) {
            this.object = object;
        }
    }

    // Monitors belong to objects, whatever their equals says.
    @SuppressWarnings("ReferenceEquality")
    private @Nullable Monitor find(Object object) {
        for (int i = monitors.size() - 1; i >= 0; i--) {
            if (monitors.get(i).object == object) {
                return monitors.get(i);
            }
        }
        return null;
    }

    /** Enters a monitor, when no other thread is in it. */
    public void enter(Object object) {
        // No lambda expression here: the JDK may use monitors to link it.
        Monitor monitor = find(object);
        if (monitor == null) {
            monitor = new Monitor(object);
            monitors.add(monitor);
        }
        monitor.users += monitor.owner == threads.current() ? 0 : 1;
        SimulatedThread self = threads.current();
        self.blockedCount += monitor.owner == null || monitor.owner == self ? 0 : 1;
        enter(object, monitor, 1);
    }

    private void enter(Object object, Monitor monitor, int depth) {
        SimulatedThread self = threads.current();
        while (monitor.owner != null && monitor.owner != self) {
            monitor.blocked.add(self);
            self.lock = object;
            self.needsMonitor = true;
            threads.awaitLock(Thread.State.BLOCKED, () -> monitor.owner);
            monitor.blocked.remove(self);
        }
        self.lock = null;
        self.needsMonitor = false;
        monitor.owner = self;
        monitor.depth += depth;
    }

    /**
     * The contention that {@code ThreadInfo} reports for a thread.
     *
     * @param lock the object that the thread waits for; null if there is none
     * @param owner the thread that holds the lock; null if there is none
     */
    public record Contention(
            @Nullable Object lock, @Nullable Thread owner, long blockedCount, long waitedCount) {}

    /** Returns the contention of a living thread. */
    public Contention contention(Thread thread) {
        SimulatedThread known = threads.of(thread);
        Object lock = known.isParked ? LockSupport.getBlocker(thread) : known.lock;
        Thread owner = null;
        if (known.isParked) {
            owner = lock instanceof AbstractOwnableSynchronizer owned ? ThreadFields.owner(owned) : null;
        } else if (lock != null) {
            Monitor monitor = find(lock);
            owner = monitor == null || monitor.owner == null ? null : monitor.owner.thread;
        }
        return new Contention(lock, owner, known.blockedCount, known.waitedCount);
    }

    /** Leaves a monitor. */
    public void exit(Object object) {
        Monitor monitor = owned(object);
        monitor.depth--;
        if (monitor.depth == 0) {
            release(monitor);
            monitor.users--;
            if (monitor.users == 0) {
                monitors.remove(monitors.lastIndexOf(monitor));
            }
        }
    }

    /** A key of a map, of which one thread at a time computes the value. */
    private static final class KeyLock {
        private final Map<?, ?> map;
        private final Object key;
        private int users;

        KeyLock(Map<?, ?> map, Object key) {
            this.map = map;
            this.key = key;
        }

        // Maps are compared by identity.
        @SuppressWarnings("ReferenceEquality")
        @Override
        public boolean equals(Object other) {
            return other instanceof KeyLock lock && lock.map == map && lock.key.equals(key);
        }

        @Override
        public int hashCode() {
            return key.hashCode();
        }
    }

    /** Returns whether the current thread is in a monitor. */
    public boolean holds(Object object) {
        Monitor monitor = find(object);
        return monitor != null && monitor.owner == threads.current();
    }

    /** Waits while another thread computes the value of a key, or of any key if it is null. */
    @SuppressWarnings("ReferenceEquality")
    public void awaitKey(Map<?, ?> map, @Nullable Object key) {
        for (KeyLock lock : keys.isEmpty() ? List.<KeyLock>of() : List.copyOf(keys.values())) {
            if (lock.map == map && (key == null || lock.key.equals(key)) && !holds(lock)) {
                enter(lock);
                exit(lock);
            }
        }
    }

    /** Enters the lock of a key, when no other thread computes its value. Returns the lock. */
    public Object enterKey(Map<?, ?> map, Object key) {
        KeyLock wanted = new KeyLock(map, key);
        KeyLock lock = keys.computeIfAbsent(wanted, first -> wanted);
        if (holds(lock)) {
            throw new IllegalStateException("Recursive update");
        }
        lock.users++;
        enter(lock);
        return lock;
    }

    /** Leaves the lock of a key. */
    public void exitKey(Object entered) {
        exit(entered);
        KeyLock lock = (KeyLock) entered;
        lock.users--;
        if (lock.users == 0) {
            keys.remove(lock);
        }
    }

    /** Lets all threads try to enter; the first of them to run does. */
    private void release(Monitor monitor) {
        monitor.owner = null;
        monitor.depth = 0;
        monitor.blocked.forEach(threads::wake);
    }

    private Monitor owned(Object object) {
        Monitor monitor = find(object);
        if (monitor == null || monitor.owner != threads.current()) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return monitor;
    }

    /** Leaves a monitor, waits for a notification, and enters again. */
    public void await(Object object, long millis) throws InterruptedException {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        Monitor monitor = owned(object);
        threads.throwIfInterrupted();
        int depth = monitor.depth;
        SimulatedThread self = threads.current();
        monitor.waiting.add(self);
        release(monitor);
        self.lock = object;
        self.needsMonitor = true;
        self.waitedCount++;
        threads.await(millis * 1_000_000);
        if (monitor.waiting.remove(self) && monitor.owner != null) {
            self.blockedCount++;
        }
        enter(object, monitor, depth);
        threads.throwIfInterrupted();
    }

    /** Wakes one of the threads that wait for a notification, drawn at random, or all. */
    public void signal(Object object, boolean all) {
        Monitor monitor = owned(object);
        while (!monitor.waiting.isEmpty()) {
            int index = threads.random().below(monitor.waiting.size());
            SimulatedThread notified = monitor.waiting.remove(index);
            notified.blockedCount++;
            threads.wake(notified);
            if (!all) {
                return;
            }
        }
    }
}
