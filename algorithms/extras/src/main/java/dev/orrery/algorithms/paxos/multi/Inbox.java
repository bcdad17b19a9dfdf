package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accept;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Canvass;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CanvassReply;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Decided;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Preempted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Promise;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.SnapshotPart;
import dev.orrery.algorithms.statemachine.LeaderWatch;
import dev.orrery.sim.node.NodeId;

/**
 * The handler of messages from servers, which passes each to its agent (§2): requests to the {@link Acceptor}, chosen values to the
 * {@link Learner}, and answers to the {@link Role}, which is the proposer. A server that promises or accepts becomes a follower.
 */
final class Inbox {
    private final MultiPaxosServer server;
    private final Acceptor acceptor;
    private final Learner learner;
    private final LeaderWatch leaderWatch;

    Inbox(MultiPaxosServer server, Acceptor acceptor, Learner learner, LeaderWatch leaderWatch) {
        this.server = server;
        this.acceptor = acceptor;
        this.learner = learner;
        this.leaderWatch = leaderWatch;
    }

    void receive(NodeId from, MultiPaxosMessage message) {
        Role role = server.role();
        if (role == null) {
            return;
        }
        switch (message) {
            case Accept request -> accept(from, request);
            case Accepted answer -> role.accepted(from, answer);
            case Prepare request -> prepare(from, request);
            case Promise answer -> role.promise(from, answer);
            case Preempted answer -> role.preempted(answer);
            case Canvass request -> canvass(from, request);
            case CanvassReply answer -> role.canvassReply(from, answer);
            case CatchUp request -> learner.answer(from, request);
            case Decided answer -> learner.decided(from, answer);
            case SnapshotPart part -> learner.received(from, part);
        }
    }

    private void prepare(NodeId candidate, Prepare request) {
        server.heardOf(request.ballot().round());
        if (!server.isAcceptor() || !acceptor.prepare(candidate, request)) {
            return;
        }
        leaderWatch.restart();
        follower().follow(null);
    }

    private void accept(NodeId leader, Accept request) {
        server.heardOf(request.ballot().round());
        if (server.role() instanceof DiskLost lost) {
            lost.follow(leader);
        } else if (acceptor.accept(leader, request)) {
            follower().follow(leader);
        } else {
            return;
        }
        leaderWatch.heardFrom(leader);
        learner.learn(leader, request);
    }

    /** Becomes a follower after a promise to another proposer, or after accepting its proposal. */
    private Follower follower() {
        if (server.role() instanceof Follower follower) {
            return follower;
        }
        Follower follower = new Follower(server);
        server.become(follower);
        return follower;
    }

    private void canvass(NodeId from, Canvass request) {
        Ballot promised = server.promised();
        long promisedRound = promised == null ? 0 : promised.round();
        boolean heard = server.isLeader() || leaderWatch.hearsFromLeader();
        boolean canPromise = server.isAcceptor() && !server.state().isFailing();
        boolean granted = canPromise && request.round() > promisedRound && !heard;
        server.outbox().now(from, new CanvassReply(request.round(), promisedRound, granted));
    }
}
