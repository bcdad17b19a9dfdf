package dev.orrery.algorithms.paxos.multi;

import dev.orrery.algorithms.paxos.Ballot;
import dev.orrery.algorithms.paxos.Proposal;
import dev.orrery.algorithms.statemachine.Replica;
import org.jspecify.annotations.Nullable;

/** A read-only view of a server, for invariants. */
public interface MultiPaxosState extends Replica {
    /** Whether it is an acceptor; a server that has lost its disk is only a learner. */
    boolean isAcceptor();

    /** The highest number that it has promised as an acceptor, or null if none; possibly not durable yet. */
    @Nullable
    Ballot promised();

    /** The number under which it leads, or null if it does not. */
    @Nullable
    Ballot leads();

    /** The accepted and learned values, possibly not durable yet. */
    InstanceView instances();

    /** The announcements and requests of this incarnation. */
    Journal journal();

    /** The quorum sizes of both phases. */
    Quorums quorums();

    @Override
    default long currentTerm() {
        Ballot promised = promised();
        return promised == null ? 0 : promised.round();
    }

    @Override
    default long firstIndex() {
        return instances().firstInstance();
    }

    @Override
    default long lastIndex() {
        return instances().lastInstance();
    }

    @Override
    default long commitIndex() {
        return instances().chosenThrough();
    }

    /** A read-only view of a server's instances. The first one is 1. */
    public interface InstanceView {
        /** The first instance that was not discarded; those before it are chosen and included in a snapshot. */
        long firstInstance();

        /** The last instance with an accepted or learned value, 0 if there is none. */
        long lastInstance();

        /** The last instance up to which all values are known to be chosen. */
        long chosenThrough();

        /**
         * Returns the last accepted or learned proposal of an instance.
         *
         * @param instance at least {@link #firstInstance}
         * @return null if there is none
         */
        @Nullable
        Proposal proposal(long instance);
    }
}
