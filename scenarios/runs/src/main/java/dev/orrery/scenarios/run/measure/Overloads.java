package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.cpu.CpuUsage;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.schedule.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The servers of a finished run that were busy without a pause while messages waited. Times are in virtual nanoseconds. */
record Overloads(PlayedRun played) {
    private static final int FULL_PERCENT = 99;

    /** The percentage of a run for which a server must be full to count as overloaded. */
    private static final int OVERLOADED_PERCENT = 10;

    /** Describes the servers that were full for much of the run; empty if there were none. */
    String inRun() {
        List<String> names = new ArrayList<>();
        int queue = 0;
        for (Map.Entry<NodeId, CpuUsage> server : played.system().usage().cpus().entrySet()) {
            CpuUsage usage = server.getValue();
            if (100 * full(usage) >= OVERLOADED_PERCENT * played.measuredUntil()) {
                names.add(server.getKey().name());
                queue = Math.max(queue, usage.longestQueue());
            }
        }
        // Other schedules hold events back, so queues grow without any load.
        return names.isEmpty() || !played.scenario().schedule().equals(Schedule.TIME)
                ? ""
                : Counted.some(names) + (names.size() == 1 ? " was" : " were") + " overloaded, with up to "
                        + Counted.of(queue, "message") + " waiting for the CPU";
    }

    private long full(CpuUsage usage) {
        long width = usage.windowNanos();
        return IntStream.range(0, usage.windows())
                .filter(i -> usage.longestQueue(i) > 1 && busyPercent(usage, i) >= FULL_PERCENT)
                .mapToLong(i -> Math.min(width, played.measuredUntil() - i * width))
                .sum();
    }

    int busyPercent(CpuUsage usage, int window) {
        long length = Math.min(usage.windowNanos(), played.measuredUntil() - window * usage.windowNanos());
        return percent(usage.busyNanos(window), length * usage.cores());
    }

    static int percent(long part, long whole) {
        return whole == 0 ? 0 : (int) Math.round(100.0 * part / whole);
    }
}
