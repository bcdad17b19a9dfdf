package dev.orrery.algorithms.paxos;

import dev.orrery.algorithms.paxos.PaxosMessage.Accept;
import dev.orrery.algorithms.paxos.PaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.PaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.PaxosMessage.Promise;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An acceptor (§2.2). It may ignore any request without compromising safety, and it remembers its answers even if it fails: they
 * are in stable storage before they are sent (§2.5).
 */
public final class Acceptor implements Fingerprinted {
    private final Host host;
    private final PaxosRules rules;
    private final List<NodeId> learners;
    private final StableStorage storage;

    /** The state that includes changes not yet durable; null until recovery ends. */
    private @Nullable AcceptorState state;

    /** The state last announced to other nodes. */
    private AcceptorState announced = AcceptorState.BLANK;

    private final Set<Proposal> votes = new LinkedHashSet<>();

    /**
     * Creates an acceptor.
     *
     * @param learners the nodes that are informed of each accepted proposal
     */
    public Acceptor(Host host, List<NodeId> learners, PaxosRules rules) {
        this.host = host;
        this.learners = List.copyOf(learners);
        this.rules = rules;
        storage = new StableStorage(host, "acceptor", new Recovered());
    }

    private final class Recovered implements StableStorage.Listener {
        @Override
        public void recovered(byte @Nullable [] last) {
            state = last == null ? AcceptorState.BLANK : AcceptorState.decode(last);
            announce(state);
            host.role("acceptor");
        }

        @Override
        public void damaged() {
            host.role("halted");
        }
    }

    /** Recovers the promises of earlier incarnations. */
    public void start() {
        storage.open();
    }

    /** Handles a prepare request (phase 1(b)). */
    public void prepare(NodeId proposer, Prepare request) {
        AcceptorState before = state;
        if (before == null || !rules.promises(before.promised(), request.ballot())) {
            return;
        }
        AcceptorState after = new AcceptorState(request.ballot(), before.accepted());
        become(after, () -> answer(after, List.of(proposer), new Promise(request.ballot(), before.accepted())));
    }

    /** Handles an accept request (phase 2(b)). */
    public void accept(Accept request) {
        AcceptorState before = state;
        Proposal proposal = request.proposal();
        if (before == null || !rules.accepts(before.promised(), proposal.ballot())) {
            return;
        }
        AcceptorState after =
                new AcceptorState(rules.promisedByAccepting(before.promised(), proposal.ballot()), proposal);
        become(after, () -> answer(after, learners, new Accepted(proposal)));
    }

    private void become(AcceptorState after, Runnable answer) {
        boolean same = after.equals(state) && after.equals(announced);
        state = after;
        if (same || !rules.remembers()) {
            answer.run();
        } else {
            storage.record(after.encode(), answer);
        }
    }

    private void answer(AcceptorState latest, List<NodeId> receivers, Message answer) {
        announce(latest);
        Ballot promised = latest.promised();
        if (promised != null) {
            host.state("promised-round", promised.round());
        }
        receivers.forEach(node -> host.send(node, answer));
    }

    private void announce(AcceptorState latest) {
        announced = latest;
        if (latest.accepted() != null) {
            votes.add(latest.accepted());
        }
    }

    /** The accepted proposals that this incarnation has recovered or announced, in order. */
    Collection<Proposal> votes() {
        return Collections.unmodifiableSet(votes);
    }

    /** The state last announced to other nodes, or recovered at boot; null until recovery ends. */
    public @Nullable AcceptorState announced() {
        return state == null ? null : announced;
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.value(state).value(announced);
    }
}
