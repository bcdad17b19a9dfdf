package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Canvass;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CanvassReply;
import dev.orrery.sim.node.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * A pre-candidate: like Raft's pre-vote, it finds out whether it would receive promises before it raises its own. Otherwise a
 * server that returns from a partition would have a higher promise, refuse its leader's requests and depose a working leader.
 */
final class PreCandidate extends Role {
    private final Set<NodeId> granted = new TreeSet<>();
    private final long round;

    PreCandidate(MultiPaxosServer server) {
        super(server);
        round = server.nextRound();
    }

    @Override
    String name() {
        return "pre-candidate";
    }

    @Override
    void begin() {
        server.resetElectionTimer();
        server.sendToOthers(new Canvass(round));
        count(server.self());
    }

    @Override
    void canvassReply(NodeId acceptor, CanvassReply reply) {
        server.heardOf(reply.promisedRound());
        if (reply.granted() && reply.asked() == round) {
            count(acceptor);
        }
    }

    private void count(NodeId acceptor) {
        granted.add(acceptor);
        if (granted.size() >= server.quorums().phase1()) {
            server.become(new Candidate(server));
        }
    }
}
