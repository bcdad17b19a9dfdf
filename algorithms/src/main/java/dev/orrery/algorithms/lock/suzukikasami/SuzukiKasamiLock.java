package dev.orrery.algorithms.lock.suzukikasami;

import dev.orrery.algorithms.lock.LockRules;
import dev.orrery.algorithms.lock.peer.PeerLock;
import dev.orrery.algorithms.lock.queue.Lease;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import java.util.ArrayList;
import java.util.List;

/** The system {@code suzuki-kasami-lock}. */
public final class SuzukiKasamiLock extends PeerLock {
    private static final Option<Long> TOKEN_TIMEOUT = Option.duration(
                    "token-timeout",
                    "5s",
                    "Time after which a peer that is waiting for the token asks the others whether it is lost. The token is"
                            + " regenerated once all peers have promised to reject the old one.")
            .varied(AnyDuration.SAFE);

    @Override
    public String name() {
        return "suzuki-kasami-lock";
    }

    @Override
    public String description() {
        return "Suzuki and Kasami 1985: the peer that has the token enters the critical section, and a peer without"
                + " it requests it from all others. Each entry costs 0 or N messages for N peers. In addition to the"
                + " paper's algorithm, a lost token is regenerated once all peers have promised to reject the old"
                + " one. Each client uses the peer with the same number.";
    }

    @Override
    protected List<Option<?>> peerOptions() {
        return List.of(TOKEN_TIMEOUT);
    }

    @Override
    protected List<EventType> ownEvents() {
        List<EventType> events = new ArrayList<>(super.ownEvents());
        events.add(new EventType("token-missed", "generation", "A peer asks the others whether the token is lost."));
        events.add(
                new EventType("token-refused", "generation", "A peer rejects a token that is older than its promise."));
        events.add(new EventType("token-regenerated", "generation", "A peer regenerates the token."));
        return events;
    }

    @Override
    protected Process peer(Host host, List<NodeId> peers, Lease lease, Options options, LockRules rules) {
        return new SuzukiKasamiPeer(host, peers, lease, options.get(TOKEN_TIMEOUT), rules);
    }

    @Override
    protected boolean recovers() {
        return true;
    }
}
