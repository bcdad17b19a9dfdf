package dev.orrery.sim.fault;

import dev.orrery.sim.Simulation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Roles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The choice of the nodes that a fault hits. Each node has a draw of its own, made from its name and the fault, and the nodes with the
 * lowest draws are chosen. So the preference of one node to another does not depend on further nodes.
 */
final class TargetChoice {

    private final FaultContext context;
    private final Simulation simulation;
    private final Roster roster;

    TargetChoice(FaultContext context) {
        this.context = context;
        simulation = context.simulation;
        roster = context.roster;
    }

    /**
     * Returns the nodes to hit, in the order of the roster; none if no node matches.
     *
     * @param suitable the nodes that the fault can hit: a kill only hits nodes that are up. The number of nodes to hit is still
     *     computed from all selected nodes
     * @param reporter node whose report was the trigger, or null
     */
    List<NodeId> choose(Target target, Predicate<NodeId> suitable, @Nullable NodeId reporter, long key) {
        List<NodeId> selected = selected(target, reporter);
        List<NodeId> able = selected.stream().filter(suitable).toList();
        boolean isExclusive = Roles.LEADERS.contains(String.valueOf(target.role()))
                || ("holder".equals(target.role())
                        && able.stream().allMatch(node -> simulation.role(node).equals("holder")));
        return lowest(
                target.mode() == Target.Mode.ONE && isExclusive ? latest(able) : able,
                count(target, selected.size()),
                key);
    }

    /** Returns whether a target selects a role that no node has now. */
    boolean isVacant(Target target) {
        return target.role() != null && selected(target, null).isEmpty();
    }

    /**
     * Returns the leaders or lock holders that took their role last, because a paused or isolated leader keeps reporting its role after it was deposed.
     * If the system has several groups of replicas, a leader is only compared with the leaders that belong to all of its groups.
     */
    private List<NodeId> latest(List<NodeId> leaders) {
        List<NodeId> latest = new ArrayList<>();
        for (NodeId leader : leaders) {
            List<NodeId> rivals = new ArrayList<>(leaders);
            context.electorates().stream()
                    .filter(group -> group.size() > 1 && group.contains(leader))
                    .forEach(rivals::retainAll);
            if (rivals.stream().allMatch(rival -> roster.roleSince(rival) <= roster.roleSince(leader))) {
                latest.add(leader);
            }
        }
        return latest;
    }

    /** Returns the given number of nodes with the lowest draws, in their original order; all if there are fewer. */
    static List<NodeId> lowest(List<NodeId> nodes, int count, long key) {
        if (count >= nodes.size()) {
            return nodes;
        }
        List<NodeId> chosen = new ArrayList<>(shuffled(nodes, key).subList(0, count));
        chosen.sort(Comparator.comparingInt(nodes::indexOf));
        return chosen;
    }

    /** Returns the nodes in the order of their draws. */
    static List<NodeId> shuffled(List<NodeId> nodes, long key) {
        List<NodeId> shuffled = new ArrayList<>(nodes);
        shuffled.sort(
                (one, other) -> Long.compareUnsigned(CompositeFault.key(key, one), CompositeFault.key(key, other)));
        return shuffled;
    }

    private List<NodeId> selected(Target target, @Nullable NodeId reporter) {
        if (!target.nodes().isEmpty()) {
            return target.nodes().stream()
                    .map(roster::named)
                    .filter(Objects::nonNull)
                    .toList();
        }
        if (target.reporter()) {
            return reporter == null || simulation.isRemoved(reporter) ? List.of() : List.of(reporter);
        }
        String zone = target.zone();
        String role = target.role();
        if (role != null) {
            List<NodeId> servers = withRole(roster.servers(), role);
            return servers.isEmpty() ? withRole(roster.clients(), role) : servers;
        }
        List<NodeId> candidates = target.mode() == Target.Mode.ALL ? roster.servers() : roster.members();
        return candidates.stream()
                .filter(node -> zone == null || zone.equals(simulation.zone(node)))
                .toList();
    }

    /** Returns the nodes that report a role. A client with a semaphore's permit is a holder too. */
    private List<NodeId> withRole(List<NodeId> nodes, String role) {
        return nodes.stream()
                .filter(node -> role.equals(simulation.role(node))
                        || (role.equals(roster.replicas.get(node)) && roster.isUp(node))
                        || (role.equals("holder") && simulation.role(node).equals("permit-holder")))
                .toList();
    }

    /** Returns how many of the selected nodes a fault affects. */
    static int count(Target target, int selected) {
        return switch (target.mode()) {
            case ONE -> Math.min(1, selected);
            case ALL -> selected;
            case FIXED -> Math.min(target.value(), selected);
            case FIXED_PERCENT -> selected * target.value() / 100;
            case MINORITY -> minority(selected);
            case MAJORITY -> majority(selected);
        };
    }

    /** Returns the largest number that is less than half. */
    static int minority(int nodes) {
        return Math.max(0, (nodes - 1) / 2);
    }

    /** Returns the smallest number that is more than half. */
    static int majority(int nodes) {
        return nodes / 2 + 1;
    }
}
