package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.statemachine.LeaderWatch;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;

/**
 * The election timeout, after which a server starts an election (§5.2), and the rule by which it ignores the elections of others
 * (dissertation §4.2.3).
 */
final class Elections {
    private final RaftServer server;
    private final RaftOptions options;
    private final LeaderWatch watch;
    /** Whether this server has refused a candidate with an outdated log since it last stood or heard from a leader. */
    private boolean blocksCandidate;

    Elections(RaftServer server, Host host, Runnable onTimeout) {
        this.server = server;
        options = server.options();
        watch = new LeaderWatch(host, options.electionTimeout(), onTimeout);
    }

    /** Restarts the election timeout with a new random length, so that elections rarely collide (§5.2). */
    void resetTimer() {
        watch.restart();
    }

    /** Starts the election timeout if it is not running. */
    void ensureTimer() {
        watch.ensureRunning();
    }

    boolean isTimerRunning() {
        return watch.isRunning();
    }

    void heardFrom(NodeId leader) {
        blocksCandidate = false;
        watch.heardFrom(leader);
    }

    /** Records that a candidate, which counts this server as a voter, has asked for its vote. */
    void askedBy(long lastLogTerm, long lastLogIndex) {
        blocksCandidate |= !server.rules()
                .isUpToDate(lastLogTerm, lastLogIndex, server.persistent().log());
    }

    /** Behaves as if an unknown leader had sent a heartbeat just now. */
    void heardOfLease() {
        watch.heardOfOne();
    }

    /** Whether this server leads, or has heard from a leader within the minimum election timeout (dissertation §9.6). */
    boolean hearsFromLeader() {
        return server.isLeader() || watch.hearsFromLeader();
    }

    /** Returns the number of the uninterrupted contact with a leader, or the negative term if this server leads; 0 for none. */
    long leaderContact() {
        return server.isLeader() ? -server.currentTerm() : watch.contact();
    }

    /**
     * Whether a candidate is ignored. A removed server may not know of its removal and stand for election: voters that do know
     * ignore it while they hear from a leader, unless the options let them heed it (dissertation §4.2.3). Voters that do not know yet
     * ignore it only with leader stickiness; pre-vote usually keeps such a candidate from starting an election at all.
     */
    boolean ignores(NodeId candidate, RequestVote request) {
        boolean isRemoved = !server.membership().current().isVoter(candidate);
        return (options.leaderStickiness() || (isRemoved && options.membership().ignoresRemoved()))
                && server.rules().sticksToLeader(hearsFromLeader(), request.leadershipTransfer());
    }

    /** Starts an election or, with pre-vote, its preliminary round; not if this server has no vote or cannot persist it. */
    void begin() {
        if (mayBegin()) {
            blocksCandidate = false;
            server.become(options.preVote() ? new PreCandidate(server) : new Candidate(server, false));
        } else {
            resetTimer();
        }
    }

    /** Starts an election that the leader requested, without pre-vote (dissertation §3.10). */
    void beginAtOnce() {
        if (mayBegin()) {
            server.sometimes("a server stands for election because its leader asks it to");
            server.become(new Candidate(server, true));
        }
    }

    /**
     * Whether this server may start an election. Without a vote it may not, unless the configuration that removed it is not known
     * to be committed: then it may be the only server with all entries (dissertation §4.2.2). Its own vote does not count then.
     *
     * <p>The same holds for a learner whose log blocks a candidate. An uncommitted entry has promoted it on that candidate, which may in
     * turn block all other voters.
     */
    private boolean mayBegin() {
        Membership membership = server.membership();
        if (server.persistent().isFailing()) {
            return false;
        }
        if (membership.current().isVoter(server.self())
                || (blocksCandidate && membership.current().contains(server.self()))) {
            return true;
        }
        boolean mayBeNeeded = membership.lastCommitted(server.commitIndex()).isVoter(server.self());
        if (mayBeNeeded) {
            server.sometimes("a server stands for election during its own removal");
        }
        return mayBeNeeded;
    }

    /** Called when this server has become the leader. */
    void won() {
        watch.elected(server.currentTerm());
    }
}
