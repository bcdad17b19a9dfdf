package dev.orrery.scenarios.bench;

import java.lang.management.ManagementFactory;

/** Work that can be continued for any number of events. */
@FunctionalInterface
interface Work {

    /**
     * Continues the work.
     *
     * @param events the approximate number of events, at least 1
     * @return the number of events that were processed
     */
    long run(long events);

    /** Returns the processor time that the work has taken so far, in nanoseconds: by default that of the current thread. */
    default long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
