package dev.orrery.algorithms.paxos;

import dev.orrery.algorithms.paxos.PaxosMessage.Accept;
import dev.orrery.algorithms.paxos.PaxosMessage.Accepted;
import dev.orrery.algorithms.paxos.PaxosMessage.Chosen;
import dev.orrery.algorithms.paxos.PaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.PaxosMessage.Promise;
import dev.orrery.algorithms.paxos.PaxosMessage.Propose;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.time.DurationRange;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A node of single-decree Paxos: an acceptor, or a proposer that is also a learner and serves clients. */
public final class PaxosServer implements Process, PaxosState, Fingerprinted {
    private final Host host;
    private final int quorum;
    private final @Nullable Acceptor acceptor;
    private final @Nullable Proposer proposer;
    private final Learner learner;
    private final Map<NodeId, Propose> waiting = new TreeMap<>();

    private PaxosServer(Host host, int quorum, @Nullable Acceptor acceptor, @Nullable Proposer proposer) {
        this.host = host;
        this.quorum = quorum;
        this.acceptor = acceptor;
        this.proposer = proposer;
        learner = new Learner(quorum);
    }

    /** Creates the process of a node, with its role in the layout. */
    public static PaxosServer of(Host host, Layout layout, DurationRange timeout, PaxosRules rules) {
        int quorum = layout.quorum();
        return layout.acceptors().contains(host.self())
                ? new PaxosServer(host, quorum, new Acceptor(host, layout.proposers(), rules), null)
                : new PaxosServer(host, quorum, null, new Proposer(host, layout.acceptors(), quorum, timeout, rules));
    }

    @Override
    public void start() {
        host.role("recovering");
        if (acceptor != null) {
            acceptor.start();
        }
        if (proposer != null) {
            proposer.start();
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        if (acceptor != null) {
            switch (message) {
                case Prepare prepare -> acceptor.prepare(from, prepare);
                case Accept accept -> acceptor.accept(accept);
                default -> {}
            }
        }
        if (proposer != null) {
            receive(proposer, from, message);
        }
    }

    @Override
    public void describe(StatePanel panel) {
        AcceptorState state = acceptor == null ? null : acceptor.announced();
        if (state != null) {
            panel.show("promised", state.promised());
            panel.show("accepted", state.accepted());
        }
        if (proposer != null) {
            panel.show("wants", proposer.wanted());
        }
        Object learned = learner.learned();
        if (learned != null) {
            panel.highlight("learned", learned);
        }
    }

    private void receive(Proposer proposing, NodeId from, Message message) {
        if (!(message instanceof PaxosMessage known)) {
            return;
        }
        switch (known) {
            case Propose propose -> propose(proposing, from, propose);
            case Promise promise -> proposing.promise(from, promise);
            case Accepted accepted
            when learner.accepted(from, accepted.proposal()) -> {
                proposing.end();
                host.note("value-chosen", "round", accepted.proposal().ballot().round());
                waiting.forEach(this::reply);
                waiting.clear();
            }
            case Accepted _, Chosen _, Prepare _, Accept _ -> {}
        }
    }

    private void propose(Proposer proposing, NodeId client, Propose request) {
        if (learner.learned() == null) {
            waiting.put(client, request);
            proposing.propose(request.value());
        } else {
            reply(client, request);
        }
    }

    private void reply(NodeId client, Propose request) {
        Object chosen = learner.learned();
        if (chosen != null) {
            host.send(client, new Chosen(request.number(), chosen));
        }
    }

    @Override
    public @Nullable AcceptorState acceptor() {
        return acceptor == null ? null : acceptor.announced();
    }

    @Override
    public Collection<Proposal> votes() {
        return acceptor == null ? List.of() : acceptor.votes();
    }

    @Override
    public int quorum() {
        return quorum;
    }

    @Override
    public @Nullable Object proposing() {
        return proposer == null ? null : proposer.wanted();
    }

    @Override
    public @Nullable Object learned() {
        return learner.learned();
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.part(acceptor).part(proposer).part(learner).map(waiting);
    }

    /**
     * The assignment of roles to nodes.
     *
     * @param proposers the proposers, which are also learners; at least one
     * @param acceptors the acceptors, whose majority chooses; at least one
     */
    public record Layout(List<NodeId> proposers, List<NodeId> acceptors) {
        /** Copies the lists. */
        public Layout {
            proposers = List.copyOf(proposers);
            acceptors = List.copyOf(acceptors);
            if (proposers.isEmpty() || acceptors.isEmpty()) {
                throw new IllegalArgumentException("Paxos needs at least one proposer and one acceptor");
            }
        }

        /** The size of a majority of the acceptors; any two majorities overlap. */
        public int quorum() {
            return acceptors.size() / 2 + 1;
        }
    }
}
