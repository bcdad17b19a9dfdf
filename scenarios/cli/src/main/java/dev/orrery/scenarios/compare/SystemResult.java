package dev.orrery.scenarios.compare;

import dev.orrery.reports.plot.LinePlot.Band;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Reach;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.fault.ExecutedFault;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run, for the comparison with the same scenario on other systems.
 *
 * @param run the result of the run
 * @param unavailable the longest outage, in virtual nanoseconds: clients waited, and no operation completed
 * @param messages the number of messages sent between servers
 * @param throughput completed operations per second, over the virtual time in seconds
 * @param latencies the distribution of the latency in milliseconds
 * @param faults the times at which faults were active, as high as the highest throughput
 */
public record SystemResult(
        RunResult run, long unavailable, long messages, Line throughput, Line latencies, Band faults) {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Returns the result of a run. */
    public static SystemResult of(FinishedRun run) {
        RunResult result = run.result();
        String system = result.system().name();
        long duration = run.measured().played().measuredUntil();
        VariantCurves curves = new VariantCurves(0, duration);
        curves.add(run.measured().requests().ledger());
        Line throughput = curves.throughput(system);
        double highest =
                throughput.points().stream().mapToDouble(Point::y).max().orElse(0);
        return new SystemResult(
                result,
                run.measured().requests().outages().longest(),
                run.messagesAmongServers(),
                throughput,
                curves.latency(system),
                new Band("faults, " + system, faults(run.effectiveFaults(), duration, highest)));
    }

    /**
     * Returns the number of messages between servers for each completed operation, heartbeats and elections included; null if
     * no operation completed.
     */
    @Nullable
    Double messagesPerCommit() {
        long completed = run.operations().ok();
        return completed == 0 ? null : (double) messages / completed;
    }

    /** Returns the outline of the times with faults; faults that overlap or follow each other are one area. */
    private static List<Reach> faults(List<ExecutedFault> faults, long duration, double height) {
        List<Reach> outline = new ArrayList<>();
        long end = -1;
        for (ExecutedFault fault : faults) {
            long until = Math.min(duration, fault.activeUntil());
            if (fault.at() > end) {
                close(outline, end);
                outline.add(new Reach(fault.at() / NANOS_PER_SECOND, 0, 0));
                outline.add(new Reach(fault.at() / NANOS_PER_SECOND, 0, height));
            }
            end = Math.max(end, until);
            outline.add(new Reach(end / NANOS_PER_SECOND, 0, height));
        }
        close(outline, end);
        return outline;
    }

    private static void close(List<Reach> outline, long end) {
        if (end >= 0) {
            outline.add(new Reach(end / NANOS_PER_SECOND, 0, 0));
        }
    }
}
