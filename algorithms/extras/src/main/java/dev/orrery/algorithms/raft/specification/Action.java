package dev.orrery.algorithms.raft.specification;

/** The actions of the published specification (Ongaro, raft.tla, 2014), and names for changes that it does not have. */
public enum Action {
    /** A server restarts, with the state on its disk. */
    RESTART("Restart"),
    /** A server starts a term as its candidate. */
    TIMEOUT("Timeout"),
    /** A candidate requests the vote of one peer. */
    REQUEST_VOTE("RequestVote"),
    /** A candidate becomes the leader. */
    BECOME_LEADER("BecomeLeader"),
    /** A leader appends one entry to its log. */
    CLIENT_REQUEST("ClientRequest"),
    /** A leader sends one peer at most one entry. */
    APPEND_ENTRIES("AppendEntries"),
    /** A leader advances its commit index. */
    ADVANCE_COMMIT_INDEX("AdvanceCommitIndex"),
    /** A server learns of a later term from a message that it has yet to handle. */
    UPDATE_TERM("UpdateTerm"),
    /** A server grants or refuses a vote. */
    HANDLE_REQUEST_VOTE_REQUEST("HandleRequestVoteRequest"),
    /** A candidate receives a granted or refused vote. */
    HANDLE_REQUEST_VOTE_RESPONSE("HandleRequestVoteResponse"),
    /** A follower rejects entries of an earlier term, or that follow an entry that it lacks. */
    REJECT_APPEND_ENTRIES_REQUEST("RejectAppendEntriesRequest"),
    /** A candidate recognises the leader of its term; it has yet to handle the message. */
    RETURN_TO_FOLLOWER_STATE("ReturnToFollowerState"),
    /** A follower has the entry, and acknowledges it. */
    APPEND_ENTRIES_ALREADY_DONE("AppendEntriesAlreadyDone"),
    /** A follower removes its last entry because of a conflict; it has yet to handle the message. */
    CONFLICT_APPEND_ENTRIES_REQUEST("ConflictAppendEntriesRequest"),
    /** A follower appends the entry; it has yet to acknowledge it. */
    NO_CONFLICT_APPEND_ENTRIES_REQUEST("NoConflictAppendEntriesRequest"),
    /** A leader learns up to which index a follower's log matches its own, or that it does not match. */
    HANDLE_APPEND_ENTRIES_RESPONSE("HandleAppendEntriesResponse"),
    /** A server ignores an answer of an earlier term. */
    DROP_STALE_RESPONSE("DropStaleResponse"),
    /** The network duplicates a message. */
    DUPLICATE_MESSAGE("DuplicateMessage"),
    /** The network loses a message, or the receiver ignores it. */
    DROP_MESSAGE("DropMessage"),

    /** Not in the specification: the leader requests that this follower take over, and sends its commit index. */
    TIMEOUT_NOW("TimeoutNow"),
    /**
     * Not in the specification: a server learns of a later term from a message that the specification lacks, such as the
     * answer to a pre-vote.
     */
    LEARN_TERM("LearnTerm"),
    /** Not in the specification: a leader or candidate steps down by itself. */
    STEP_DOWN("StepDown"),
    /** Not in the specification: a snapshot replaces the first entries of a log. */
    INSTALL_SNAPSHOT("InstallSnapshot"),
    /** Not in the specification: a change that no action explains, which indicates a bug in the server. */
    UNEXPLAINED("Unexplained");

    private final String text;

    Action(String text) {
        this.text = text;
    }

    /** The name in the specification. */
    public String text() {
        return text;
    }

    /** Whether the node of the step is the sender of the message; else it is the receiver. */
    public boolean isSending() {
        return this == REQUEST_VOTE || this == APPEND_ENTRIES;
    }
}
