package dev.orrery.sim.system;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Fact;
import dev.orrery.sim.node.NodeId;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The nodes that currently run and reach each other, and a record of what that meant for a system. */
public final class NodeConditions implements Observer {
    /** The size of the largest group whose links are examined. Larger groups do not decide by majority. */
    private static final int MAX_LINKED = 64;

    /** The role of a process that takes no part any more, since it has lost synced data. */
    public static final String HALTED = "halted";

    private final Function<NodeConditions, List<String>> describe;
    private final FactLog log = new FactLog();
    private final BitSet down = new BitSet();
    private final BitSet paused = new BitSet();
    private final BitSet halted = new BitSet();
    private @Nullable Simulation simulation;

    /**
     * Creates a record in which all nodes run.
     *
     * @param describe returns the clauses that are true now, such as a {@link #lackOfQuorum}; called after each change
     */
    public NodeConditions(Function<NodeConditions, List<String>> describe) {
        this.describe = describe;
    }

    @Override
    public void enters(Simulation entered) {
        simulation = entered;
    }

    @Override
    public void down(NodeId node, long at) {
        down.set(node.index());
        halted.clear(node.index());
        record(at);
    }

    /** Notices restarts that nothing else reported, and nodes that halt. */
    @Override
    public void role(NodeId node, String role, long at) {
        if (down.get(node.index()) || halted.get(node.index()) != role.equals(HALTED)) {
            down.clear(node.index());
            halted.set(node.index(), role.equals(HALTED));
            record(at);
        }
    }

    @Override
    public void conditionsChanged(long at) {
        Simulation observed = simulation;
        if (observed != null) {
            observed.nodes().stream()
                    .filter(node -> observed.process(node) != null)
                    .forEach(node -> down.clear(node.index()));
            record(at);
        }
    }

    /** Records the clauses that are true from a virtual time in nanoseconds on. */
    public void record(long at) {
        if (simulation != null) {
            Simulation observed = simulation;
            observed.nodes().forEach(node -> paused.set(node.index(), observed.isPaused(node)));
        }
        log.set(describe.apply(this), at);
    }

    /** Returns the recorded facts, in the order of their starts. */
    public List<Fact> facts() {
        return log.facts();
    }

    /** Returns whether a node is neither down, paused nor halted. */
    private boolean isRunning(NodeId node) {
        return !down.get(node.index()) && !halted.get(node.index()) && !paused.get(node.index());
    }

    /** Returns the number of running nodes in a group with which one of them can exchange messages, including itself. */
    private int reachedBy(NodeId node, Collection<NodeId> group) {
        int reached = 0;
        for (NodeId other : isRunning(node) ? group : List.<NodeId>of()) {
            boolean isLinked = simulation == null
                    || group.size() > MAX_LINKED
                    || other.equals(node)
                    || (simulation.canReach(node, other) && simulation.canReach(other, node));
            reached += isLinked && isRunning(other) ? 1 : 0;
        }
        return reached;
    }

    /** Returns whether a number of nodes in a group are running, and one of them can exchange messages with the others. */
    public boolean hasQuorum(Collection<NodeId> group, int quorum) {
        return group.stream().filter(this::isRunning).count() >= quorum
                && group.stream().anyMatch(node -> reachedBy(node, group) >= quorum);
    }

    /** Returns whether a majority of a group is a {@linkplain #hasQuorum quorum}. */
    public boolean hasMajority(Collection<NodeId> group) {
        return hasQuorum(group, group.size() / 2 + 1);
    }

    /**
     * Returns a clause such as {@code only 1 of 3 voters ran}, or none if a quorum of a group runs and one of them reaches the others.
     *
     * @param members the plural noun for the members of the group
     */
    public List<String> lackOfQuorum(Collection<NodeId> group, int quorum, String members) {
        if (group.isEmpty() || hasQuorum(group, quorum)) {
            return List.of();
        }
        long running = group.stream().filter(this::isRunning).count();
        String all = " of " + group.size() + " " + members;
        if (running >= quorum) {
            return List.of("fewer than " + quorum + all + " could reach each other");
        }
        return List.of(
                group.size() == 1
                        ? group.iterator().next() + " did not run"
                        : (running == 0 ? "none" : "only " + running) + all + " ran");
    }
}
