package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.metrics.Counter;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.node.NodeId;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Something that must happen on at least one target of a fault for the fault to have an effect. */
enum Impact {
    DELAYED_EVENT(Period.DURING, "no message or timer on %s had to wait"),
    FAILED_REQUEST(Period.DURING, "%s failed no request"),
    WALL_CLOCK_READ(Period.DURING, "%s did not read the wall clock"),
    LATER_WALL_CLOCK_READ(Period.FROM_START, "%s did not read the wall clock"),
    CLOCK_USE(Period.FROM_START, "%s used no clock and no timer"),
    DELAYED_DISK_OPERATION(Period.DURING, "%s did not use the disk"),
    REJECTED_WRITE(Period.DURING, "no write on %s needed more disk space"),
    FAILED_READ(Period.DURING, "no disk read on %s failed"),
    TORN_WRITE(Period.DURING, "%s did not lose power with an unsynced write"),
    // The disk reports these three when the operation completes, which can be after the end of the fault.
    FAILED_SYNC(Period.FROM_START, "no sync on %s failed"),
    IGNORED_SYNC(Period.FROM_START, "no sync on %s was ignored"),
    MISDIRECTED_WRITE(Period.FROM_START, "no write on %s was misdirected"),
    LATER_DATA_LOSS(Period.FROM_START, "%s lost no unsynced write in a crash"),
    LATER_DISK_READ(Period.FROM_START, "%s did not read from the disk");

    private enum Period {
        DURING,
        FROM_START
    }

    private final Period period;
    private final String absence;

    Impact(Period period, String absence) {
        this.period = period;
        this.absence = absence;
    }

    /** Starts to watch the targets of a fault before it takes effect, and returns the source of the reason why this has not happened. */
    Supplier<@Nullable String> watch(Occurrence fault) {
        LongSupplier total = () -> total(fault);
        long before = total.getAsLong();
        LongSupplier after = period == Period.DURING ? fault.untilEnd(total) : total;
        return () -> after.getAsLong() > before
                ? null
                : absence.replace("%s", Counted.listed(fault.nodes))
                        + (period == Period.DURING ? " during the fault" : " after the fault started");
    }

    /** Returns how often it has happened on the targets of a fault since the start of the run. */
    long total(Occurrence fault) {
        return fault.nodes.stream()
                .mapToLong(node -> count(fault.simulation, node))
                .sum();
    }

    private long count(Simulation simulation, NodeId node) {
        return switch (this) {
            case DELAYED_EVENT -> simulation.activity(node).delayedEvents();
            case WALL_CLOCK_READ, LATER_WALL_CLOCK_READ ->
                simulation.activity(node).wallClockReads();
            case FAILED_REQUEST -> simulation.failedRequests(node);
            case CLOCK_USE -> simulation.activity(node).clockUses();
            case DELAYED_DISK_OPERATION -> simulation.activity(node).delayedDiskOperations();
            case REJECTED_WRITE -> diskEvents(simulation, node, "full");
            case FAILED_READ -> diskEvents(simulation, node, "read-error");
            case TORN_WRITE -> diskEvents(simulation, node, "torn");
            case FAILED_SYNC -> diskEvents(simulation, node, "sync-error");
            case IGNORED_SYNC -> diskEvents(simulation, node, "ignored-sync");
            case MISDIRECTED_WRITE -> diskEvents(simulation, node, "misdirected");
            case LATER_DATA_LOSS -> diskEvents(simulation, node, "lost", "torn", "name-lost");
            case LATER_DISK_READ -> diskEvents(simulation, node, "read");
        };
    }

    /** Sums the metrics of some {@link dev.orrery.sim.disk.DiskPort#happened disk events}, without creating a metric. */
    private static long diskEvents(Simulation simulation, NodeId node, String... events) {
        long sum = 0;
        for (String event : events) {
            Counter counter = simulation.metrics().counters().get(new Metrics.Key("disk-" + event, node.name()));
            sum += counter == null ? 0 : counter.value();
        }
        return sum;
    }
}
