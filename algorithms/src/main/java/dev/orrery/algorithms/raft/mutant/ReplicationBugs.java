package dev.orrery.algorithms.raft.mutant;

import dev.orrery.algorithms.raft.BugHooks;
import dev.orrery.algorithms.raft.LogView;
import dev.orrery.algorithms.raft.Outbox;
import dev.orrery.algorithms.raft.PersistentState;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.sim.node.NodeId;

/** Planted bugs in log replication: appending, acknowledging, committing, durability and snapshots. */
final class ReplicationBugs {
    private ReplicationBugs() {}

    /**
     * R20: although a majority stores the entry, another server with an entry of a later term can still be elected and
     * overwrite it.
     */
    static final class CommitsOldTerms extends RaftRules {
        @Override
        public boolean mayCommitByCounting(long entryTerm, long currentTerm) {
            return true;
        }
    }

    /** R21: a leader that is elected with such an entry in its log commits nothing in its whole term. */
    static final class StopsAtOldTerms extends RaftRules {
        @Override
        public long leaderCommitIndex(long majorityIndex, long commitIndex, LogView log, long currentTerm) {
            return log.term(commitIndex + 1) == currentTerm
                    ? super.leaderCommitIndex(majorityIndex, commitIndex, log, currentTerm)
                    : commitIndex;
        }
    }

    /** R23: the follower applies an entry of a deposed leader that is still in its log. */
    static final class CommitsUnknownEntries extends RaftRules {
        @Override
        public long followerCommitIndex(long leaderCommit, long lastNewIndex, LogView log) {
            return Math.min(leaderCommit, log.lastIndex());
        }
    }

    /**
     * R24: an old message, or a new leader that does not know the commit index yet, decreases it (Fig. 2: "increases
     * monotonically").
     */
    static final class CommitGoesBack extends RaftRules {
        @Override
        public boolean advances(long index, long commitIndex) {
            return index != commitIndex;
        }
    }

    /** R26: a delayed message puts a cluster's first entries after later ones. */
    static final class AppendsUnchecked extends RaftRules {
        @Override
        public boolean isKnown(LogView log, long prevLogIndex, long index, long term) {
            boolean follows = prevLogIndex > 0 || index >= log.firstIndex();
            return follows && super.isKnown(log, prevLogIndex, index, term);
        }
    }

    /** R29: the leader counts entries of a deposed leader as its own, and commits entries that only a minority has. */
    static final class AcknowledgesWholeLog extends BugHooks {
        @Override
        public long acknowledgedIndex(long lastNewIndex, LogView log) {
            return log.lastIndex();
        }
    }

    /** R33: if the leader crashes, an entry that was acknowledged to a client is lost, which violates leader completeness. */
    static final class CountsUnsyncedEntries extends RaftRules {
        @Override
        public long ownMatchIndex(PersistentState persistent) {
            return persistent.log().lastIndex();
        }
    }

    /** R34: a crash loses entries that were counted for a majority, which violates leader completeness. */
    static final class AcknowledgesBeforeSync extends RaftRules {
        @Override
        public void acknowledge(PersistentState persistent, Outbox outbox, NodeId leader, AppendEntriesReply reply) {
            persistent.demand();
            outbox.now(leader, reply);
        }
    }

    /**
     * R37: the rest of that log never matches the leader's, and the follower receives snapshots forever. The first symptom
     * is an entry whose predecessor differs from that on other servers.
     */
    static final class KeepsConflictingLog extends RaftRules {
        @Override
        public boolean keepsLog(LogView log, long lastIncludedIndex, long lastIncludedTerm) {
            return log.lastIndex() >= lastIncludedIndex;
        }
    }

    /** R67: a leader that was deposed and elected again commits entries that no majority has any more. */
    static final class CountsEarlierAnswers extends RaftRules {
        @Override
        public boolean countsAnswer(long answerTerm, long currentTerm) {
            return true;
        }
    }

    /** R40: the applied state returns to an earlier one, and entries are applied again. */
    static final class InstallsOldSnapshots extends RaftRules {
        @Override
        public boolean isNewer(long lastIncludedIndex, long commitIndex) {
            return true;
        }
    }

    /** R70: the log grows until the follower returns, or the disk is full. */
    static final class KeepsLogForAll extends BugHooks {
        @Override
        public long keptAfter(long needed, long matchIndex) {
            return matchIndex;
        }
    }
}
