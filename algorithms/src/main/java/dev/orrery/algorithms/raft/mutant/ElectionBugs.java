package dev.orrery.algorithms.raft.mutant;

import dev.orrery.algorithms.raft.BugHooks;
import dev.orrery.algorithms.raft.LogView;
import dev.orrery.algorithms.raft.Outbox;
import dev.orrery.algorithms.raft.PersistentState;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Planted bugs in elections: votes, terms and the right to lead. */
final class ElectionBugs {
    private ElectionBugs() {}

    /** R01: a server whose log lacks committed entries can win an election, and overwrites them on the others. */
    static final class GrantsWithoutComparing extends RaftRules {
        @Override
        public boolean isUpToDate(long lastLogTerm, long lastLogIndex, LogView log) {
            return true;
        }
    }

    /**
     * R02: a server with a long tail of uncommitted entries votes for no other server, and gets no votes itself, since its
     * last term is old. If the others alone are not a majority, no leader is ever elected. Pre-votes are answered
     * correctly; see {@link ComparesApart} for the bug in the comparison itself.
     */
    static final class RefusesShorterLogs extends RaftRules {
        @Override
        public boolean grantsVote(long lastLogTerm, long lastLogIndex, LogView log) {
            return lastLogIndex >= log.lastIndex() && super.grantsVote(lastLogTerm, lastLogIndex, log);
        }
    }

    /**
     * R03: of two logs, one with the later last term and the other longer, neither is then up-to-date for the other's
     * server, and no leader is elected.
     */
    static final class ComparesApart extends RaftRules {
        @Override
        public boolean isUpToDate(long lastLogTerm, long lastLogIndex, LogView log) {
            return lastLogTerm >= log.lastTerm() && lastLogIndex >= log.lastIndex();
        }
    }

    /**
     * R04: a server that crashes before the sync votes again in the same term, so that two leaders can be elected in it.
     * The first symptom is usually a term that decreases or a forgotten vote.
     */
    static final class VotesBeforeSync extends RaftRules {
        @Override
        public void castVote(PersistentState persistent, Outbox outbox, NodeId candidate) {
            persistent.vote(candidate);
            outbox.now(candidate, new RequestVoteReply(persistent.currentTerm(), true));
        }
    }

    /**
     * R05: a candidate or leader that becomes a follower votes for another candidate of the same term. The first symptom is
     * two votes in one term.
     */
    static final class ForgetsVoteWhenSteppingDown extends BugHooks {
        @Override
        public void steppingDown(PersistentState persistent) {
            persistent.vote(null);
        }
    }

    /** R07: if the network duplicates messages, a minority elects a leader. */
    static final class CountsVotesAsNumbers extends RaftRules {
        @Override
        public Collection<NodeId> ballotBox() {
            return new ArrayList<>();
        }
    }

    /**
     * R08: a candidate that crashes before the sync restarts in the old term. It can then vote for another candidate in the
     * term in which it received votes itself, so that both win. The first symptom is a term that decreases.
     */
    static final class RequestsVotesBeforeSync extends RaftRules {
        @Override
        public boolean mayRequestVotes(PersistentState persistent, long change) {
            return true;
        }
    }

    /**
     * R10: a crash between the two records leaves the old term with the new term's vote. The vote cast in the old term is
     * forgotten, and can be cast again. The first symptom is a vote that changes across a crash.
     */
    static final class WritesVoteBeforeTerm extends RaftRules {
        @Override
        public void writeTermAndVote(
                long writtenTerm, long currentTerm, @Nullable NodeId votedFor, TermAndVoteWriter out) {
            out.write(writtenTerm, votedFor);
            out.write(currentTerm, votedFor);
        }
    }

    /**
     * R16: entries that the leader had sent but not synced are missing from its log, and it puts other entries of the same
     * term in their places. It takes its vote for itself and an entry of the term as proof that it was elected, so a
     * candidate that lost the election may lead as well, which breaks election safety.
     */
    static final class LeadsAfterRestart extends BugHooks {
        @Override
        public boolean leadsAfterRestart(PersistentState persistent, NodeId self) {
            return self.equals(persistent.votedFor()) && persistent.log().lastTerm() == persistent.currentTerm();
        }
    }

    /**
     * R17: the candidate requests votes forever, receives none and never follows. If a majority needs it, no further entry
     * is committed.
     */
    static final class RecognizesLaterTermsOnly extends RaftRules {
        @Override
        public boolean recognizes(long leaderTerm, long currentTerm) {
            return leaderTerm > currentTerm;
        }
    }

    /** R65: a leader that can send but not receive commits nothing, and is not replaced. */
    static final class LeadsWithoutQuorum extends RaftRules {
        @Override
        public boolean keepsLeading(int active, int majority) {
            return true;
        }
    }

    /** R69: a server that was cut off for a moment deposes a working leader. */
    static final class GrantsAllPreVotes extends RaftRules {
        @Override
        public boolean grantsPreVote(boolean hearsFromLeader) {
            return true;
        }
    }
}
