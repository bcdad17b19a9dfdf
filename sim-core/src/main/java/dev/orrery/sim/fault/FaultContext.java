package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The state shared by the faults of one run. */
final class FaultContext {
    final Simulation simulation;
    final Newcomers newcomers;
    final FaultAgenda agenda;
    final Roster roster;
    final Operator operator;
    final PermanentDamage damage = new PermanentDamage();
    /** The supplier given to {@link FaultInjector#electorates}. */
    Supplier<List<List<NodeId>>> deciding = List::of;

    private final Map<NodeId, ActiveFaults> active = new TreeMap<>();
    private boolean healed;

    /** The virtual time from which the times in the plan count, in nanoseconds. */
    long origin;

    FaultContext(Simulation simulation, Newcomers newcomers) {
        this.simulation = simulation;
        this.newcomers = newcomers;
        agenda = new FaultAgenda(simulation);
        roster = new Roster(simulation);
        operator = new Operator(this);
    }

    /** Returns the overlapping faults of a node. */
    ActiveFaults active(NodeId node) {
        return active.computeIfAbsent(node, first -> new ActiveFaults(simulation, node));
    }

    /** Returns the groups of servers that decide now, each by a majority. */
    List<List<NodeId>> electorates() {
        List<List<NodeId>> groups = deciding.get();
        return groups.isEmpty() ? List.of(roster.members()) : groups;
    }

    /** Returns whether the heal has happened. After it no fault begins or ends. */
    boolean isHealed() {
        return healed;
    }

    void heal() {
        healed = true;
    }
}
