package dev.orrery.algorithms.transaction.commit;

import dev.orrery.sim.node.NodeId;
import java.util.List;

/**
 * The nodes that take part in one transaction. A node may have several roles; then it sends itself no messages.
 *
 * @param managers resource managers, all of which must be prepared for the transaction to commit. The first one begins the commit
 * @param acceptors 2F + 1 nodes that remember the managers' votes, of which F may fail. The first one leads. With a single acceptor, this is
 *     two-phase commit, and the acceptor is its transaction manager
 * @param isFaster whether acceptors tell the managers themselves (Faster Paxos Commit), which saves a message delay
 */
public record CommitGroup(List<NodeId> managers, List<NodeId> acceptors, boolean isFaster) {
    /** Keeps copies of the lists, and checks the number of acceptors. */
    public CommitGroup {
        managers = List.copyOf(managers);
        acceptors = List.copyOf(acceptors);
        if (managers.isEmpty() || acceptors.size() % 2 == 0) {
            throw new IllegalArgumentException("a commit needs managers and an odd number of acceptors, not "
                    + managers.size() + " and " + acceptors.size());
        }
    }

    /** Returns F + 1, the number of acceptors that decide. */
    int majority() {
        return acceptors.size() / 2 + 1;
    }
}
