package dev.orrery.algorithms.lock.maekawa;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.peer.PeerLock;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Options;
import java.util.List;

/** The system {@code maekawa-lock}. */
public final class MaekawaLock extends PeerLock {
    @Override
    public String name() {
        return "maekawa-lock";
    }

    @Override
    public String description() {
        return "Maekawa 1985: a peer needs votes from a quorum of about the square root of N peers. INQUIRE, FAILED"
                + " and YIELD messages resolve deadlocks. Each entry costs 3(K-1) messages for quorums of K, and"
                + " more under contention. A crashed peer blocks every peer whose quorum includes it, and those"
                + " block all others. Each client uses the peer with the same number.";
    }

    @Override
    protected Process peer(Host host, List<NodeId> peers, Lease lease, Options options, LockRules rules) {
        return new MaekawaPeer(host, peers, lease, options.get(RETRANSMIT), rules);
    }
}
