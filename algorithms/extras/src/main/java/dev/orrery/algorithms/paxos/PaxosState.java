package dev.orrery.algorithms.paxos;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** A read-only view of a node of single-decree Paxos, for invariants. */
public interface PaxosState {
    /** The acceptor's state as last announced to other nodes; null if the node is not an acceptor, or is recovering. */
    @Nullable
    AcceptorState acceptor();

    /** The accepted proposals that the acceptor has recovered or announced since it booted, in order. One sync may let it announce several. */
    Collection<Proposal> votes();

    /** The number of acceptors that choose a value. */
    int quorum();

    /** The proposer's own value; null if none. */
    @Nullable
    Object proposing();

    /** The value that the learner knows to be chosen, or null. */
    @Nullable
    Object learned();
}
