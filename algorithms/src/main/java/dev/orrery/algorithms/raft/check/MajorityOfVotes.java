package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.Configuration;
import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A leader has the votes of a majority in its term (§5.2), in a joint configuration those of both majorities (§6). Election
 * Safety depends on it; this check detects a leader without a majority even if no second leader is elected.
 */
final class MajorityOfVotes extends RaftInvariant<MajorityOfVotes.Memory> {
    private long elected;

    /** The votes of a server, kept while it is down and even if its disk is replaced. */
    static final class Memory {
        long ledTerm;
        /** The latest term that it was in; -1 until the server was seen. */
        long term = -1;
        /** The servers that it voted for in that term: more than one if its disk was replaced. */
        final Set<NodeId> votes = new TreeSet<>();

        private @Nullable NodeId lastVote;

        void see(RaftState server) {
            if (server.currentTerm() > term) {
                term = server.currentTerm();
                votes.clear();
                lastVote = null;
            }
            NodeId vote = server.votedFor();
            if (vote != null && !vote.equals(lastVote) && server.currentTerm() == term) {
                lastVote = vote;
                votes.add(vote);
            }
        }
    }

    MajorityOfVotes() {
        super("majority-of-votes", RaftChanges.ROLE | RaftChanges.VOTE, Memory::new);
    }

    /** Keeps the votes. */
    @Override
    public void crashed(NodeId node) {}

    /** A server may have voted in the handler in which it crashes. */
    @Override
    public @Nullable String ending(NodeId node, Process process) {
        if (process instanceof RaftState server && server.isRunning()) {
            memory(node).see(server);
        }
        return null;
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isRunning()) {
            return null;
        }
        memory.see(server);
        if (!server.isLeader()) {
            return null;
        }
        long term = server.currentTerm();
        if (memory.ledTerm == term) {
            return null;
        }
        memory.ledTerm = term;
        elected++;
        Configuration configuration = server.configuration();
        List<NodeId> voters = configuration.members().stream()
                .filter(voter -> voter.equals(node) || mayHaveVoted(voter, node, term))
                .toList();
        return configuration.isQuorum(voters)
                ? null
                : node + " is the leader of term " + term + " without a majority: only " + voters
                        + " could have voted for it";
    }

    /** Whether a vote is known or cannot be ruled out, because the server has moved on to a later term or was not seen yet. A search shows the servers of a state one by one. */
    private boolean mayHaveVoted(NodeId voter, NodeId candidate, long term) {
        Memory memory = memory(voter);
        return memory.term < 0 || memory.term > term || (memory.term == term && memory.votes.contains(candidate));
    }

    @Override
    public String evidence() {
        return Counted.of(elected, "leader") + " had the votes of a majority";
    }

    @Override
    public @Nullable String notExercised() {
        return elected == 0 ? "no leader was elected" : null;
    }
}
