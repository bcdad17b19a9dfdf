package dev.orrery.algorithms.raft;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshotReply;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.PendingCommands;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A leader: it accepts commands, replicates them and commits them (Fig. 2, Leaders; §5.3, §5.4). {@link Followers} tracks the
 * progress of the others, and {@link Replication} sends them entries and snapshots.
 */
final class Leader extends Role {
    private final PersistentState persistent;
    private final RaftLog log;
    private final Followers followers;
    private final Reads reads;
    private final Replication replication;
    private final LeadershipTransfer transfer;
    private final MembershipChanges changes;
    /** The clients that wait for the entries from {@link #firstWaiting} on, in order; for configurations, this server. */
    private final ArrayDeque<NodeId> waiting = new ArrayDeque<>();

    private long firstWaiting;
    private final PendingCommands pending = new PendingCommands();

    Leader(RaftServer server) {
        super(server);
        persistent = server.persistent();
        log = persistent.log();
        followers = new Followers(server, server.membership().current(), log.lastIndex() + 1);
        reads = new Reads(server, log.lastIndex() + 1);
        replication = new Replication(server, followers, reads);
        transfer = new LeadershipTransfer(server, followers, reads);
        changes = new MembershipChanges(server, followers, this::change, replication::contact, this::resign);
    }

    @Override
    String name() {
        return "leader";
    }

    @Override
    NodeId leader() {
        return server.self();
    }

    /** Appends a no-op, whose commitment shows which entries of earlier terms are committed (§8). */
    @Override
    void begin() {
        holds(server.self().equals(persistent.votedFor()), "a leader has its own vote");
        server.elections().won();
        append(Entry.noOp(persistent.currentTerm()));
        firstWaiting = log.lastIndex() + 1;
        heartbeat();
    }

    @Override
    void end() {
        server.heartbeatTimer().cancel();
        long next = Math.max(firstWaiting, server.lastApplied() + 1);
        holds(next + waiting.size() == log.lastIndex() + 1, "a client waits for each entry that is not applied");
        for (long index = next; !waiting.isEmpty(); index++) {
            Command command = log.entry(index).command();
            NodeId client = waiting.remove();
            if (command != null) {
                server.reply(client, ClientReply.notLeader(command.sequenceNum(), null));
            }
        }
        reads.end();
    }

    void heartbeat() {
        if (hasLostQuorum()) {
            server.note("quorum-lost", "term", persistent.currentTerm());
            server.stepDown();
            return;
        }
        transfer.supervise();
        reads.beginRound();
        replication.heartbeat();
        server.heartbeatTimer().set(server.options().heartbeat());
        confirmReads();
        changes.proceed();
    }

    /** Whether the leader has heard from less than a majority within an election timeout (dissertation §6.2). */
    private boolean hasLostQuorum() {
        long electionTimeout = server.options().electionTimeout().max();
        return server.options().checkQuorum()
                && !followers.hasActiveMajority(server.clock().monotonic() - electionTimeout);
    }

    /** Keeps the entries after a snapshot that is being sent, since the follower needs them next. A follower that is down gets a snapshot later (§7). */
    @Override
    long neededAfter() {
        long index = Long.MAX_VALUE;
        for (Progress progress : followers.all()) {
            index = Math.min(index, server.bugs().keptAfter(progress.neededAfter(), progress.matchIndex()));
        }
        return index;
    }

    @Override
    void describe(StatePanel panel) {
        Map<String, Long> matchIndex = new LinkedHashMap<>();
        for (Progress progress : followers.all()) {
            matchIndex.put(progress.follower.name(), progress.matchIndex());
        }
        panel.show("matchIndex", matchIndex);
    }

    @Override
    boolean operate(String command, NodeId subject) {
        return switch (command) {
            case "transfer-leadership" -> transfer.transferTo(subject);
            case "add-node" -> changes.add(subject);
            case "remove-node" -> changes.remove(subject);
            default -> false;
        };
    }

    @Override
    @Nullable
    String refusal(String command, NodeId subject) {
        return command.equals("transfer-leadership") ? transfer.refusal(subject) : changes.refusal(subject);
    }

    @Override
    void clientRequest(NodeId client, ClientRequest request) {
        Command command = request.command();
        if (server.bugs().skipsLog(command)) {
            server.replyFromState(client, command);
        } else if (transfer.isUnderWay()) {
            server.reply(client, ClientReply.notLeader(command.sequenceNum(), null));
        } else if (reads.takes(command)) {
            reads.request(client, command);
            beginReadRound();
        } else if (pending.add(command)) {
            waiting.add(client);
            append(new Entry(persistent.currentTerm(), command));
            replication.sendToAll();
        } else {
            server.sometimes("a client repeats a command that is not yet committed");
        }
    }

    /** Lets another server take over, since this one ends. */
    void handOver() {
        transfer.atOnce();
    }

    private void beginReadRound() {
        if (reads.wantsRound() && reads.beginRound()) {
            replication.confirmLeadership();
            confirmReads();
        }
    }

    /** Answers reads if a majority has confirmed the latest round, and starts another one if more are waiting (§6.4). */
    private void confirmReads() {
        if (reads.isUsed() && reads.round() > 0) {
            reads.confirmed(followers.confirmedRound(reads.round()));
            beginReadRound();
        }
    }

    private void append(Entry entry) {
        persistent.append(entry);
        persistent.demand();
    }

    /** Appends a configuration, which takes effect at once (§6: "the latest configuration in its log"). */
    private void change(Configuration configuration) {
        waiting.add(server.self());
        append(new Entry(persistent.currentTerm(), null, configuration));
        followers.adopt(configuration, log.lastIndex());
        replication.sendToAll();
    }

    /** Transfers leadership after its own removal is committed, or steps down if no server takes over (dissertation §4.2.2). */
    private void resign() {
        if (!transfer.toSuccessor()) {
            server.stepDown();
        }
    }

    @Override
    void appendEntriesReply(NodeId follower, AppendEntriesReply reply) {
        Progress progress = followers.progress(follower);
        if (progress == null) {
            changes.heard(follower);
            return;
        }
        progress.heard(server.clock().monotonic());
        if (!reply.success()) {
            replication.rejected(progress, reply);
        } else if (reply.index() <= log.lastIndex() && progress.matched(reply.index())) {
            // No follower has more of this log than the leader, but a message may be damaged on its way.
            advanceCommitIndex(reply.index());
            replication.sendMore(progress);
            transfer.handOver(progress);
        }
        if (reply.round() > progress.round() && reply.round() <= reads.round()) {
            progress.answered(reply.round());
            confirmReads();
        }
        changes.proceed();
    }

    @Override
    void installSnapshotReply(NodeId follower, InstallSnapshotReply reply) {
        Progress progress = followers.progress(follower);
        if (progress == null) {
            return;
        }
        progress.heard(server.clock().monotonic());
        if (reply.outcome() != InstallSnapshotReply.Outcome.INSTALLED) {
            replication.chunkReply(progress, reply);
        } else if (reply.lastIncludedIndex() <= log.lastIndex()) {
            progress.installed(reply.lastIncludedIndex(), log.lastIndex());
            advanceCommitIndex(reply.lastIncludedIndex());
            replication.sendMore(progress);
        }
    }

    /** Counts the leader's own durable entries towards a majority (dissertation §10.2.1). */
    @Override
    void persisted() {
        advanceCommitIndex(server.rules().ownMatchIndex(persistent));
        changes.proceed();
    }

    /**
     * Commits up to the highest index that a majority has, if that entry is of this term (Fig. 2, last rule for leaders; §5.4.2).
     *
     * @param matchIndex the index that one server has newly reached; if it is committed already, there is no new majority
     */
    private void advanceCommitIndex(long matchIndex) {
        if (matchIndex <= server.commitIndex()) {
            return;
        }
        long index = followers.majorityMatchIndex(server.rules().ownMatchIndex(persistent));
        if (index > server.commitIndex()) {
            if (log.term(index) < persistent.currentTerm()) {
                server.sometimes("a majority has an entry that must wait for one of the present term");
            }
            server.commitTo(
                    server.rules().leaderCommitIndex(index, server.commitIndex(), log, persistent.currentTerm()));
            if (server.connections().areUsed()) {
                // Clients of the followers wait for it.
                replication.confirmLeadership();
            }
        }
    }

    @Override
    void applied(long index, Entry entry, @Nullable Object response) {
        if (index >= firstWaiting) {
            NodeId client = waiting.remove();
            Command command = entry.command();
            if (command != null) {
                pending.remove(command);
                server.reply(client, ClientReply.ok(command.sequenceNum(), response));
            }
        }
        reads.answer();
    }
}
