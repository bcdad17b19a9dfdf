package dev.orrery.algorithms.raft;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.TimeoutNow;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** A follower: it answers leaders and candidates, and starts an election if it hears from neither (Fig. 2, Followers). */
final class Follower extends Role {
    private @Nullable NodeId leader;

    Follower(RaftServer server) {
        super(server);
    }

    @Override
    String name() {
        return "follower";
    }

    @Override
    @Nullable
    NodeId leader() {
        return leader;
    }

    @Override
    void electionTimeout() {
        // A removed server never hears from a leader again, and would refer clients to an outdated one.
        leader = null;
        server.elections().begin();
    }

    /** Starts an election at once, because the leader transfers its leadership to this server (dissertation §3.10). */
    void timeoutNow(TimeoutNow request) {
        server.commitTo(Math.min(request.leaderCommit(), server.log().lastIndex()));
        server.elections().beginAtOnce();
    }

    /** Records the leader of the current term. */
    void follow(NodeId from) {
        leader = from;
    }

    /** Handles entries or a heartbeat from the leader of the current term (§5.3). */
    void appendEntries(NodeId from, AppendEntries request) {
        PersistentState persistent = server.persistent();
        RaftLog log = persistent.log();
        if (server.rules().agrees(log, request.prevLogIndex(), request.prevLogTerm())) {
            store(request, persistent);
            server.commitTo(server.rules().followerCommitIndex(request.leaderCommit(), request.lastNewIndex(), log));
            accept(from, request, persistent);
        } else {
            reject(from, request, persistent);
        }
    }

    /** Deletes conflicting entries and appends missing ones (Fig. 2, AppendEntries receiver 3 and 4). */
    private void store(AppendEntries request, PersistentState persistent) {
        RaftLog log = persistent.log();
        RaftRules rules = server.rules();
        int known = 0;
        long index = request.prevLogIndex() + 1;
        while (known < request.entries().size()
                && rules.isKnown(
                        log,
                        request.prevLogIndex(),
                        index,
                        request.entries().get(known).term())) {
            known++;
            index++;
        }
        if (known == request.entries().size()) {
            return;
        }
        if (index >= log.firstIndex() && index <= log.lastIndex()) {
            if (server.membership().currentIndex() >= index) {
                server.sometimes("a follower returns to an earlier configuration");
            }
            persistent.truncate(index - 1);
            server.note("entry-overwritten", "index", index);
        }
        for (int i = known; i < request.entries().size(); i++) {
            persistent.append(request.entries().get(i));
        }
        holds(log.lastIndex() >= request.lastNewIndex(), "the log has all entries that the leader sent");
    }

    /** Acknowledges the log up to the last received entry (§5.3). Later entries may come from another leader. */
    private void accept(NodeId from, AppendEntries request, PersistentState persistent) {
        RaftRules rules = server.rules();
        long index = server.bugs().acknowledgedIndex(request.lastNewIndex(), persistent.log());
        rules.acknowledge(
                persistent,
                server.outbox(),
                from,
                AppendEntriesReply.accept(persistent.currentTerm(), index, request.round()));
    }

    private void reject(NodeId from, AppendEntries request, PersistentState persistent) {
        RaftLog log = persistent.log();
        long hintIndex =
                log.findConflictByTerm(Math.min(request.prevLogIndex(), log.lastIndex()), request.prevLogTerm());
        server.outbox()
                .whenDurable(
                        from,
                        AppendEntriesReply.reject(
                                persistent.currentTerm(),
                                request.prevLogIndex(),
                                hintIndex,
                                log.term(hintIndex),
                                request.round()));
    }
}
