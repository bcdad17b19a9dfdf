package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftMessage.RequestPreVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestPreVoteReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.sim.node.NodeId;

/** The handler of vote requests, the same for all roles (§5.2, §5.4.1; dissertation §9.6). */
final class Voter {
    private final RaftServer server;
    private final PersistentState persistent;
    private final RaftRules rules;
    private final Outbox outbox;

    Voter(RaftServer server, PersistentState persistent, RaftRules rules, Outbox outbox) {
        this.server = server;
        this.persistent = persistent;
        this.rules = rules;
        this.outbox = outbox;
    }

    /** Answers a candidate, whose term the server has already adopted if it was later. */
    void requestVote(NodeId candidate, RequestVote request) {
        server.elections().askedBy(request.lastLogTerm(), request.lastLogIndex());
        if (request.term() < persistent.currentTerm()
                || !isFreeFor(candidate)
                || !rules.grantsVote(request.lastLogTerm(), request.lastLogIndex(), persistent.log())) {
            outbox.whenDurable(candidate, new RequestVoteReply(persistent.currentTerm(), false));
            return;
        }
        server.elections().resetTimer();
        if (persistent.votedFor() == null) {
            rules.castVote(persistent, outbox, candidate);
        } else {
            outbox.whenDurable(candidate, new RequestVoteReply(persistent.currentTerm(), true));
        }
    }

    private boolean isFreeFor(NodeId candidate) {
        NodeId votedFor = persistent.votedFor();
        return votedFor == null || votedFor.equals(candidate);
    }

    /**
     * Answers a pre-vote: yes if the sender's log is up-to-date and no leader was heard from for a minimum election timeout. A
     * sender with an outdated term learns the current one from the reply.
     */
    void requestPreVote(NodeId sender, RequestPreVote request) {
        server.elections().askedBy(request.lastLogTerm(), request.lastLogIndex());
        boolean granted = request.term() > persistent.currentTerm()
                && rules.grantsPreVote(server.elections().hearsFromLeader())
                && rules.isUpToDate(request.lastLogTerm(), request.lastLogIndex(), persistent.log());
        outbox.whenDurable(sender, new RequestPreVoteReply(persistent.currentTerm(), request.term(), granted));
    }
}
