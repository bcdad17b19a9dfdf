package dev.orrery.algorithms.statemachine.check;

import dev.orrery.algorithms.statemachine.Replica;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A property that each healed replica has at the end of a run, if the time to converge is over by then. */
abstract class HealedReplicas extends ReplicaInvariant {
    private final List<Healed> healed = new ArrayList<>();
    private long committed;
    private long within;
    private final String condition;
    private int due;
    private int checked;

    /**
     * A replica when the faults were healed.
     *
     * @param at the time by its clock, in nanoseconds
     * @param applied the index of the last command that it had applied
     */
    record Healed(NodeId node, Replica replica, long at, long applied) {}

    /** @param condition the reason why the invariant is not exercised if it {@link #appliesTo} no replica */
    HealedReplicas(String name, String condition) {
        super(name);
        this.condition = condition;
    }

    /** Returns whether the run has reached the point at which a replica must have the property. */
    abstract boolean appliesTo(Healed healed);

    /** Checks a replica at the end of the run; returns the violation, or null. */
    abstract @Nullable String check(Healed healed);

    /** Returns whether a replica was healed, and the time to converge is over since a moment by its clock. */
    final boolean hadTime(Replica replica, long since) {
        return replica.now() - since >= within && healed.stream().anyMatch(each -> each.replica() == replica);
    }

    /** Returns the index up to which any replica knew commands to be committed at the heal. */
    final long committed() {
        return committed;
    }

    @Override
    public void healed(List<NodeId> nodes, long withinNanos) {
        within = withinNanos;
        up().forEach((node, replica) -> {
            committed = Math.max(committed, replica.commitIndex());
            if (nodes.contains(node)) {
                healed.add(new Healed(node, replica, replica.now(), replica.lastApplied()));
            }
        });
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // A replica that was restarted since begins again.
    public @Nullable String ended() {
        for (Healed each : healed) {
            Replica replica = each.replica();
            if (up().get(each.node()) == replica && replica.isRunning() && replica.now() - each.at() >= within) {
                due++;
                if (!appliesTo(each)) {
                    continue;
                }
                checked++;
                String violation = check(each);
                if (violation != null) {
                    return violation;
                }
            }
        }
        return null;
    }

    @Override
    public String evidence() {
        return Counted.of(checked, "replica") + " checked after the heal";
    }

    @Override
    public @Nullable String notExercised() {
        if (checked > 0) {
            return null;
        }
        if (within == 0) {
            return "the run ended without a heal";
        }
        return due == 0 ? "no replica ran for 'converge-within' after the heal" : condition;
    }
}
