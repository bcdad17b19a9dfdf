package dev.orrery.algorithms.paxos.multi;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.Learner;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accept;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.NoOp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Preempted;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.PendingCommands;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The leader, which is the distinguished proposer and learner (§2.3, §3). It proposes each command at an instance of its own with
 * phase 2 alone, and learns when it is chosen. It starts with the instances that earlier leaders left open, where it proposes the
 * reported value, or a no-op if none is reported.
 */
final class Leader extends Role {
    private final Ballot ballot;
    /** By instance, the highest-numbered proposal that a promise has reported. */
    private final SortedMap<Long, Proposal> reported;
    /** The proposals from the first one on that is not known to be chosen. */
    private final TreeMap<Long, Open> open = new TreeMap<>();

    private final Map<Long, Waiting> waiting = new TreeMap<>();
    private final PendingCommands pending = new PendingCommands();
    /** The commands that wait for room in the window. */
    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();

    private final Map<NodeId, Long> heard = new TreeMap<>();
    private long next;
    /** Proposals of earlier instances, sent before the last heartbeat, are repeated at the next one. */
    private long repeatBefore;

    private record Open(Proposal proposal, Learner votes) {}

    private record Waiting(NodeId client, ClientRequest request) {
        ClientReply notLeader() {
            return ClientReply.notLeader(request.command().sequenceNum(), null);
        }
    }

    Leader(MultiPaxosServer server, Ballot ballot, SortedMap<Long, Proposal> reported) {
        super(server);
        this.ballot = ballot;
        this.reported = reported;
    }

    @Override
    String name() {
        return "leader";
    }

    @Override
    NodeId leader() {
        return server.self();
    }

    Ballot ballot() {
        return ballot;
    }

    @Override
    void begin() {
        server.elected(ballot);
        next = server.commitIndex() + 1;
        repeatBefore = next;
        long now = server.clock();
        server.servers().forEach(each -> heard.put(each, now));
        List<Object> left = leftOpen();
        for (int from = 0; from < left.size(); from += server.options().maxEntries()) {
            propose(left.subList(
                    from, Math.min(left.size(), from + server.options().maxEntries())));
        }
        heartbeat();
    }

    /** Returns the values for open instances by P2c; gaps are filled with no-ops (§3). */
    private List<Object> leftOpen() {
        List<Object> values = new ArrayList<>();
        long last = lastLeftOpen();
        for (long instance = next; instance <= last; instance++) {
            Proposal highest = reported.get(instance);
            if (highest == null) {
                server.note("gap-filled", "index", instance);
            }
            values.add(server.rules().valueToPropose(highest, NoOp.NO_OP));
        }
        return values;
    }

    /** Returns the last open instance. No leader leaves more gaps than its window, so the number of a later one was damaged on its way. */
    private long lastLeftOpen() {
        long last = next - 1;
        long known = 0;
        for (long instance : reported.keySet()) {
            if (instance - next - known > server.options().window()) {
                break;
            }
            last = instance;
            known++;
        }
        return last;
    }

    @Override
    void end() {
        server.heartbeatTimer().cancel();
        waiting.values().forEach(each -> server.reply(each.client(), each.notLeader()));
        queue.forEach(each -> server.reply(each.client(), each.notLeader()));
    }

    @Override
    void electionTimeout() {}

    /** Sends accept requests (phase 2(a)). */
    private void propose(List<Object> values) {
        Accept request = new Accept(ballot, next, List.copyOf(values), server.commitIndex());
        for (Object value : request.values()) {
            holds(!open.containsKey(next), "a leader proposes one value for an instance");
            open.put(
                    next++,
                    new Open(
                            new Proposal(ballot, value),
                            new Learner(server.quorums().phase2())));
        }
        server.sendToOthers(request);
        server.acceptOwn(request);
    }

    @Override
    void clientRequest(NodeId client, ClientRequest request) {
        server.requested(request.command());
        if (pending.add(request.command())) {
            queue.add(new Waiting(client, request));
            proposeQueued();
        }
    }

    /** Proposes queued commands in one message, as many as the window has room for. */
    private void proposeQueued() {
        while (!queue.isEmpty() && room() > 0) {
            List<Object> values = new ArrayList<>();
            long most = Math.min(room(), server.options().maxEntries());
            while (!queue.isEmpty() && values.size() < most) {
                Waiting taken = queue.remove();
                waiting.put(next + values.size(), taken);
                values.add(taken.request().command());
            }
            propose(values);
        }
    }

    private long room() {
        return server.commitIndex() + server.options().window() - (next - 1);
    }

    /** Sends heartbeats, with the proposals that a follower has not answered, since they may be lost. */
    void heartbeat() {
        if (server.options().checkQuorum() && !hearsFromQuorum()) {
            server.note("quorum-lost", "term", ballot.round());
            server.become(new Follower(server));
            return;
        }
        for (NodeId follower : server.others()) {
            server.send(follower, repetition(follower));
        }
        repeatBefore = next;
        server.heartbeatTimer().set(server.options().heartbeat());
    }

    /** Whether a quorum answers. Otherwise no value can be chosen, and clients should try another server. */
    private boolean hearsFromQuorum() {
        long since = server.clock() - server.options().electionTimeout().max();
        long answering = heard.entrySet().stream()
                .filter(each -> each.getKey().equals(server.self()) || each.getValue() >= since)
                .count();
        return answering >= server.quorums().phase2();
    }

    /** Returns the first proposal that a follower has not acknowledged, and the consecutive ones after it. */
    private Accept repetition(NodeId follower) {
        for (Map.Entry<Long, Open> each : open.headMap(repeatBefore).entrySet()) {
            if (each.getValue().votes().lacks(follower)) {
                return repetition(each.getKey());
            }
        }
        return new Accept(ballot, next, List.of(), server.commitIndex());
    }

    private Accept repetition(long first) {
        List<Object> values = new ArrayList<>();
        for (Open each : open.subMap(first, repeatBefore).values()) {
            if (values.size() == server.options().maxEntries()) {
                break;
            }
            values.add(each.proposal().value());
        }
        return new Accept(ballot, first, values, server.commitIndex());
    }

    @Override
    void accepted(NodeId acceptor, Accepted accepted) {
        if (!accepted.ballot().equals(ballot)) {
            return;
        }
        heard.put(acceptor, server.clock());
        long first = accepted.firstInstance();
        open.subMap(first, Math.max(first, first + accepted.count()))
                .values()
                .forEach(each -> each.votes().accepted(acceptor, each.proposal()));
        learn();
        proposeQueued();
    }

    /** Passes on chosen values in the order of their instances; they may be chosen in any order (§3). */
    private void learn() {
        long next = server.commitIndex() + 1;
        Open first = open.get(next);
        while (first != null && first.votes().learned() != null) {
            open.remove(next);
            server.learner().chosen(next, first.proposal());
            first = open.get(++next);
        }
    }

    @Override
    void preempted(Preempted preempted) {
        if (preempted.ballot().equals(ballot)) {
            server.heardOf(preempted.promised().round());
            server.become(new Follower(server));
        }
    }

    @Override
    void applied(long instance, @Nullable Object response) {
        Waiting answered = waiting.remove(instance);
        if (answered != null) {
            pending.remove(answered.request().command());
            server.reply(
                    answered.client(),
                    ClientReply.ok(answered.request().command().sequenceNum(), response));
        }
    }
}
