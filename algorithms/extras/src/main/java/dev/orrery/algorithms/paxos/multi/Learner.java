package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Accept;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.CatchUp;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.Decided;
import dev.orrery.algorithms.paxos.multi.MultiPaxosMessage.SnapshotPart;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The learner of all instances (§2.3, §3), which passes chosen values to the replica in order. The leader learns from the acceptors'
 * answers and announces the last chosen instance; servers that lack values request them.
 */
final class Learner {
    private final MultiPaxosServer server;
    private final Host host;
    private final StableState state;
    private final Applier applier;
    private final Snapshots snapshots;
    private final CatchingUp catchingUp;

    Learner(MultiPaxosServer server, Host host, Applier applier) {
        this.server = server;
        this.host = host;
        this.applier = applier;
        state = server.state();
        snapshots = new Snapshots(server, state, this::install);
        catchingUp = new CatchingUp(
                host, state.instances(), snapshots::request, server.options().heartbeat());
    }

    long lastApplied() {
        return applier.lastApplied();
    }

    byte[] appliedState() {
        return applier.snapshot();
    }

    /** Recovers the values that earlier incarnations had learned. */
    void recover() {
        Snapshot snapshot = state.snapshot();
        if (snapshot != null) {
            applier.restore(snapshot);
        }
        if (server.commitIndex() > 0) {
            host.state("commit", server.commitIndex());
            apply();
        }
    }

    /** Records the chosen value of the next instance. */
    void chosen(long instance, Proposal proposal) {
        state.put(instance, proposal);
        choose(instance);
    }

    private void choose(long instance) {
        state.chooseThrough(instance);
        host.state("commit", instance);
        apply();
    }

    private void apply() {
        while (applier.lastApplied() < server.commitIndex()) {
            long instance = applier.lastApplied() + 1;
            Proposal chosen = state.instances().chosen(instance, instance).get(0);
            Object response = applier.applyNext(chosen.value());
            Role role = server.role();
            if (role != null) {
                role.applied(instance, response);
            }
            snapshots.applied(instance, applier);
        }
    }

    /** Handles the leader's announcement of the last chosen instance. Values not accepted from this leader must be requested. */
    void learn(NodeId leader, Accept request) {
        for (long next = server.commitIndex() + 1; next <= request.chosenThrough(); next++) {
            Proposal accepted = state.instances().proposal(next);
            if (accepted == null || !server.rules().isChosenValue(accepted.ballot(), request.ballot())) {
                if (server.rules().requestsMissedValues()) {
                    learnFrom(leader, request.chosenThrough());
                }
                return;
            }
            choose(next);
        }
    }

    /** Requests the chosen values up to an instance from a server that has them. */
    void learnFrom(NodeId source, long chosenThrough) {
        catchingUp.need(source, chosenThrough);
    }

    /**
     * Handles requested values. A leader ignores them: it has proposed values at these instances itself, and answers its clients once
     * it learns the result.
     */
    void decided(NodeId from, Decided answer) {
        if (server.isLeader()) {
            return;
        }
        long before = server.commitIndex();
        long instance = answer.firstInstance();
        for (Proposal proposal : answer.chosen()) {
            if (instance == server.commitIndex() + 1) {
                chosen(instance, proposal);
            }
            instance++;
        }
        boolean more = server.commitIndex() > before;
        // An answer without new values is a duplicate or delayed; the latest request is still pending.
        if (more || answer.chosen().isEmpty()) {
            catchingUp.answered(from, answer.chosenThrough());
        }
        if (more) {
            learnedMore();
        }
    }

    /** Handles a part of a snapshot, from a server that has discarded the instances. */
    void received(NodeId from, SnapshotPart part) {
        if (snapshots.receive(from, part)) {
            catchingUp.answered(from, part.chosenThrough());
        }
    }

    /** Installs a snapshot of another server, which is durable here already. A leader ignores it. */
    private void install(NodeId source, Snapshot snapshot) {
        // This comes first, since a candidate requests the rest as soon as it has learned this part.
        catchingUp.answered(source, server.commitIndex());
        if (snapshot.lastInstance() > server.commitIndex() && !server.isLeader()) {
            state.discard(snapshot.lastInstance());
            applier.restore(snapshot);
            host.state("commit", server.commitIndex());
            host.note("snapshot-installed", "index", snapshot.lastInstance());
            learnedMore();
        }
        server.finish();
    }

    private void learnedMore() {
        Role role = server.role();
        if (role != null) {
            role.learned();
        }
    }

    /** Answers another learner's request, as far as the values are known here. */
    void answer(NodeId other, CatchUp request) {
        long first = request.firstInstance();
        if (first < state.instances().firstInstance()) {
            server.outbox().now(other, snapshots.part(other, request));
            return;
        }
        snapshots.isServed(other);
        long known = server.commitIndex();
        long last = Math.min(known, Math.min(first, known) + server.options().maxEntries() - 1);
        server.outbox()
                .now(
                        other,
                        new Decided(
                                first,
                                first > known ? List.of() : state.instances().chosen(first, last),
                                known));
    }

    /**
     * The catch-up of a replica that lacks chosen values: it requests them from a server that has them, one message after the other,
     * and repeats a request without an answer.
     */
    private static final class CatchingUp {
        private final Host host;
        private final Instances instances;
        private final Supplier<CatchUp> request;
        private final long patience;
        private final Timer timer;
        private @Nullable NodeId source;
        private long target;

        /**
         * Creates the catch-up of a replica that lacks nothing yet.
         *
         * @param request creates the next request
         * @param patience the time after which a request is repeated, in nanoseconds
         */
        CatchingUp(Host host, Instances instances, Supplier<CatchUp> request, long patience) {
            this.host = host;
            this.instances = instances;
            this.request = request;
            this.patience = patience;
            timer = host.timer("catch-up", this::send);
        }

        /** Requests values up to an instance from a server that has them, unless they are requested already. */
        void need(NodeId from, long chosenThrough) {
            source = from;
            target = Math.max(target, chosenThrough);
            if (!timer.isSet()) {
                send();
            }
        }

        /** Records an answer that has been processed. */
        void answered(NodeId from, long chosenThrough) {
            timer.cancel();
            if (chosenThrough > instances.chosenThrough()) {
                need(from, chosenThrough);
            }
        }

        private void send() {
            NodeId other = source;
            if (other != null && target > instances.chosenThrough()) {
                host.send(other, request.get());
                timer.set(patience);
            }
        }
    }
}
