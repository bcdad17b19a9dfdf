package dev.orrery.algorithms.raft;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.raft.RaftMessage.RequestPreVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing messages of a server. A message that makes a promise is held back until the state it depends on is durable (Fig. 2:
 * "updated on stable storage before responding to RPCs").
 */
public final class Outbox {
    private final Host host;
    private final PersistentState persistent;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long announcedTerm;
    private long announcedVoteTerm;
    private @Nullable NodeId announcedVote;

    Outbox(Host host, PersistentState persistent) {
        this.host = host;
        this.persistent = persistent;
    }

    private record Waiting(long change, NodeId to, RaftMessage message) {}

    /** Sends a message at once. */
    public void now(NodeId to, RaftMessage message) {
        if (!(message instanceof RequestPreVote)) {
            holds(message.term() <= persistent.currentTerm(), "a server speaks only of terms that it has reached");
            announcedTerm = Math.max(announcedTerm, message.term());
        }
        switch (message) {
            case RequestVoteReply reply
            when reply.voteGranted() -> {
                announceVote(reply.term(), to);
                host.note("vote-given", "term", reply.term());
            }
            case RequestVote request -> announceVote(request.term(), host.self());
            default -> {}
        }
        host.send(to, message);
    }

    private void announceVote(long term, NodeId candidate) {
        if (term >= announcedVoteTerm) {
            announcedVoteTerm = term;
            announcedVote = candidate;
        }
    }

    /** Sends a message when all changes of the persistent state so far are durable, in order. */
    public void whenDurable(NodeId to, RaftMessage message) {
        if (persistent.isDurable(persistent.changes())) {
            now(to, message);
        } else {
            persistent.demand();
            waiting.add(new Waiting(persistent.changes(), to, message));
        }
    }

    /** Sends the messages whose state has become durable. */
    void release() {
        while (!waiting.isEmpty() && persistent.isDurable(waiting.element().change())) {
            Waiting next = waiting.remove();
            now(next.to(), next.message());
        }
    }

    /** Drops the waiting messages. To the others it is as if the network had lost them, so they retry. */
    void clear() {
        waiting.clear();
    }

    /** The latest term sent to another server; terms of pre-votes do not count. */
    long announcedTerm() {
        return announcedTerm;
    }

    /** The term of the latest vote sent to another server, 0 if none. */
    long announcedVoteTerm() {
        return announcedVoteTerm;
    }

    /** The candidate of that vote: its receiver, or this server if it requested votes itself. */
    @Nullable
    NodeId announcedVote() {
        return announcedVote;
    }
}
