package dev.orrery.programs;

import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.node.Host;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;

/** The state that all programs of one run share, and that survives their restarts. */
final class RunState {
    private static final long MILLISECOND = 1_000_000;

    /** The smallest range of clock offsets, in milliseconds. NTP keeps the machines of a data centre about this close. */
    private static final int OFFSET_MILLIS = 10;

    /** The states by the metrics of their runs, which are the only object that all hosts of a run share. */
    private static final Map<Metrics, RunState> RUNS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<String, Long> clockOffsets = new TreeMap<>();

    /** The thread that is in each exclusive section, by the section's name. */
    final Map<String, Holder> sections = new TreeMap<>();

    private RunState() {}

    /**
     * A thread of a node.
     *
     * @param since the time at which it entered, in nanoseconds on its node's monotonic clock
     */
    record Holder(String node, String thread, long id, long since) {
        @Override
        public String toString() {
            return node + " (thread '" + thread + "')";
        }
    }

    /** Releases the exclusive sections of a process that has ended. */
    void ended(Host host) {
        sections.values().removeIf(holder -> holder.node().equals(host.self().name()));
    }

    static RunState of(Host host) {
        return RUNS.computeIfAbsent(host.metrics(), first -> new RunState());
    }

    /**
     * Returns how far a node's wall clock is ahead, in nanoseconds. No two nodes are in the same millisecond, because programs seed their
     * random timeouts from the clock, and would otherwise act in lockstep forever.
     */
    long clockOffset(Host host) {
        return clockOffsets.computeIfAbsent(host.self().name(), first -> freeOffset(host));
    }

    private long freeOffset(Host host) {
        long range = Math.max(OFFSET_MILLIS, 2L * clockOffsets.size()) * MILLISECOND;
        while (true) {
            long offset = host.random().below(range);
            if (clockOffsets.values().stream().noneMatch(taken -> taken / MILLISECOND == offset / MILLISECOND)) {
                return offset;
            }
        }
    }
}
