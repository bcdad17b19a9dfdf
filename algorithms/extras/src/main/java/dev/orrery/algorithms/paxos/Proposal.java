package dev.orrery.algorithms.paxos;

/**
 * A numbered proposal.
 *
 * @param ballot its number
 * @param value the proposed value
 */
public record Proposal(Ballot ballot, Object value) {}
