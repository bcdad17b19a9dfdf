package dev.orrery.algorithms.paxos.multi;

import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The role of a replica that has lost its disk, and with it its promises and accepted proposals. It must not be an acceptor any
 * more, since a majority may depend on them (Michael et al., 2017). It only learns chosen values, and refers clients to the leader.
 */
final class DiskLost extends Role {
    private @Nullable NodeId leader;

    DiskLost(MultiPaxosServer server) {
        super(server);
    }

    @Override
    String name() {
        return "learner";
    }

    @Override
    void electionTimeout() {
        leader = null;
    }

    @Override
    @Nullable
    NodeId leader() {
        return leader;
    }

    void follow(NodeId latest) {
        leader = latest;
    }
}
