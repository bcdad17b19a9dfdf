package dev.orrery.algorithms.paxos;

import dev.orrery.sim.explore.Fingerprint;
import dev.orrery.sim.explore.Fingerprinted;
import dev.orrery.sim.node.NodeId;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A learner (§2.3): a value is chosen when a majority of the acceptors has accepted the same proposal with it. For each acceptor
 * the highest-numbered proposal counts, since lower ones are delayed messages.
 */
public final class Learner implements Fingerprinted {
    private final int quorum;
    private final Map<NodeId, Proposal> accepted = new TreeMap<>();
    private @Nullable Object learned;

    /**
     * Creates a learner.
     *
     * @param quorum the number of acceptors that choose a value
     */
    public Learner(int quorum) {
        this.quorum = quorum;
    }

    /**
     * Records that an acceptor has accepted a proposal.
     *
     * @return whether this made the chosen value known
     */
    public boolean accepted(NodeId acceptor, Proposal proposal) {
        if (learned != null) {
            return false;
        }
        Proposal before = accepted.get(acceptor);
        if (before == null || before.ballot().compareTo(proposal.ballot()) < 0) {
            accepted.put(acceptor, proposal);
        }
        long votes = accepted.values().stream().filter(proposal::equals).count();
        if (votes < quorum) {
            return false;
        }
        learned = proposal.value();
        accepted.clear();
        return true;
    }

    /** Whether an acceptor's answer is still needed: no value is known to be chosen, and this acceptor has not answered. */
    public boolean lacks(NodeId acceptor) {
        return learned == null && !accepted.containsKey(acceptor);
    }

    /** The chosen value, or null if it is not known. */
    public @Nullable Object learned() {
        return learned;
    }

    @Override
    public void fingerprint(Fingerprint into) {
        into.value(learned).map(accepted);
    }
}
