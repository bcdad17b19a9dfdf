package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.network.LinkCondition;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.TracedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A fault that has begun, with its number, its nodes and all random choices made. */
final class Occurrence {
    /** The length of a fault without a known end, and the end of a fault that continues. */
    static final long OPEN = -1;

    final FaultContext context;
    final Simulation simulation;
    final int number;
    final Fault fault;
    final long at;
    /** Duration in nanoseconds, or {@link #OPEN}. */
    final long length;

    final List<NodeId> nodes;
    /** The groups of a partition; else empty. */
    final List<List<NodeId>> groups;

    String what;

    /** The fault as the scenario states it, with the executed values instead of ranges where that is possible. */
    Fault written;
    /** The links on which it imposes its condition; null for those that follow from its target. */
    @Nullable
    LinkSet chosenLinks;

    private final List<List<NodeId>> sides;
    private final List<Supplier<@Nullable String>> absences = new ArrayList<>();
    private final List<Supplier<@Nullable String>> ignorings = new ArrayList<>();
    private final List<Runnable> atEnd = new ArrayList<>();
    /** The indices of its start and its end among the faults of the history. */
    final List<Integer> actions = new ArrayList<>();

    Effect effect = Effect.DONE;
    /** The virtual time of its end in nanoseconds; {@link #OPEN} while it continues. */
    long until = OPEN;
    /** Number of nodes that it took down and that are not up again. */
    int down;
    /** Number of nodes that it will kill at a crash point. */
    int armed;

    Occurrence(FaultContext context, int number, Resolution.Resolved resolved, long length) {
        this.context = context;
        this.simulation = context.simulation;
        this.number = number;
        this.fault = resolved.fault();
        this.written = fault;
        this.at = simulation.now();
        this.length = length;
        this.nodes = resolved.nodes();
        this.groups = resolved.groups();
        this.sides = resolved.sides();
        this.what = fault.action().behaviour().sentence().apply(resolved);
    }

    String id() {
        return "f" + number;
    }

    /** Plans a later step of the fault, after some nanoseconds. */
    void later(long nanos, Runnable step) {
        context.agenda.continueFault(number, simulation.now() + nanos, step);
    }

    /** Imposes a condition on links. */
    Effect impose(LinkCondition condition, LinkSet links) {
        Effect.OnLinks imposed = new Effect.OnLinks(
                context, condition, chosenLinks == null ? links : chosenLinks, fault.kind() + ":" + id());
        ineffectiveIf(imposed::whyIneffective);
        return imposed;
    }

    /** Gives a command to the system, as an operator. */
    Operator.Command command(String command, NodeId subject) {
        return context.operator.command(command, subject, number);
    }

    /** Adds a way for the fault to touch no message, disk or process. The supplier returns the reason, or null if it does not apply. */
    void ineffectiveIf(Supplier<@Nullable String> reason) {
        absences.add(reason);
    }

    /** Adds a way for the system to ignore the fault, which then has no effect although it took place. */
    void ignoredIf(Supplier<@Nullable String> reason) {
        ignorings.add(reason);
    }

    /** Returns why the fault has had no effect so far; null if it had an effect. */
    @Nullable
    String whyIneffective() {
        String absence = first(absences);
        return absence == null ? first(ignorings) : absence;
    }

    /** Returns whether the fault has touched a message, disk or process so far. */
    boolean hasTouched() {
        return first(absences) == null;
    }

    /** Returns why the fault has not taken place so far; null if it has touched a message, disk or process during the test. */
    @Nullable
    String whyOmitted() {
        return at < context.testEndedAt
                ? first(absences)
                : "the test had finished after " + Durations.brief(context.testEndedAt - context.origin) + ": "
                        + context.lateFaultFix;
    }

    private static @Nullable String first(List<Supplier<@Nullable String>> reasons) {
        for (Supplier<@Nullable String> supplier : reasons) {
            String reason = supplier.get();
            if (reason != null) {
                return reason;
            }
        }
        return null;
    }

    /** Returns a view of a count that stops changing when the fault ends. */
    LongSupplier untilEnd(LongSupplier count) {
        long[] last = new long[1];
        atEnd.add(() -> last[0] = count.getAsLong());
        return () -> until == OPEN ? count.getAsLong() : last[0];
    }

    /** Records the permanent damage of a node. */
    void damaged(NodeId node) {
        context.damage.add(node, fault.action().behaviour().damage());
    }

    /** Records the end of a lasting fault. */
    void over() {
        until = simulation.now();
        atEnd.forEach(Runnable::run);
        actions.add(simulation.history().faults().size());
        simulation.heal(traced());
    }

    TracedFault traced() {
        long end = length == OPEN ? TracedFault.OPEN : at + length;
        return new TracedFault(id(), fault.kind(), what, nodes, sides, end);
    }
}
