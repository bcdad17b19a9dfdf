package dev.orrery.sim.fault;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.fault.Draws.Choice;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The resolution of a planned fault that begins into one without open choices: its nodes, names and durations. */
final class Resolution {
    final FaultContext context;
    private final Fault fault;
    private final @Nullable NodeId reporter;
    private final long key;
    private @Nullable String reason;

    /**
     * Begins a resolution.
     *
     * @param reporter node whose report was the trigger, or null
     * @param key key of the random choices of this occurrence
     */
    Resolution(FaultContext context, Fault fault, @Nullable NodeId reporter, long key) {
        this.context = context;
        this.fault = fault;
        this.reporter = reporter;
        this.key = key;
    }

    /**
     * A fault without open choices.
     *
     * @param nodes nodes that it hits
     * @param groups groups of a partition; else empty
     * @param sides the same groups and, as the last one, the servers in none of them
     */
    record Resolved(Fault fault, List<NodeId> nodes, List<List<NodeId>> groups, List<List<NodeId>> sides) {
        Resolved(Fault fault, List<NodeId> nodes) {
            this(fault, nodes, List.of(), List.of());
        }

        /** Returns the names of the nodes, such as {@code n1, n2 and n3}. */
        @Override
        public String toString() {
            return Counted.listed(nodes);
        }

        /** Returns the names as the subject of a sentence, such as {@code n1 is}. */
        String are() {
            return this + (nodes.size() == 1 ? " is" : " are");
        }
    }

    /** Returns the fault without open choices; null if it cannot happen. */
    @Nullable
    Resolved result() {
        return fault.action().resolve(fault.target(), this);
    }

    /** Returns the reason why the fault cannot happen, for people. */
    String reason() {
        return reason == null ? "no node matches " + fault.target() : reason;
    }

    /** Sets the reason why the fault cannot happen, and returns null. */
    @Nullable
    Resolved refuse(String why) {
        reason = why;
        return null;
    }

    /** Returns a fault of the nodes that a target selects; null if none of them is suitable. */
    @Nullable
    Resolved aim(FaultAction action, Target target, Predicate<NodeId> suitable) {
        return on(action, choose(target, suitable));
    }

    /** Returns a fault of the first of these nodes; null if none of them is suitable. */
    @Nullable
    Resolved aimAtOne(FaultAction action, Target target, Predicate<NodeId> suitable) {
        return on(action, choose(target, suitable).stream().limit(1).toList());
    }

    private static @Nullable Resolved on(FaultAction action, List<NodeId> nodes) {
        return nodes.isEmpty() ? null : new Resolved(action.on(Target.of(nodes)), nodes);
    }

    /** Draws the nodes that a target selects, of those that are suitable. */
    List<NodeId> choose(Target target, Predicate<NodeId> suitable) {
        TargetChoice choice = new TargetChoice(context);
        List<NodeId> chosen = choice.choose(target, suitable, reporter, Choice.TARGET.of(key));
        if (chosen.isEmpty()) {
            List<NodeId> unsuitable = choice.choose(target, node -> true, reporter, Choice.TARGET.of(key));
            if (!unsuitable.isEmpty() && unsuitable.stream().noneMatch(this::isUp)) {
                reason = new Resolved(fault, unsuitable).are() + " down";
            }
        }
        return chosen;
    }

    /** Returns the key of a random choice. */
    long key(Choice choice) {
        return choice.of(key);
    }

    boolean isUp(NodeId node) {
        return context.roster.isUp(node);
    }

    /** Draws the time for which a node is down. */
    DurationRange downtime(DurationRange range) {
        return Choice.RESTART.exactly(range, key);
    }

    /** Returns the name for a new node: the given one, or null if it is taken; a free one if none is given. */
    @Nullable
    String newName(@Nullable String given) {
        if (given == null) {
            return context.roster.freeName();
        }
        if (context.roster.isTaken(given)) {
            refuse("node " + given + " already existed");
            return null;
        }
        return given;
    }
}
