package dev.orrery.programs.thread;

import dev.orrery.sim.runtime.OutsideTheClockwork;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports a thread of a program that stops its simulation: one that runs for long without a call that waits, such as an endless loop, or that
 * waits in the JDK where no hook is. It only prints, since a debugger may be the reason.
 */
@OutsideTheClockwork("It watches the simulation by real time, and changes nothing in it.")
final class Watchdog {
    private static final long INTERVAL_MILLIS = 1_000;
    private static final int MAX_INTERVALS = 10;
    private static final Map<Thread, Watchdog> CARRIERS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Thread carrier;
    private @Nullable SimulatedThread running;
    private long steps;
    private long lastSteps;
    private int intervals;

    private Watchdog(Thread carrier) {
        this.carrier = carrier;
    }

    /** Returns the watchdog of the thread that runs a simulation. */
    static Watchdog of(Thread carrier) {
        synchronized (CARRIERS) {
            if (CARRIERS.isEmpty()) {
                // Not in the group of a test, which must have ended its threads.
                ThreadGroup top = carrier.getThreadGroup();
                while (top.getParent() != null) {
                    top = top.getParent();
                }
                Thread watching = new Thread(top, Watchdog::watch, "orrery-watchdog");
                watching.setDaemon(true);
                watching.start();
            }
            return CARRIERS.computeIfAbsent(carrier, Watchdog::new);
        }
    }

    // The watching thread may see this late, which does not matter.
    void begin(SimulatedThread next) {
        running = next;
        steps++;
    }

    void end() {
        running = null;
    }

    private static void watch() {
        while (true) {
            try {
                Thread.sleep(INTERVAL_MILLIS);
            } catch (InterruptedException interrupted) {
                return;
            }
            synchronized (CARRIERS) {
                CARRIERS.values().forEach(Watchdog::look);
            }
        }
    }

    private void look() {
        SimulatedThread now = running;
        intervals = now == null || steps != lastSteps ? 0 : intervals + 1;
        lastSteps = steps;
        if (now != null && intervals == MAX_INTERVALS) {
            System.err.println("orrery: thread '" + now + "' has run for " + MAX_INTERVALS
                    + " seconds of real time without a blocking call, or a debugger has stopped it:\n"
                    + Arrays.stream(carrier.getStackTrace())
                            .takeWhile(frame -> !frame.getClassName().equals(Threads.class.getName()))
                            .map(frame -> "\tat " + frame)
                            .collect(Collectors.joining("\n")));
        }
    }
}
