package dev.orrery.algorithms.raft.check;

import dev.orrery.algorithms.raft.RaftChanges;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Each server votes for at most one candidate in a given term (§5.2), even across restarts: a vote that was sent survives a
 * restart in the same term. Election Safety depends on it.
 */
final class OneVotePerTerm extends RaftInvariant<OneVotePerTerm.Memory> {
    private long votes;
    private long restarts;

    static final class Memory {
        /** The term of the latest vote that was sent, in any incarnation. */
        long term;

        @Nullable
        NodeId candidate;

        boolean recovered;
    }

    OneVotePerTerm() {
        super("one-vote-per-term", RaftChanges.ROLE | RaftChanges.VOTE, Memory::new);
    }

    @Override
    public void crashed(NodeId node) {
        memory(node).recovered = false;
    }

    @Override
    @Nullable
    String check(NodeId node, RaftState server, Memory memory) {
        if (!server.isRunning()) {
            return null;
        }
        if (!memory.recovered) {
            memory.recovered = true;
            return checkRecovered(node, server, memory);
        }
        long term = server.announcedVoteTerm();
        if (term < memory.term || term == 0) {
            return null;
        }
        NodeId candidate = server.announcedVote();
        if (term > memory.term) {
            memory.term = term;
            memory.candidate = candidate;
            votes++;
            return null;
        }
        return Objects.equals(candidate, memory.candidate)
                ? null
                : violated(
                        "voted-twice",
                        node + " voted twice in term " + term + ": for " + memory.candidate + " and for " + candidate);
    }

    private @Nullable String checkRecovered(NodeId node, RaftState server, Memory memory) {
        if (memory.candidate == null || server.currentTerm() != memory.term) {
            return null;
        }
        restarts++;
        NodeId votedFor = server.votedFor();
        return memory.candidate.equals(votedFor)
                ? null
                : violated(
                        votedFor == null ? "vote-forgotten" : "vote-changed",
                        node + " restarted in term " + memory.term + " with "
                                + (votedFor == null ? "no vote" : "a vote for " + votedFor)
                                + ", although it had granted "
                                + memory.candidate + " its vote");
    }

    @Override
    public String evidence() {
        return Counted.of(votes, "vote") + " cast; "
                + (restarts == 0
                        ? "no server restarted in a term in which it had voted"
                        : Counted.of(restarts, "restart") + " in a term in which the server had voted");
    }

    @Override
    public @Nullable String notExercised() {
        return votes == 0 ? "no server sent a vote" : null;
    }
}
