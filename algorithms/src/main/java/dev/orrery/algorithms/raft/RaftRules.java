package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshot;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.Sessions;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.sim.node.NodeId;
import java.util.Collection;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The decisions that Raft's safety and liveness depend on, one method each, as in the paper.
 *
 * <p>They are separate from the code that carries them out, so that a planted bug can override a single one. None has any state.
 */
public class RaftRules {
    private final BugHooks bugs;

    /** Creates the paper's rules. */
    public RaftRules() {
        this(new BugHooks());
    }

    /** Creates the paper's rules for a server with a bug that is planted outside them. */
    public RaftRules(BugHooks bugs) {
        this.bugs = bugs;
    }

    /** Returns the hooks for planted bugs, which are not part of Raft. */
    public final BugHooks bugs() {
        return bugs;
    }

    // Elections.

    /**
     * Whether a candidate's log is at least as up-to-date as the voter's (§5.4.1): its last term is later, or it is the
     * same and its log at least as long.
     *
     * @param lastLogTerm of the candidate
     * @param lastLogIndex of the candidate
     * @param log the voter's
     */
    public boolean isUpToDate(long lastLogTerm, long lastLogIndex, LogView log) {
        return lastLogTerm > log.lastTerm() || (lastLogTerm == log.lastTerm() && lastLogIndex >= log.lastIndex());
    }

    /**
     * Whether a server that has not voted yet votes for a candidate: if the candidate's log is up-to-date (§5.4.1).
     *
     * @param lastLogTerm of the candidate
     * @param lastLogIndex of the candidate
     * @param log the voter's
     */
    public boolean grantsVote(long lastLogTerm, long lastLogIndex, LogView log) {
        return isUpToDate(lastLogTerm, lastLogIndex, log);
    }

    /** Votes for a candidate. The vote must be durable before the reply is sent (Fig. 2), since a server votes once in a term. */
    public void castVote(PersistentState persistent, Outbox outbox, NodeId candidate) {
        persistent.vote(candidate);
        outbox.whenDurable(candidate, new RequestVoteReply(persistent.currentTerm(), true));
    }

    /**
     * Whether a server ignores a candidate, including its term (dissertation §4.2.3): while it hears from a leader, unless the
     * leader itself requested the election.
     */
    public boolean sticksToLeader(boolean hearsFromLeader, boolean leadershipTransfer) {
        return hearsFromLeader && !leadershipTransfer;
    }

    /**
     * Whether a leader stays in office (dissertation §6.2): if it heard from a majority within an election timeout. Otherwise
     * another server may lead already, and this one's clients would wait in vain.
     *
     * @param active the number of servers heard from, including the leader
     */
    public boolean keepsLeading(int active, int majority) {
        return active >= majority;
    }

    /** Whether a pre-vote is granted, if the log allows it: only by a server that hears from no leader (dissertation §9.6). */
    public boolean grantsPreVote(boolean hearsFromLeader) {
        return !hearsFromLeader;
    }

    /** Creates the collection of a candidate's voters: a set, so that a duplicated vote counts once (§5.2). */
    public Collection<NodeId> ballotBox() {
        return new TreeSet<>();
    }

    /**
     * Whether a candidate may request votes: once its new term and its vote for itself are durable (Fig. 2).
     *
     * @param change the number of the change that started the term
     */
    public boolean mayRequestVotes(PersistentState persistent, long change) {
        return persistent.isDurable(change);
    }

    /**
     * Whether a candidate recognizes a leader and follows it (§5.2): if the leader's term is at least as large as its own.
     *
     * @param leaderTerm that of the leader's message
     * @param currentTerm the candidate's
     */
    public boolean recognizes(long leaderTerm, long currentTerm) {
        return leaderTerm >= currentTerm;
    }

    /**
     * Writes term and vote to stable storage (Fig. 2), in one record, so that a crash cannot separate them.
     *
     * @param writtenTerm the term that was written last
     * @param out writes one record per call
     */
    public void writeTermAndVote(long writtenTerm, long currentTerm, @Nullable NodeId votedFor, TermAndVoteWriter out) {
        out.write(currentTerm, votedFor);
    }

    /** A writer of records with term and vote. */
    @FunctionalInterface
    public interface TermAndVoteWriter {
        /** Writes one record. */
        void write(long currentTerm, @Nullable NodeId votedFor);
    }

    // Replication.

    /**
     * Whether a follower's log equals the leader's up to the entry just before the new ones (§5.3), so that they may be appended
     * there. An entry that the follower has discarded is committed, so the leader has it too (§7).
     */
    public boolean agrees(LogView log, long prevLogIndex, long prevLogTerm) {
        return log.matches(prevLogIndex, prevLogTerm);
    }

    /**
     * Whether a follower already has an entry that its leader sends (§5.3): its log has one with the same index and term, or a
     * snapshot includes it. Snapshots include committed entries only (§7).
     *
     * @param prevLogIndex the index before the first entry of the message
     */
    public boolean isKnown(LogView log, long prevLogIndex, long index, long term) {
        return index < log.firstIndex() || log.matches(index, term);
    }

    /**
     * Acknowledges entries to the leader once they are durable (Fig. 2: "updated on stable storage before responding to RPCs").
     */
    public void acknowledge(PersistentState persistent, Outbox outbox, NodeId leader, AppendEntriesReply reply) {
        outbox.whenDurable(leader, reply);
    }

    /**
     * Whether a leader counts an answer to its entries: only one of its own term (§5.1). A follower may have replaced the entries that it
     * confirmed in an earlier one.
     */
    public boolean countsAnswer(long answerTerm, long currentTerm) {
        return answerTerm == currentTerm;
    }

    // Commitment.

    /**
     * Returns the leader's own match index, as counted towards a majority: the last durable entry (dissertation §10.2.1).
     */
    public long ownMatchIndex(PersistentState persistent) {
        return persistent.durableIndex();
    }

    /**
     * Returns a leader's new commit index when a majority has all entries up to {@code majorityIndex} (Fig. 2, last rule for
     * leaders).
     *
     * @param majorityIndex more than {@code commitIndex}
     * @param commitIndex the present one, which is returned if it does not advance
     */
    public long leaderCommitIndex(long majorityIndex, long commitIndex, LogView log, long currentTerm) {
        return mayCommitByCounting(log.term(majorityIndex), currentTerm) ? majorityIndex : commitIndex;
    }

    /**
     * Whether a leader may commit an entry by counting its replicas (§5.4.2): only entries of its own term. Earlier ones are
     * committed indirectly with them (Fig. 8).
     */
    public boolean mayCommitByCounting(long entryTerm, long currentTerm) {
        return entryTerm == currentTerm;
    }

    /**
     * Returns a follower's commit index for a given one of the leader (Fig. 2, AppendEntries receiver 5): at most the last entry
     * that the leader is known to have too.
     *
     * @param lastNewIndex the last received entry, or the one before them if there are none
     * @param log the follower's, with these entries
     */
    public long followerCommitIndex(long leaderCommit, long lastNewIndex, LogView log) {
        return Math.min(leaderCommit, lastNewIndex);
    }

    /** Whether a commit index is adopted: only if it is greater, since it never decreases (Fig. 2). */
    public boolean advances(long index, long commitIndex) {
        return index > commitIndex;
    }

    // Membership.

    /**
     * Returns the index up to which a log is replicated while a joint configuration is in force (§6): both majorities must have
     * it.
     *
     * @param incoming the index reached by a majority of the new voters
     * @param outgoing the index reached by a majority of the old voters
     */
    public long jointMatchIndex(long incoming, long outgoing) {
        return Math.min(incoming, outgoing);
    }

    /**
     * Whether a leader may start a membership change: once an entry of its own term is committed (Ongaro, raft-dev, 10 July
     * 2015). Until then, an earlier leader's change may exist that it does not know of.
     */
    public boolean mayChangeMembership(long committedTerm, long currentTerm) {
        return committedTerm == currentTerm;
    }

    // Snapshots.

    /** Whether a chunk of a snapshot is accepted: if it arrived undamaged. */
    public boolean acceptsChunk(InstallSnapshot chunk) {
        return chunk.isWhole();
    }

    /**
     * Whether a snapshot is received and installed: only if it includes more than is committed here, so that the applied state
     * never goes back.
     */
    public boolean isNewer(long lastIncludedIndex, long commitIndex) {
        return lastIncludedIndex > commitIndex;
    }

    /**
     * Whether a follower keeps the rest of its log when it installs a snapshot (Fig. 13, receiver 6 and 7): only if it has the
     * snapshot's last entry. Otherwise the log conflicts with committed entries, or ends before them, and is discarded.
     */
    public boolean keepsLog(LogView log, long lastIncludedIndex, long lastIncludedTerm) {
        return log.matches(lastIncludedIndex, lastIncludedTerm);
    }

    // Clients.

    /**
     * Returns the index that must be applied before a read is answered: the commit index, but at least that of the leader's
     * first entry (dissertation §6.4), since the leader does not know earlier what was committed before its term.
     *
     * @param firstOfTerm index of the no-op at the beginning of the leader's term
     */
    public long readIndex(long commitIndex, long firstOfTerm) {
        return Math.max(commitIndex, firstOfTerm);
    }

    /**
     * Returns the end of a lease that a majority has confirmed (dissertation §6.4.1). It is counted from the start of the round
     * of heartbeats, since followers count from the later moment at which they received theirs.
     *
     * @param roundBegan the start, in nanoseconds by the leader's monotonic clock
     * @param lease its duration in nanoseconds
     */
    public long leaseEnd(long roundBegan, long lease) {
        return roundBegan + lease;
    }

    /**
     * Whether a leader's lease still holds (dissertation §6.4.1).
     *
     * @param now the time in nanoseconds by the leader's monotonic clock
     * @param leaseUntil the end of the lease, by the same clock
     */
    public boolean leaseHolds(long now, long leaseUntil) {
        return now < leaseUntil;
    }

    /** Creates the sessions that apply each command exactly once, even if its client repeats it (dissertation §6.3). */
    public Sessions sessions(StateMachine stateMachine, EffectListener effects) {
        return new Sessions(stateMachine, effects);
    }
}
