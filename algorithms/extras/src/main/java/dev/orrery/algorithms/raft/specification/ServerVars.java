package dev.orrery.algorithms.raft.specification;

import org.jspecify.annotations.Nullable;

/**
 * The variables of a server in the specification, except that its log is reduced to its length.
 *
 * @param currentTerm 0 at first
 * @param state its role
 * @param votedFor the candidate that got its vote in this term, or null
 * @param logLength the number of entries in its log, including those in a snapshot
 * @param commitIndex the last entry that it knows to be committed
 */
public record ServerVars(
        long currentTerm, State state, @Nullable String votedFor, long logLength, long commitIndex) {
    /** The state of a new server. */
    static final ServerVars INITIAL = new ServerVars(0, State.FOLLOWER, null, 0, 0);

    /** The roles of servers. A pre-candidate keeps its previous one. */
    public enum State {
        /** It answers leaders and candidates. */
        FOLLOWER("Follower"),
        /** It requests votes. */
        CANDIDATE("Candidate"),
        /** It appends and commits entries. */
        LEADER("Leader");

        private final String text;

        State(String text) {
            this.text = text;
        }

        /** The name in the specification. */
        public String text() {
            return text;
        }
    }

    ServerVars inTerm(long term, State as, @Nullable String vote) {
        return new ServerVars(term, as, vote, logLength, commitIndex);
    }

    ServerVars as(State other) {
        return new ServerVars(currentTerm, other, votedFor, logLength, commitIndex);
    }

    ServerVars votedFor(@Nullable String candidate) {
        return new ServerVars(currentTerm, state, candidate, logLength, commitIndex);
    }

    ServerVars withLog(long length) {
        return new ServerVars(currentTerm, state, votedFor, length, commitIndex);
    }

    ServerVars committed(long index) {
        return new ServerVars(currentTerm, state, votedFor, logLength, index);
    }
}
