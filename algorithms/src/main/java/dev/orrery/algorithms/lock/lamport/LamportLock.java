package dev.orrery.algorithms.lock.lamport;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.peer.PeerLock;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;

/** The system {@code lamport-lock}. */
public final class LamportLock extends PeerLock {
    @Override
    public String name() {
        return "lamport-lock";
    }

    @Override
    public String description() {
        return "Lamport 1978: a peer sends its request to all others. It enters the critical section when it is"
                + " first in the queue and has received a later message from every peer, and then sends its release"
                + " to all. Each entry costs 3(N-1) messages for N peers, and one crashed peer blocks all others."
                + " Each client uses the peer with the same number.";
    }

    @Override
    protected List<Option<?>> peerOptions() {
        return List.of(RETRANSMIT, LEAVE_OUT);
    }

    @Override
    protected Process peer(Host host, List<NodeId> peers, Lease lease, Options options, LockRules rules) {
        return new LamportPeer(host, peers, lease, options.get(RETRANSMIT), leftOutAfter(options));
    }
}
