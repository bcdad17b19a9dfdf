package dev.orrery.algorithms.paxos;

import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/** The decisions that safety depends on, as in Paxos Made Simple. A planted bug overrides one of them. */
public class PaxosRules {

    /** Whether an acceptor answers a prepare request: if it has not answered one with a higher number (phase 1(b)). */
    public boolean promises(@Nullable Ballot promised, Ballot ballot) {
        return promised == null || ballot.compareTo(promised) >= 0;
    }

    /** Whether an acceptor accepts: if it has not answered a prepare request with a higher number (phase 2(b), P1a). */
    public boolean accepts(@Nullable Ballot promised, Ballot ballot) {
        return promised == null || ballot.compareTo(promised) >= 0;
    }

    /**
     * Returns an acceptor's promise after it has accepted a proposal: to accept no lower one. §2.2 does not say so for a proposal
     * without a prepare request, but otherwise an acceptor could replace its accepted proposal by a lower one.
     */
    public Ballot promisedByAccepting(@Nullable Ballot promised, Ballot accepted) {
        return accepted;
    }

    /** Returns the value of the highest-numbered proposal in the promises, or the proposer's own if they report none (P2c). */
    public Object valueToPropose(@Nullable Proposal highestAccepted, Object own) {
        return highestAccepted == null ? own : highestAccepted.value();
    }

    /** Whether an acceptor records its promises and accepted proposals in stable storage before it answers (§2.5). */
    public boolean remembers() {
        return true;
    }

    /** Returns a proposer's number for a round; proposers choose theirs from disjoint sets (§2.5). */
    public Ballot ballot(long round, NodeId proposer) {
        return new Ballot(round, proposer);
    }

    /**
     * Whether a replica that has lost its disk votes as if it were new. It must not, since a majority may depend on its forgotten
     * votes (Michael et al., Recovering Shared Objects Without Stable Storage, DISC 2017).
     */
    public boolean votesAfterLosingItsDisk() {
        return false;
    }

    /** Whether a replica requests the chosen values that it has missed, as a learner may (§2.3). */
    public boolean requestsMissedValues() {
        return true;
    }

    /**
     * Whether the last value that a replica has accepted at an instance is the chosen one, once the leader reports that a value was
     * chosen there: only if it was accepted from this leader, which proposes one value per instance.
     *
     * @param accepted the number of the accepted proposal
     * @param leader the number under which the leader leads
     */
    public boolean isChosenValue(Ballot accepted, Ballot leader) {
        return accepted.equals(leader);
    }
}
