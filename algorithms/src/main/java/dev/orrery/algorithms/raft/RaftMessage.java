package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.statemachine.snapshot.SnapshotChunk;
import dev.orrery.sim.node.Message;
import java.util.Arrays;
import java.util.List;

/** The messages between servers: the RPCs of Figures 2 and 13 and their replies, each as a message of its own. */
public sealed interface RaftMessage extends Message {
    /** The approximate size of a message's header and numbers on the wire, in bytes. */
    int HEADER = 48;

    /** The sender's {@code currentTerm}; of a {@link RequestPreVote}, the term of the election that it would start. */
    long term();

    /**
     * Refuses numbers that no server sends, as a receiver refuses a message that was damaged on its way.
     *
     * @throws IllegalArgumentException if one is negative
     */
    private static void requireNotNegative(long first, long second, long third) {
        if ((first | second | third) < 0) {
            throw new IllegalArgumentException(
                    "terms and indices must not be negative: " + first + ", " + second + ", " + third);
        }
    }

    @Override
    default int size() {
        return HEADER;
    }

    /**
     * Invoked by a candidate to gather votes (Fig. 2; §5.2), once the candidate's term and vote are durable.
     *
     * @param term the candidate's term
     * @param lastLogIndex index of the candidate's last entry (§5.4)
     * @param lastLogTerm term of that entry
     * @param leadershipTransfer whether the leader itself started this election, so that voters do not ignore it for the
     *     leader's sake (dissertation §4.2.3)
     */
    record RequestVote(long term, long lastLogIndex, long lastLogTerm, boolean leadershipTransfer)
            implements RaftMessage {
        /** A request in an ordinary election, not one in a leadership transfer. */
        public RequestVote(long term, long lastLogIndex, long lastLogTerm) {
            this(term, lastLogIndex, lastLogTerm, false);
        }

        /** Refuses negative numbers. */
        public RequestVote {
            requireNotNegative(term, lastLogIndex, lastLogTerm);
        }
    }

    /**
     * A server's answer to a {@link RequestVote} (Fig. 2). The vote is durable before this is sent.
     *
     * @param term the server's {@code currentTerm}, for the candidate to update itself
     * @param voteGranted whether the candidate received the vote
     */
    record RequestVoteReply(long term, boolean voteGranted) implements RaftMessage {
        /** Refuses negative numbers. */
        public RequestVoteReply {
            requireNotNegative(term, 0, 0);
        }
    }

    /**
     * Requests a pre-vote: whether a server would vote for the sender, before the sender starts an election (dissertation §9.6).
     * The receiver's term stays as it is.
     *
     * @param term the term that the election would have: one more than the sender's
     * @param lastLogIndex index of the sender's last entry
     * @param lastLogTerm term of that entry
     */
    record RequestPreVote(long term, long lastLogIndex, long lastLogTerm) implements RaftMessage {
        /** Refuses negative numbers. */
        public RequestPreVote {
            requireNotNegative(term, lastLogIndex, lastLogTerm);
        }
    }

    /**
     * A server's answer to a {@link RequestPreVote} (dissertation §9.6). It is not a promise.
     *
     * @param term the server's {@code currentTerm}, for the sender to update itself
     * @param nextTerm the term of the request
     * @param voteGranted whether the server would vote
     */
    record RequestPreVoteReply(long term, long nextTerm, boolean voteGranted) implements RaftMessage {
        /** Refuses negative numbers. */
        public RequestPreVoteReply {
            requireNotNegative(term, nextTerm, 0);
        }
    }

    /**
     * Sent by a leader to the server that shall take over, which starts an election at once, as if its election timeout had
     * elapsed (dissertation §3.10).
     *
     * @param term the leader's term
     * @param leaderCommit the leader's {@code commitIndex}, limited to the entries that the receiver is known to have
     */
    record TimeoutNow(long term, long leaderCommit) implements RaftMessage {
        /** Refuses negative numbers. */
        public TimeoutNow {
            requireNotNegative(term, leaderCommit, 0);
        }
    }

    /**
     * Invoked by a leader to replicate its log, and as a heartbeat (Fig. 2; §5.2, §5.3).
     *
     * @param term the leader's term
     * @param prevLogIndex index of the entry just before the new ones
     * @param prevLogTerm term of that entry
     * @param entries to store after it; empty for a heartbeat
     * @param leaderCommit the leader's {@code commitIndex}
     * @param round the leader's latest round of heartbeats, for reads (dissertation §6.4); 0 if it does not count them
     */
    record AppendEntries(
            long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit, long round)
            implements RaftMessage {

        /** A message of a leader that does not count rounds of heartbeats. */
        public AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<Entry> entries, long leaderCommit) {
            this(term, prevLogIndex, prevLogTerm, entries, leaderCommit, 0);
        }

        /** Refuses negative numbers. */
        public AppendEntries {
            requireNotNegative(term, prevLogIndex, prevLogTerm);
            requireNotNegative(leaderCommit, round, 0);
        }

        /** Returns whether no term is earlier than the one before, as in each log. Otherwise a number was damaged on its way. */
        boolean isInOrder() {
            long last = prevLogTerm;
            for (int i = 0; i < entries.size(); i++) {
                long next = entries.get(i).term();
                if (next < last) {
                    return false;
                }
                last = next;
            }
            return last <= term;
        }

        /** Returns the index up to which a follower's log equals the leader's once it has these entries. */
        long lastNewIndex() {
            return prevLogIndex + entries.size();
        }

        @Override
        public int size() {
            int size = HEADER;
            for (int i = 0; i < entries.size(); i++) {
                size += entries.get(i).size();
            }
            return size;
        }
    }

    /**
     * A follower's answer to {@link AppendEntries} (Fig. 2). The entries that it acknowledges are durable before it is sent.
     *
     * @param term the follower's {@code currentTerm}, for the leader to update itself
     * @param success whether the follower had an entry matching {@code prevLogIndex} and {@code prevLogTerm}
     * @param index on success the index up to which its log equals the leader's; else the rejected {@code prevLogIndex}
     * @param hintIndex on rejection, the last index at which the follower's log may agree with the leader's; else 0
     * @param hintTerm the term of the follower's entry there; else 0
     * @param round that of the message which it answers (dissertation §6.4)
     */
    record AppendEntriesReply(long term, boolean success, long index, long hintIndex, long hintTerm, long round)
            implements RaftMessage {

        /** Refuses negative numbers. */
        public AppendEntriesReply {
            requireNotNegative(term, index, round);
            requireNotNegative(hintIndex, hintTerm, 0);
        }

        static AppendEntriesReply accept(long term, long matchIndex) {
            return accept(term, matchIndex, 0);
        }

        static AppendEntriesReply accept(long term, long matchIndex, long round) {
            return new AppendEntriesReply(term, true, matchIndex, 0, 0, round);
        }

        static AppendEntriesReply reject(long term, long prevLogIndex, long hintIndex, long hintTerm) {
            return reject(term, prevLogIndex, hintIndex, hintTerm, 0);
        }

        static AppendEntriesReply reject(long term, long prevLogIndex, long hintIndex, long hintTerm, long round) {
            return new AppendEntriesReply(term, false, prevLogIndex, hintIndex, hintTerm, round);
        }
    }

    /**
     * Invoked by a leader to send a snapshot, chunk by chunk, to a follower whose next entry it has discarded (Fig. 13; §7).
     *
     * @param term the leader's term
     * @param lastIncludedIndex the snapshot replaces all entries up through and including this index
     * @param lastIncludedTerm term of that entry
     * @param snapshot the snapshot's own checksum, which distinguishes it from another one of the same index
     * @param length of the whole snapshot, in bytes
     * @param offset position of the chunk in the snapshot, in bytes
     * @param data the bytes of the chunk, never written to
     * @param checksum the CRC32C of all fields but the term
     */
    // Chunks are never compared, so an array does no harm.
    @SuppressWarnings("ArrayRecordComponent")
    record InstallSnapshot(
            long term,
            long lastIncludedIndex,
            long lastIncludedTerm,
            int snapshot,
            int length,
            int offset,
            byte[] data,
            int checksum)
            implements RaftMessage, SnapshotChunk {

        /** Refuses negative numbers. */
        public InstallSnapshot {
            requireNotNegative(term, lastIncludedIndex, lastIncludedTerm);
            requireNotNegative(length, offset, 0);
        }

        /** Creates the chunk that begins at an offset; it is empty if the snapshot ends there. */
        static InstallSnapshot chunk(long term, Snapshot snapshot, int offset, int chunkSize) {
            byte[] all = snapshot.bytes();
            byte[] data = Arrays.copyOfRange(all, offset, (int) Math.min(all.length, (long) offset + chunkSize));
            InstallSnapshot chunk = new InstallSnapshot(
                    term,
                    snapshot.lastIncludedIndex(),
                    snapshot.lastIncludedTerm(),
                    snapshot.checksum(),
                    all.length,
                    offset,
                    data,
                    0);
            return new InstallSnapshot(
                    term,
                    chunk.lastIncludedIndex,
                    chunk.lastIncludedTerm,
                    chunk.snapshot,
                    chunk.length,
                    offset,
                    data,
                    chunk.checksumWith(chunk.lastIncludedTerm));
        }

        /** Whether the chunk arrived undamaged. */
        public boolean isWhole() {
            return checksum == checksumWith(lastIncludedTerm) && fits();
        }

        @Override
        public int size() {
            return HEADER + data.length;
        }
    }

    /**
     * A follower's answer to {@link InstallSnapshot} (Fig. 13). It reports the follower's progress, so that a transfer resumes
     * where it stopped even under a new leader.
     *
     * @param term the follower's {@code currentTerm}, for the leader to update itself
     * @param lastIncludedIndex that of the snapshot
     * @param offset the number of bytes of the snapshot that the follower has, counted from its start
     * @param outcome what the follower did with the chunk
     */
    record InstallSnapshotReply(long term, long lastIncludedIndex, int offset, Outcome outcome) implements RaftMessage {

        /** The result of receiving a chunk. */
        public enum Outcome {
            /** The follower has all bytes up to the offset, and expects the next ones. */
            STORED,
            /** The chunk was damaged on its way and is ignored. */
            CORRUPT,
            /** The snapshot exceeds the follower's limit; none of it is stored. */
            TOO_LARGE,
            /** The snapshot is durable and in use, or the follower had applied all of it before. */
            INSTALLED
        }

        /** Refuses negative numbers. */
        public InstallSnapshotReply {
            requireNotNegative(term, lastIncludedIndex, offset);
        }
    }
}
