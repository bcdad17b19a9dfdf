package dev.orrery.sim.fault;

import dev.orrery.sim.fault.Links.Direction;
import dev.orrery.sim.network.LinkSet;
import dev.orrery.sim.network.PartitionGroups;
import dev.orrery.sim.node.NodeId;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * The links cut by a partition: those between two nodes that share no group, at least one of which is in a group. Servers in no group
 * form one more, together with the clients that take part in the protocol, and the clients in any zone if a zone is cut off. Other clients in no group keep all their links.
 */
final class PartitionLinks implements LinkSet {
    private final PartitionGroups groups;
    private final BitSet cutOff;
    private final Direction direction;
    private final Predicate<NodeId> formsRest;

    /**
     * Creates the set for some groups.
     *
     * @param cutOff the nodes from whose side the direction is seen
     * @param formsRest whether a node, if it is in no group, belongs to the additional one
     */
    PartitionLinks(List<List<NodeId>> groups, List<NodeId> cutOff, Direction direction, Predicate<NodeId> formsRest) {
        this.groups = new PartitionGroups(groups);
        this.cutOff = PartitionGroups.indices(cutOff);
        this.direction = direction;
        this.formsRest = formsRest;
    }

    @Override
    public boolean contains(NodeId from, NodeId to) {
        return isParty(from) && isParty(to) && groups.contains(from, to) && hasDirection(from, to);
    }

    private boolean isParty(NodeId node) {
        return groups.isNamed(node) || formsRest.test(node);
    }

    private boolean hasDirection(NodeId from, NodeId to) {
        return switch (direction) {
            case BOTH -> true;
            case TO -> cutOff.get(to.index());
            case FROM -> cutOff.get(from.index());
        };
    }
}
