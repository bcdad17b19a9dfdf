package dev.orrery.sim.network;

import dev.orrery.sim.node.NodeId;
import java.util.BitSet;
import java.util.List;

/**
 * The links cut by a partition: those between two nodes that share no group. A node may be in several groups, such as the
 * middle of a bridge. Nodes in no group form one more.
 */
public final class PartitionGroups implements LinkSet {
    private final List<BitSet> groups;
    private final BitSet named = new BitSet();

    /** Creates the set for some groups of nodes. */
    public PartitionGroups(List<List<NodeId>> groups) {
        this.groups = groups.stream().map(PartitionGroups::indices).toList();
        this.groups.forEach(named::or);
    }

    /** Returns the indices of some nodes. */
    public static BitSet indices(List<NodeId> nodes) {
        BitSet indices = new BitSet();
        nodes.forEach(node -> indices.set(node.index()));
        return indices;
    }

    @Override
    public boolean contains(NodeId from, NodeId to) {
        for (BitSet group : groups) {
            if (group.get(from.index()) && group.get(to.index())) {
                return false;
            }
        }
        return isNamed(from) || isNamed(to);
    }

    /** Returns whether a node is in any group. */
    public boolean isNamed(NodeId node) {
        return named.get(node.index());
    }
}
