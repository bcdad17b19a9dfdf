package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CanvassReply;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Preempted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Promise;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A server's role beside that of an acceptor: a proposer that leads or tries to, or a follower. Each transition creates a new object;
 * longer-lived state belongs to {@link MultiPaxosServer}.
 */
abstract class Role {
    final MultiPaxosServer server;

    Role(MultiPaxosServer server) {
        this.server = server;
    }

    /** The name in traces and reports. */
    abstract String name();

    /** Called when the server takes the role. */
    void begin() {}

    /** Called when the server leaves the role. */
    void end() {}

    /** Called when the election timeout elapses without a message from a leader. */
    void electionTimeout() {
        server.startElection();
    }

    /** The leader, if it is known, or null. */
    @Nullable
    NodeId leader() {
        return null;
    }

    void clientRequest(NodeId client, ClientRequest request) {
        server.reply(client, ClientReply.notLeader(request.command().sequenceNum(), leader()));
    }

    void canvassReply(NodeId acceptor, CanvassReply reply) {}

    void promise(NodeId acceptor, Promise promise) {}

    void accepted(NodeId acceptor, Accepted accepted) {}

    void preempted(Preempted preempted) {}

    /** Called when more values are known to be chosen and were applied. */
    void learned() {}

    /** Called when the value of an instance was applied; {@code response} is the state machine's answer. */
    void applied(long instance, @Nullable Object response) {}
}
