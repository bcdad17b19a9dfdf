package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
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
    /** The test given to {@link FaultInjector#dependsOn}. */
    Predicate<NodeId> isNeeded = node -> false;

    private final Map<NodeId, ActiveFaults> active = new TreeMap<>();
    private boolean healed;
    private boolean isSettling;
    private long withheldAt = Long.MAX_VALUE;

    /** The virtual time from which the times in the plan count, in nanoseconds. */
    long origin;

    /** The virtual time at which the test's load ended, in nanoseconds. A fault that starts later is not part of the test. */
    long testEndedAt = Long.MAX_VALUE;

    /** The advice for such a fault. */
    String lateFaultFix = "";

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

    /** Returns the groups whose losses count towards a budget. Unless the system names them, a change counts only once it is complete. */
    List<List<NodeId>> budgeted() {
        if (!deciding.get().isEmpty()) {
            return deciding.get();
        }
        List<NodeId> members = new ArrayList<>(roster.members());
        members.removeIf(node -> operator.wasGiven("add-node", node) && !operator.hasCompleted("add-node", node));
        roster.removed().stream().filter(server -> !isReleased(server)).forEach(members::add);
        return List.of(members);
    }

    /** Returns whether the system has completed the removal of a server, and can do without its machine. */
    boolean isReleased(NodeId server) {
        return operator.hasCompleted("remove-node", server) && !isNeeded.test(server);
    }

    /** Returns whether the heal has happened. After it no fault begins or ends. */
    boolean isHealed() {
        return healed;
    }

    void heal() {
        healed = true;
    }

    /** Returns whether a fault that is due now may start, which ends with the heal or when the run settles. */
    boolean admitFault() {
        if (isSettling && !healed) {
            withhold();
        }
        return !healed && !isSettling;
    }

    /** Starts to settle, and returns whether faults could start until now. */
    boolean settle() {
        boolean hadFaults = !healed && !isSettling;
        isSettling = true;
        return hadFaults;
    }

    /** Records that settling has changed the faults now. */
    void withhold() {
        withheldAt = Math.min(withheldAt, simulation.now());
    }

    long withheldAt() {
        return withheldAt;
    }
}
