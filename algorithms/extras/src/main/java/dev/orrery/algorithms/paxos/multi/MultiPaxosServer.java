package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.PaxosRules;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.Journal.Announcement;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accept;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.multi.MultiPaxosState.InstanceView;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.LeaderWatch;
import dev.orrery.algorithms.statemachine.LogEnd;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.algorithms.statemachine.snapshot.SnapshotOptions;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.node.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server of Multi-Paxos (Lamport, Paxos Made Simple, 2001, §3): proposer, acceptor, learner and replica in one. It handles messages
 * and timeouts; the behaviour of its proposer is in its {@link Role}.
 *
 * <p>An acceptor's state is durable before its answers are sent. A server whose disk fails to write or sync steps down, and until a
 * retry succeeds it starts no elections, promises and accepts nothing. A failed read is retried too. A server whose synced state is
 * damaged halts for good. One that finds its disk empty, although it was set up before, stops being an acceptor: {@link DiskLost}.
 */
public final class MultiPaxosServer implements Process, MultiPaxosState {
    private final Host host;
    private final List<NodeId> servers;
    private final List<NodeId> others;
    private final MultiPaxosOptions options;
    private final Quorums quorums;
    private final PaxosRules rules;
    private final StableState state;
    private final Journal journal = new Journal();
    private final Outbox outbox;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Inbox inbox;
    private final LeaderWatch leaderWatch;
    private final Timer heartbeatTimer;

    /** Null until the state is recovered; it stays null if that fails and the server halts. */
    private @Nullable Role role;
    /** The highest round that this server has seen. */
    private long highestRound;

    /**
     * Creates a server; {@link #start} boots it.
     *
     * @param servers the whole cluster; a server that joins during the run is not included, and never leads
     * @param rules the paper's rules, or ones with a planted bug
     * @param effects notified of each applied command and its instance
     */
    public MultiPaxosServer(
            Host host,
            List<NodeId> servers,
            MultiPaxosOptions options,
            Quorums quorums,
            PaxosRules rules,
            StateMachine stateMachine,
            EffectListener effects,
            Installation installation) {
        this.host = host;
        this.servers = List.copyOf(servers);
        this.others =
                servers.stream().filter(server -> !server.equals(host.self())).toList();
        this.options = options;
        this.quorums = quorums;
        this.rules = rules;
        state = new StableState(host, rules.remembers(), new DiskWatch(this, host, installation));
        outbox = new Outbox(host, state, journal);
        acceptor = new Acceptor(host, rules, state, outbox);
        learner = new Learner(this, host, new Applier(stateMachine, effects));
        leaderWatch = new LeaderWatch(host, options.electionTimeout(), this::electionTimeout);
        heartbeatTimer = host.timer("heartbeat", this::heartbeat);
        inbox = new Inbox(this, acceptor, learner, leaderWatch);
    }

    @Override
    public void start() {
        host.role("recovering");
        state.open();
    }

    @Override
    public void receive(NodeId from, Message message) {
        Role running = role;
        if (running == null) {
            return;
        }
        if (message instanceof MultiPaxosMessage ours) {
            inbox.receive(from, ours);
        } else if (message instanceof ClientRequest request) {
            running.clientRequest(from, request);
        }
        finish();
    }

    @Override
    public void describe(StatePanel panel) {
        if (role != null) {
            long last = state.instances().lastInstance();
            panel.show("promised", state.promised());
            if (last > commitIndex()) {
                panel.highlight("lastInstance", last);
            } else {
                panel.show("lastInstance", last);
            }
            panel.show("lastApplied", lastApplied());
            panel.show("log", LogEnd.of(state.instances().firstInstance(), last, this::round));
        }
    }

    /** Returns the round of the ballot in which a value was accepted; 0 for a gap. */
    private long round(long instance) {
        Proposal accepted = state.instances().proposal(instance);
        return accepted == null ? 0 : accepted.ballot().round();
    }

    /** Handles the messages that the server has sent to itself, and writes the changes that answers depend on. */
    void finish() {
        for (MultiPaxosMessage own = outbox.nextToSelf(); own != null; own = outbox.nextToSelf()) {
            inbox.receive(self(), own);
        }
        state.flush();
    }

    private void electionTimeout() {
        if (role != null) {
            role.electionTimeout();
            finish();
        }
    }

    private void heartbeat() {
        if (role instanceof Leader leader) {
            leader.heartbeat();
            finish();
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
        if (!(role instanceof Leader)) {
            leaderWatch.ensureRunning();
        }
    }

    /** Starts phase 1 or, with pre-vote, its preliminary round; not if the disk is failing. */
    void startElection() {
        if (state.isFailing() || !servers.contains(self())) {
            leaderWatch.restart();
        } else {
            become(options.preVote() ? new PreCandidate(this) : new Candidate(this));
        }
    }

    /** Called when this server has become the leader. */
    void elected(Ballot ballot) {
        leaderWatch.elected(ballot.round());
    }

    void resetElectionTimer() {
        leaderWatch.restart();
    }

    /** Records a round of another proposer, so that this server's next one is higher. */
    void heardOf(long round) {
        highestRound = Math.max(highestRound, round);
    }

    long nextRound() {
        return highestRound + 1;
    }

    /** Returns a number that was never used before. */
    Ballot nextBallot() {
        highestRound++;
        return rules.ballot(highestRound, self());
    }

    /** Sends a prepare request to the server's own acceptor, which answers when its promise is durable. */
    void prepareOwn(Prepare request) {
        acceptor.prepare(self(), request);
    }

    /** Sends an accept request to the server's own acceptor, which answers when the proposal is durable. */
    void acceptOwn(Accept request) {
        acceptor.accept(self(), request);
    }

    /** Reports that a snapshot could not be written. The next one is tried as usual. */
    void diskFailed() {
        host.note("disk-failed");
    }

    /** Records a client's command that has reached the leader, for the checks. */
    void requested(Command command) {
        journal.add(new Announcement.Requested(command));
    }

    void sendToOthers(MultiPaxosMessage message) {
        others.forEach(other -> host.send(other, message));
    }

    void send(NodeId to, MultiPaxosMessage message) {
        host.send(to, message);
    }

    void reply(NodeId client, ClientReply reply) {
        host.send(client, reply);
    }

    void note(String event, String field, long value) {
        host.note(event, field, value);
    }

    void processed(long bytes) {
        host.processed(bytes);
    }

    NodeId self() {
        return host.self();
    }

    /** The current role; null before the server has recovered. */
    @Nullable
    Role role() {
        return role;
    }

    StableState state() {
        return state;
    }

    Outbox outbox() {
        return outbox;
    }

    Learner learner() {
        return learner;
    }

    List<NodeId> servers() {
        return servers;
    }

    List<NodeId> others() {
        return others;
    }

    long clock() {
        return host.clock().monotonic();
    }

    MultiPaxosOptions options() {
        return options;
    }

    PaxosRules rules() {
        return rules;
    }

    Timer heartbeatTimer() {
        return heartbeatTimer;
    }

    // For invariants and reports.

    @Override
    public boolean isRunning() {
        return role != null;
    }

    @Override
    public boolean isLeader() {
        return role instanceof Leader;
    }

    @Override
    public boolean isAcceptor() {
        return role != null && !(role instanceof DiskLost);
    }

    @Override
    public @Nullable Ballot promised() {
        return state.promised();
    }

    @Override
    public @Nullable Ballot leads() {
        return role instanceof Leader leader ? leader.ballot() : null;
    }

    @Override
    public InstanceView instances() {
        return state.instances();
    }

    @Override
    public Journal journal() {
        return journal;
    }

    @Override
    public Quorums quorums() {
        return quorums;
    }

    @Override
    public long lastApplied() {
        return learner.lastApplied();
    }

    @Override
    public byte[] appliedState() {
        return learner.appliedState();
    }

    @Override
    public SnapshotOptions snapshotOptions() {
        return options.snapshots();
    }

    @Override
    public boolean hasMember(NodeId server) {
        return servers.contains(server);
    }

    @Override
    public long now() {
        return clock();
    }

    /** The operator's record of whether a replica's disk was set up. It survives the replica's crashes. */
    public interface Installation {
        /** Whether the disk was set up before; if it is blank nevertheless, it was lost. */
        boolean isDone();

        /** Records that the disk is set up. */
        void done();
    }
}
