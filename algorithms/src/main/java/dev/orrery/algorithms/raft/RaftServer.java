package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftOptions.MembershipOptions.HandOver;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.LogEnd;
import dev.orrery.algorithms.statemachine.Members;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.algorithms.statemachine.Watches;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.check.TrackedProcess;
import dev.orrery.sim.node.Clock;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.node.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Raft server (Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014, extended
 * version; Fig. 2). It handles messages and timeouts, follows the rules for all servers, and leaves the rest to its {@link
 * Role}.
 *
 * <p>State that a message depends on is durable before the message is sent. A server whose disk fails to write or sync steps
 * down, and until a retry succeeds it starts no elections, does not vote and acknowledges nothing. A failed read is retried too.
 * If synced state is damaged, the server halts for good: it may have forgotten a promise, and cannot find out which.
 */
public final class RaftServer implements Process, RaftState, TrackedProcess {
    private final Host host;
    private final RaftOptions options;
    private final RaftRules rules;
    private final PersistentState persistent;
    private final Membership membership;
    private final BlockingStorage blockingStorage;
    private final Outbox outbox;
    private final Elections elections;
    private final Inbox inbox;
    private final Applier applier;
    private final SnapshotTaker snapshotTaker;
    private final Timer heartbeatTimer;
    private final Connections connections = new Connections(this);
    private final Watches watches;

    /** Null until the persistent state is recovered, which never happens on a server that halts. */
    private @Nullable Role role;

    private long leaseReads;

    /**
     * Creates a server; {@link #start} boots it.
     *
     * @param servers the initial members of the cluster; without this server if it joins later
     * @param rules the paper's rules, or ones with a planted bug
     * @param effects notified of each applied command and its index
     */
    public RaftServer(
            Host host,
            List<NodeId> servers,
            RaftOptions options,
            RaftRules rules,
            StateMachine stateMachine,
            EffectListener effects) {
        this.host = host;
        this.options = options;
        this.rules = rules;
        persistent = new PersistentState(host, rules, new DiskWatch(this, host));
        blockingStorage = new BlockingStorage(persistent, options.performance());
        membership = new Membership(Configuration.initial(servers), persistent, rules.bugs());
        outbox = new Outbox(host, persistent);
        applier = new Applier(
                host,
                persistent.log(),
                rules,
                rules.sessions(stateMachine, effects),
                options.performance().applyTime(),
                this::applied);
        snapshotTaker = new SnapshotTaker(this, persistent, applier, options.snapshots());
        elections = new Elections(this, host, this::electionTimeout);
        heartbeatTimer = host.timer("heartbeat", this::heartbeat);
        inbox = new Inbox(this, outbox);
        watches = new Watches(host, new WatchedState());
    }

    /** The state that clients watch on this server. */
    private final class WatchedState implements Watches.Server {
        @Override
        public @Nullable Object answer(Command command) {
            return applier.answer(command);
        }

        @Override
        public boolean hasLeader() {
            return role != null && role.leader() != null;
        }

        @Override
        public void reply(NodeId client, ClientReply reply) {
            RaftServer.this.reply(client, reply);
        }
    }

    @Override
    public void start() {
        host.role("recovering");
        persistent.open();
    }

    @Override
    public void receive(NodeId from, Message message) {
        Role running = role;
        if (running == null) {
            return;
        }
        if (blockingStorage.isBlocked()) {
            blockingStorage.defer(() -> receive(from, message));
            return;
        }
        // The JVM caches one interface test per class, and the simulator has just tested for Message.
        // Testing the two frequent messages by class keeps the threads of a sweep from rewriting that cache.
        switch (message) {
            case RaftMessage.AppendEntries request -> inbox.receive(from, request);
            case RaftMessage.AppendEntriesReply reply -> inbox.receive(from, reply);
            case RaftMessage rpc -> inbox.receive(from, rpc);
            case ClientRequest request
            when !watches.take(from, request.command()) && !connections.serve(from, request, running) ->
                running.clientRequest(from, request);
            default -> {}
        }
        blockingStorage.flush();
    }

    @Override
    public void stop() {
        handOver(HandOver.STOP);
    }

    @Override
    public void closeSockets() {
        handOver(HandOver.EXIT);
    }

    private void handOver(HandOver end) {
        if (role instanceof Leader leader && options.membership().handOver().compareTo(end) >= 0) {
            leader.handOver();
        }
    }

    @Override
    public void describe(StatePanel panel) {
        Role running = role;
        if (running != null) {
            RaftLog log = persistent.log();
            panel.show("votedFor", persistent.votedFor());
            if (log.lastIndex() > commitIndex()) {
                panel.highlight("lastLogIndex", log.lastIndex());
            } else {
                panel.show("lastLogIndex", log.lastIndex());
            }
            panel.show("lastLogTerm", log.lastTerm());
            panel.show("lastApplied", applier.lastApplied());
            panel.show("log", LogEnd.of(log.firstIndex(), log.lastIndex(), log::term));
            running.describe(panel);
        }
    }

    @Override
    public boolean operate(String command, NodeId subject) {
        Role running = role;
        boolean acted = running != null && running.operate(command, subject);
        if (acted) {
            blockingStorage.flush();
        }
        return acted;
    }

    @Override
    public boolean hasStarted(String command, NodeId subject) {
        return role != null && command.equals("remove-node") && membership.removes(subject);
    }

    @Override
    public @Nullable String refusal(String command, NodeId subject) {
        return role == null ? null : role.refusal(command, subject);
    }

    private void electionTimeout() {
        if (blockingStorage.isBlocked()) {
            blockingStorage.defer(this::electionTimeout);
        } else if (role != null && !elections.isTimerRunning()) {
            // A deferred timeout is outdated if an earlier event, such as a heartbeat, has restarted the timer.
            role.electionTimeout();
            blockingStorage.flush();
        }
    }

    private void heartbeat() {
        if (blockingStorage.isBlocked()) {
            blockingStorage.defer(this::heartbeat);
        } else if (role instanceof Leader leader) {
            leader.heartbeat();
            blockingStorage.flush();
        }
    }

    // For the roles.

    void become(Role next) {
        if (role != null) {
            role.end();
        }
        role = next;
        host.role(next.name());
        next.begin();
        if (next.leader() == null) {
            watches.leaderLost();
        }
        if (!(role instanceof Leader)) {
            elections.ensureTimer();
        }
    }

    /** Becomes a follower within the current term. The server keeps its vote, since it has one per term (§5.2). */
    void stepDown() {
        bugs().steppingDown(persistent);
        become(new Follower(this));
    }

    void startTerm(long term, @Nullable NodeId vote) {
        persistent.startTerm(term, vote);
        host.state("term", term);
    }

    /** Marks all entries up to an index as committed. */
    void commitTo(long index) {
        applier.commitTo(index);
    }

    private void applied(long index, Entry entry, @Nullable Object response) {
        if (role != null) {
            role.applied(index, entry, response);
        }
        if (entry.command() != null) {
            connections.applied(entry.command(), response);
            watches.changed(entry.command());
        }
        snapshotTaker.applied(index);
    }

    /** Installs a leader's snapshot, which is durable here already, in place of the entries that it includes (Fig. 13). */
    void install(Snapshot snapshot) {
        if (!rules.isNewer(snapshot.lastIncludedIndex(), commitIndex())) {
            return;
        }
        if (rules.keepsLog(persistent.log(), snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm())) {
            persistent.discard(snapshot.lastIncludedIndex());
        } else {
            persistent.restart(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm());
        }
        restore(snapshot);
        host.note("snapshot-installed", "index", snapshot.lastIncludedIndex());
    }

    /** Restores the state machine from a snapshot. */
    void restore(Snapshot snapshot) {
        applier.restore(snapshot);
        watches.changed(null);
        snapshotTaker.schedule();
    }

    void diskFailed() {
        host.note("disk-failed");
    }

    /** Sends a message to all other voters. */
    void sendToVoters(RaftMessage message) {
        Configuration configuration = membership.current();
        for (NodeId server : configuration.members()) {
            if (configuration.isVoter(server) && !server.equals(self())) {
                outbox.now(server, message);
            }
        }
    }

    /** Answers a command that is not in the log from the applied state. */
    void replyFromState(NodeId client, Command command) {
        reply(client, ClientReply.ok(command.sequenceNum(), applier.answer(command)));
    }

    /** Forwards a client's request to the leader. */
    void forward(NodeId leader, ClientRequest request) {
        host.send(leader, request);
    }

    /** Answers a read from the applied state under a lease (dissertation §6.4.1). */
    void answerUnderLease(NodeId client, Command command) {
        leaseReads++;
        replyFromState(client, command);
    }

    boolean isReadOnly(Command command) {
        return applier.isReadOnly(command);
    }

    Clock clock() {
        return host.clock();
    }

    /** Answers a client, and includes the current servers if the membership has changed. */
    void reply(NodeId client, ClientReply reply) {
        Members members = membership.members(commitIndex());
        host.send(client, members == null ? reply : reply.withMembers(members));
    }

    /** Reports a rare situation ({@link Host#sometimes}). */
    void sometimes(String situation) {
        host.sometimes(situation);
    }

    void note(String event, String field, long value) {
        host.note(event, field, value);
    }

    NodeId self() {
        return host.self();
    }

    /** The current role; null before the server has recovered. */
    @Nullable
    Role role() {
        return role;
    }

    Connections connections() {
        return connections;
    }

    Elections elections() {
        return elections;
    }

    Membership membership() {
        return membership;
    }

    RaftOptions options() {
        return options;
    }

    RaftRules rules() {
        return rules;
    }

    BugHooks bugs() {
        return rules.bugs();
    }

    BlockingStorage blockingStorage() {
        return blockingStorage;
    }

    PersistentState persistent() {
        return persistent;
    }

    Outbox outbox() {
        return outbox;
    }

    Timer heartbeatTimer() {
        return heartbeatTimer;
    }

    // For invariants and reports.

    @Override
    public ChangeTracker trackChanges() {
        return new RaftChanges(this);
    }

    @Override
    public boolean isRunning() {
        return role != null;
    }

    @Override
    public boolean isLeader() {
        return role instanceof Leader;
    }

    @Override
    public boolean isPreCandidate() {
        return role instanceof PreCandidate;
    }

    @Override
    public long leaderContact() {
        return elections.leaderContact();
    }

    @Override
    public long currentTerm() {
        return persistent.currentTerm();
    }

    @Override
    public long announcedTerm() {
        return outbox.announcedTerm();
    }

    @Override
    public @Nullable NodeId votedFor() {
        return persistent.votedFor();
    }

    @Override
    public long announcedVoteTerm() {
        return outbox.announcedVoteTerm();
    }

    @Override
    public @Nullable NodeId announcedVote() {
        return outbox.announcedVote();
    }

    @Override
    public long leaseReads() {
        return leaseReads;
    }

    @Override
    public @Nullable Snapshot snapshot() {
        return persistent.snapshot();
    }

    @Override
    public LogView log() {
        return persistent.log();
    }

    /** Includes discarded entries, since a durable snapshot has them. */
    @Override
    public long durableIndex() {
        return Math.max(persistent.durableIndex(), persistent.log().firstIndex() - 1);
    }

    @Override
    public Configuration configuration() {
        return membership.current();
    }

    @Override
    public Configuration committedConfiguration() {
        return membership.at(commitIndex());
    }

    @Override
    public long commitIndex() {
        return applier.commitIndex();
    }

    @Override
    public long lastApplied() {
        return applier.lastApplied();
    }

    @Override
    public byte[] appliedState() {
        return applier.snapshot();
    }

    @Override
    public SnapshotOptions snapshotOptions() {
        return options.snapshots();
    }

    @Override
    public boolean hasMember(NodeId server) {
        return membership.current().members().contains(server);
    }

    @Override
    public long now() {
        return host.clock().monotonic();
    }
}
