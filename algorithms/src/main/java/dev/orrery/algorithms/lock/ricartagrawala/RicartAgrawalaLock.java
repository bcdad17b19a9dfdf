package dev.orrery.algorithms.lock.ricartagrawala;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.peer.PeerLock;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.List;

/** The system {@code ricart-agrawala-lock}. */
public final class RicartAgrawalaLock extends PeerLock {
    @Override
    public String name() {
        return "ricart-agrawala-lock";
    }

    @Override
    public String description() {
        return "Ricart and Agrawala 1981: a peer sends its request to all others and waits for their replies. A peer"
                + " that is in the critical section, or has an earlier request, defers its reply until it leaves."
                + " Each entry costs 2(N-1) messages for N peers, and one crashed peer blocks all others. Each"
                + " client uses the peer with the same number.";
    }

    @Override
    protected List<Option<?>> peerOptions() {
        return List.of(RETRANSMIT, LEAVE_OUT);
    }

    @Override
    protected Process peer(Host host, List<NodeId> peers, Lease lease, Options options, LockRules rules) {
        return new RicartAgrawalaPeer(host, peers, lease, options.get(RETRANSMIT), leftOutAfter(options), rules);
    }
}
