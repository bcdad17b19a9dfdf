package dev.orrery.algorithms.paxos;

import dev.orrery.algorithms.encoding.ByteReader;
import dev.orrery.algorithms.encoding.ByteWriter;
import dev.orrery.sim.node.NodeId;

/**
 * The number of a proposal, ordered by round and then by proposer, so that different proposers choose their numbers from disjoint
 * sets (Paxos Made Simple §2.5).
 *
 * @param round from 1; greater for each new attempt
 * @param proposer the proposer that uses it
 */
public record Ballot(long round, NodeId proposer) implements Comparable<Ballot> {
    @Override
    public int compareTo(Ballot other) {
        int rounds = Long.compare(round, other.round);
        return rounds == 0 ? proposer.compareTo(other.proposer) : rounds;
    }

    /** Writes it to bytes. */
    public void writeTo(ByteWriter out) {
        out.putLong(round);
        out.putNode(proposer);
    }

    /** Reads what {@link #writeTo} wrote. */
    public static Ballot readFrom(ByteReader in) {
        return new Ballot(in.getLong(), in.getNode());
    }

    /** Returns round and proposer, such as {@code 2.n1}. */
    @Override
    public String toString() {
        return round + "." + proposer;
    }
}
