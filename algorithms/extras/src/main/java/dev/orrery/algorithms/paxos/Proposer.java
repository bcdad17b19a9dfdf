package dev.orrery.algorithms.paxos;

import static dev.orrery.algorithms.Assertions.holds;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.algorithms.paxos.PaxosMessage.Accept;
import dev.orrery.algorithms.paxos.PaxosMessage.Prepare;
import dev.orrery.algorithms.paxos.PaxosMessage.Promise;
import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A proposer (§2.2). It issues a numbered proposal in two phases, and retries with a higher number when that takes too long. Its
 * highest round is in stable storage (§2.5), so that after a crash it never issues another proposal with the same number.
 */
public final class Proposer implements Fingerprinted {
    private final Host host;
    private final List<NodeId> acceptors;
    private final int quorum;
    private final DurationRange timeout;
    private final PaxosRules rules;
    private final StableStorage storage;
    private final Timer retry;

    private boolean recovered;
    private long round;
    private @Nullable Object own;

    /** The number of the current proposal, or null if there is none. */
    private @Nullable Ballot ballot;

    /** The acceptors that have promised; empty after phase 1. */
    private final Set<NodeId> promised = new TreeSet<>();

    private @Nullable Proposal highestAccepted;
    private boolean issued;

    /**
     * Creates a proposer.
     *
     * @param quorum the number of acceptors that choose a value
     * @param timeout the time before a retry, in nanoseconds, drawn at random so that two proposers do not block each other forever
     */
    public Proposer(Host host, List<NodeId> acceptors, int quorum, DurationRange timeout, PaxosRules rules) {
        this.host = host;
        this.acceptors = List.copyOf(acceptors);
        this.quorum = quorum;
        this.timeout = timeout;
        this.rules = rules;
        storage = new StableStorage(host, "proposer", new Recovered());
        retry = host.timer("propose", this::startRound);
    }

    private final class Recovered implements StableStorage.Listener {
        @Override
        public void recovered(byte @Nullable [] last) {
            recovered = true;
            round = last == null ? 0 : new ByteReader(last).getLong();
            host.role("proposer");
            if (own != null) {
                startRound();
            }
        }

        @Override
        public void damaged() {
            host.role("halted");
        }
    }

    /** Recovers the highest round of earlier incarnations. */
    public void start() {
        storage.open();
    }

    /** Proposes a value, unless this proposer already has one. */
    public void propose(Object value) {
        if (own == null) {
            own = value;
            if (recovered) {
                startRound();
            }
        }
    }

    /** Stops proposing, because a value was chosen. */
    public void end() {
        retry.cancel();
        ballot = null;
        promised.clear();
        highestAccepted = null;
    }

    /** Starts phase 1(a) with a new number, which is in stable storage before it is sent. */
    private void startRound() {
        ballot = null;
        promised.clear();
        highestAccepted = null;
        issued = false;
        Ballot next = rules.ballot(++round, host.self());
        retry.set(host.random().between(timeout.min(), timeout.max()));
        ByteWriter record = new ByteWriter();
        record.putLong(round);
        storage.record(record.toByteArray(), () -> prepare(next));
    }

    private void prepare(Ballot next) {
        if (next.round() != round || !retry.isSet()) {
            return;
        }
        ballot = next;
        host.state("round", round);
        host.note("prepare", "round", round);
        acceptors.forEach(acceptor -> host.send(acceptor, new Prepare(next)));
    }

    /** Records an acceptor's promise, and starts phase 2(a) when a majority has promised. */
    public void promise(NodeId acceptor, Promise answer) {
        Object value = own;
        if (issued || value == null || !answer.ballot().equals(ballot) || !promised.add(acceptor)) {
            return;
        }
        Proposal accepted = answer.accepted();
        if (accepted != null
                && (highestAccepted == null || highestAccepted.ballot().compareTo(accepted.ballot()) < 0)) {
            highestAccepted = accepted;
        }
        if (promised.size() >= quorum) {
            issue(new Proposal(answer.ballot(), rules.valueToPropose(highestAccepted, value)));
        }
    }

    private void issue(Proposal proposal) {
        holds(!issued, "a proposal number has one value");
        issued = true;
        promised.clear();
        highestAccepted = null;
        host.note("proposal-issued", "round", proposal.ballot().round());
        acceptors.forEach(acceptor -> host.send(acceptor, new Accept(proposal)));
    }

    /** The proposer's own value, or null if none. */
    public @Nullable Object wanted() {
        return own;
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.flag(recovered).number(round).value(own).value(ballot).flag(issued).value(highestAccepted);
        into.unordered(promised, Fingerprint::value);
    }
}
