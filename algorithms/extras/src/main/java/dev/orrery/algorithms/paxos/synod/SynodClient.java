package dev.orrery.algorithms.paxos.synod;

import dev.orrery.algorithms.paxos.PaxosMessage.Chosen;
import dev.orrery.algorithms.paxos.PaxosMessage.Propose;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A client of single-decree Paxos. It sends its value to a proposer, and to another one if there is no answer. The result of an
 * operation without an answer is unknown, since its value may have been proposed.
 */
final class SynodClient implements Client, Fingerprinted {
    private final Host host;
    private final List<NodeId> proposers;
    private final long retryNanos;
    private final Timer retry;
    private final Timer deadline;
    private int target;
    private long number;
    private @Nullable Propose request;
    private @Nullable Completion completion;

    SynodClient(Host host, List<NodeId> proposers, long retryNanos) {
        this.host = host;
        this.proposers = proposers;
        this.retryNanos = retryNanos;
        target = host.self().index() % proposers.size();
        retry = host.timer("client-retry", this::tryNext);
        deadline = host.timer("client-deadline", this::giveUp);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion toComplete) {
        request = new Propose(++number, Objects.requireNonNull(invocation.value()));
        completion = toComplete;
        deadline.set(timeoutNanos);
        send(request);
    }

    private void send(Propose propose) {
        retry.set(retryNanos);
        host.send(proposers.get(target), propose);
    }

    private void tryNext() {
        leaveTarget();
        if (request != null) {
            send(request);
        }
    }

    private void leaveTarget() {
        target = (target + 1) % proposers.size();
    }

    @Override
    public void receive(NodeId from, Message message) {
        Completion waiting = completion;
        if (waiting != null && message instanceof Chosen chosen && chosen.number() == number) {
            end();
            waiting.ok(chosen.value());
        }
    }

    private void giveUp() {
        Completion waiting = completion;
        end();
        leaveTarget();
        if (waiting != null) {
            waiting.info("no server answered in time");
        }
    }

    private void end() {
        completion = null;
        request = null;
        retry.cancel();
        deadline.cancel();
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.number(target).number(number).value(request);
    }
}
