package dev.orrery.algorithms.transaction.commit;

import dev.orrery.sim.node.Message;
import java.util.List;

/** The messages of Paxos Commit. There is an instance of Paxos for each resource manager, which decides about its vote. */
sealed interface CommitMessage extends Message {

    /**
     * The value of an instance.
     *
     * @param manager the resource manager, by its place
     * @param ballot the ballot in which it was proposed; the manager itself proposes in ballot 0
     */
    record Vote(int manager, long ballot, boolean isPrepared) {}

    /** The request of the first manager to commit, with its own vote for the leader's acceptor. */
    record BeginCommit(Vote vote) implements CommitMessage {}

    /** The leader's request to the other managers to prepare. */
    record Prepare() implements CommitMessage {}

    /** The proposal of values to an acceptor (phase 2a). */
    record Propose(long ballot, List<Vote> votes) implements CommitMessage {
        /** Keeps a copy of the list. */
        public Propose {
            votes = List.copyOf(votes);
        }
    }

    /** An acceptor's report that it has accepted a value for each instance in a ballot (phase 2b). */
    record Accepted(long ballot, List<Vote> votes) implements CommitMessage {
        /** Keeps a copy of the list. */
        public Accepted {
            votes = List.copyOf(votes);
        }
    }

    /** The question of a new leader for all accepted values (phase 1a). */
    record Collect(long ballot) implements CommitMessage {}

    /** The values that an acceptor has accepted; it ignores earlier ballots from now on (phase 1b). */
    record Promise(long ballot, List<Vote> votes) implements CommitMessage {
        /** Keeps a copy of the list. */
        public Promise {
            votes = List.copyOf(votes);
        }
    }

    /** The outcome of the transaction. */
    record Outcome(boolean isCommitted) implements CommitMessage {}
}
