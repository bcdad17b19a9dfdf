package dev.orrery.algorithms.raft.specification;

import dev.orrery.algorithms.raft.Entry;
import dev.orrery.algorithms.raft.RaftMessage;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshot;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshotReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestPreVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestPreVoteReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.raft.RaftMessage.TimeoutNow;
import java.util.ArrayList;
import java.util.List;

/** Messages in the form of the specification: with at most one entry, and a commit index of at most that entry. */
final class SpecifiedMessages {
    private SpecifiedMessages() {}

    /**
     * Returns the equivalent messages of the specification: the message itself, or one for each of its entries, or none if
     * it has no such message.
     */
    static List<RaftMessage> of(RaftMessage message) {
        return switch (message) {
            case AppendEntries request -> of(request);
            case RequestVote _, RequestVoteReply _, AppendEntriesReply _ -> List.of(message);
            case RequestPreVote _, RequestPreVoteReply _, TimeoutNow _, InstallSnapshot _, InstallSnapshotReply _ ->
                List.of();
        };
    }

    /** Returns the first equivalent message; the message itself if there is none. */
    static RaftMessage firstOf(RaftMessage message) {
        List<RaftMessage> singles = of(message);
        return singles.isEmpty() ? message : singles.get(0);
    }

    private static List<RaftMessage> of(AppendEntries request) {
        if (request.entries().isEmpty()) {
            return List.of(single(request, request.prevLogIndex(), request.prevLogTerm(), List.of()));
        }
        List<RaftMessage> singles = new ArrayList<>();
        long prevLogIndex = request.prevLogIndex();
        long prevLogTerm = request.prevLogTerm();
        for (Entry entry : request.entries()) {
            singles.add(single(request, prevLogIndex, prevLogTerm, List.of(entry)));
            prevLogIndex++;
            prevLogTerm = entry.term();
        }
        return singles;
    }

    private static AppendEntries single(
            AppendEntries request, long prevLogIndex, long prevLogTerm, List<Entry> entries) {
        long commitIndex = Math.min(request.leaderCommit(), prevLogIndex + entries.size());
        return new AppendEntries(request.term(), prevLogIndex, prevLogTerm, entries, commitIndex);
    }
}
