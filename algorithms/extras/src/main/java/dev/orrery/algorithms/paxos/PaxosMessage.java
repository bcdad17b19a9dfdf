package dev.orrery.algorithms.paxos;

import dev.orrery.sim.node.Message;
import org.jspecify.annotations.Nullable;

/** The messages of single-decree Paxos, with the paper's names for the phases. */
public sealed interface PaxosMessage extends Message {
    /**
     * A client's request to get a value chosen, answered with {@link Chosen}.
     *
     * @param number of the client's request
     * @param value the client's proposal
     */
    record Propose(long number, Object value) implements PaxosMessage {}

    /**
     * A proposer's answer to a {@link Propose}.
     *
     * @param number of the client's request
     * @param value the chosen one, not necessarily the client's
     */
    record Chosen(long number, Object value) implements PaxosMessage {}

    /**
     * Phase 1(a): requests a promise to accept no more proposals with lower numbers, and the proposal that the acceptor accepted
     * last.
     */
    record Prepare(Ballot ballot) implements PaxosMessage {}

    /**
     * Phase 1(b): the promise.
     *
     * @param ballot that of the prepare request
     * @param accepted the proposal with the highest number that the acceptor has accepted, or null if none
     */
    record Promise(Ballot ballot, @Nullable Proposal accepted) implements PaxosMessage {}

    /** Phase 2(a): requests the acceptance of a proposal. */
    record Accept(Proposal proposal) implements PaxosMessage {}

    /** Phase 2(b), and §2.3: informs a learner that the acceptor has accepted a proposal. */
    record Accepted(Proposal proposal) implements PaxosMessage {}
}
