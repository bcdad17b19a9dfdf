package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.statemachine.Replica;
import dev.orrery.sim.check.TrackedProcess.ChangeTracker;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** The changes of a server's state, for invariants. */
public final class RaftChanges implements ChangeTracker {
    /** The role and the current term. */
    public static final int ROLE = Replica.ROLE_CHANGED;
    /** The vote in the current term, and the term and the vote that the server has announced. */
    public static final int VOTE = 1 << 1;
    /** The log. */
    public static final int LOG = 1 << 2;
    /** The commit index. */
    public static final int COMMIT = 1 << 3;
    /** The last applied entry, and the snapshot. */
    public static final int APPLIED = 1 << 4;
    /** The reads answered under a lease. */
    public static final int LEASE = 1 << 5;
    /** The log of a leader. Most changes of logs happen on followers, which an invariant of leaders can skip. */
    public static final int LEADER_LOG = 1 << 6;
    /** The commit index of a leader. */
    public static final int LEADER_COMMIT = 1 << 7;

    private final RaftServer server;
    private boolean first = true;
    private @Nullable Role role;
    private long term;
    private @Nullable NodeId votedFor;
    private long announcedTerm;
    private long announcedVoteTerm;
    private @Nullable NodeId announcedVote;
    private long firstIndex;
    private long lastIndex;
    private long truncations;
    private long commitIndex;
    private long lastApplied;
    private @Nullable Snapshot snapshot;
    private long leaseReads;

    RaftChanges(RaftServer server) {
        this.server = server;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An equal object in place of another is a change too.
    public int readChanges() {
        int changes = 0;
        PersistentState persistent = server.persistent();
        if (server.role() != role || persistent.currentTerm() != term) {
            role = server.role();
            term = persistent.currentTerm();
            changes |= ROLE;
        }
        Outbox outbox = server.outbox();
        if (persistent.votedFor() != votedFor
                || outbox.announcedTerm() != announcedTerm
                || outbox.announcedVoteTerm() != announcedVoteTerm
                || outbox.announcedVote() != announcedVote) {
            votedFor = persistent.votedFor();
            announcedTerm = outbox.announcedTerm();
            announcedVoteTerm = outbox.announcedVoteTerm();
            announcedVote = outbox.announcedVote();
            changes |= VOTE;
        }
        RaftLog log = persistent.log();
        if (log.lastIndex() != lastIndex || log.truncations() != truncations || log.firstIndex() != firstIndex) {
            changes |= log.firstIndex() == firstIndex ? LOG : LOG | APPLIED;
            changes |= server.isLeader() ? LEADER_LOG : 0;
            firstIndex = log.firstIndex();
            lastIndex = log.lastIndex();
            truncations = log.truncations();
        }
        if (server.commitIndex() != commitIndex) {
            commitIndex = server.commitIndex();
            changes |= server.isLeader() ? COMMIT | LEADER_COMMIT : COMMIT;
        }
        if (server.lastApplied() != lastApplied || persistent.snapshot() != snapshot) {
            lastApplied = server.lastApplied();
            snapshot = persistent.snapshot();
            changes |= APPLIED;
        }
        if (server.leaseReads() != leaseReads) {
            leaseReads = server.leaseReads();
            changes |= LEASE;
        }
        if (first) {
            first = false;
            return -1;
        }
        return changes;
    }
}
