package dev.orrery.algorithms.dynamo.ring;

import dev.orrery.sim.node.NodeId;
import java.util.List;

/**
 * A view of the cluster membership. An administrator changes the membership explicitly, one change at a time (DeCandia et al., §4.8.1), so
 * there is one view per epoch and gossip only has to spread the views.
 *
 * @param epoch the epoch number, starting at 1
 * @param members the members, ordered by node
 */
public record View(long epoch, List<Member> members) {
    /** Copies the list. */
    public View {
        members = List.copyOf(members);
    }

    /**
     * A member of the cluster.
     *
     * @param node the member's node
     * @param disk the disk number, which starts at 1 and increases each time the disk is lost
     */
    public record Member(NodeId node, int disk) {}

    /** Returns a member's disk number, or 0 if the node is not a member. */
    public int diskOf(NodeId node) {
        for (Member member : members) {
            if (member.node().equals(node)) {
                return member.disk();
            }
        }
        return 0;
    }
}
