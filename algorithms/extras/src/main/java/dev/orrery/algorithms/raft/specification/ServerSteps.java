package dev.orrery.algorithms.raft.specification;

import dev.orrery.algorithms.raft.LogView;
import dev.orrery.algorithms.raft.RaftMessage;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshot;
import dev.orrery.algorithms.raft.RaftMessage.InstallSnapshotReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestPreVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestPreVoteReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.raft.RaftMessage.TimeoutNow;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.algorithms.raft.specification.ServerVars.State;
import dev.orrery.algorithms.raft.specification.StepRecorder.SentMessage;
import dev.orrery.sim.node.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of one server. The changes made by a handler are divided into steps, given the previous state, the current state
 * and the handled message. If the message does not explain them, the last step has the actual state nevertheless.
 */
final class ServerSteps {
    private final String name;
    private final List<Step> steps;
    private ServerVars vars = ServerVars.INITIAL;
    /** The current state, to which the steps of a handler lead. */
    private ServerVars now = ServerVars.INITIAL;

    private State role = State.FOLLOWER;
    private boolean recovering;
    private long truncations;
    private long at;

    ServerSteps(String name, List<Step> steps) {
        this.name = name;
        this.steps = steps;
    }

    String name() {
        return name;
    }

    void booted() {
        recovering = true;
        role = State.FOLLOWER;
        truncations = 0;
    }

    /** Updates the role. A pre-candidate keeps its previous one. */
    void roleChanged(String newRole) {
        switch (newRole) {
            case "leader" -> role = State.LEADER;
            case "candidate" -> role = State.CANDIDATE;
            case "follower" -> role = State.FOLLOWER;
            default -> {}
        }
    }

    /** Adds a step without a change of state. */
    void write(Action action, @Nullable String peer, @Nullable RaftMessage message, long when) {
        steps.add(new Step(action, name, peer, message, null, vars, when));
    }

    private void write(Action action, @Nullable String peer, @Nullable RaftMessage message, ServerVars after) {
        vars = after;
        write(action, peer, message, at);
    }

    /** Adds the steps of an event of this server, perhaps the receipt of a message. */
    void handled(@Nullable SentMessage received, RaftState server, long when) {
        at = when;
        if (!server.isRunning()) {
            ignore(received);
            return;
        }
        now = varsOf(server);
        if (recovering) {
            recovering = false;
            if (!now.equals(ServerVars.INITIAL) || !vars.equals(ServerVars.INITIAL)) {
                write(Action.RESTART, null, null, now);
            }
        } else if (received != null) {
            receive(received, server.log());
        }
        truncations = server.log().truncations();
        addSpontaneousSteps(server.log());
    }

    private ServerVars varsOf(RaftState server) {
        NodeId vote = server.votedFor();
        return new ServerVars(
                server.currentTerm(),
                role,
                vote == null ? null : vote.name(),
                server.log().lastIndex(),
                server.commitIndex());
    }

    /** Adds a lost message, which is how the specification treats an ignored one. */
    private void ignore(@Nullable SentMessage received) {
        if (received != null) {
            SpecifiedMessages.of(received.message())
                    .forEach(single -> write(Action.DROP_MESSAGE, received.from(), single, at));
        }
    }

    private void receive(SentMessage sent, LogView log) {
        RaftMessage message = sent.message();
        if (message.term() > vars.currentTerm() && !(message instanceof RequestPreVote)) {
            if (now.currentTerm() < message.term()) {
                ignore(sent);
                return;
            }
            ServerVars later = vars.inTerm(message.term(), State.FOLLOWER, null);
            if (isSpecified(message)) {
                write(Action.UPDATE_TERM, sent.from(), SpecifiedMessages.firstOf(message), later);
            } else {
                write(Action.LEARN_TERM, sent.from(), null, later);
            }
        }
        switch (message) {
            case AppendEntries request -> appendEntries(sent.from(), request, log);
            case TimeoutNow _ -> write(Action.TIMEOUT_NOW, sent.from(), message, vars.committed(now.commitIndex()));
            case RequestVote _ ->
                write(Action.HANDLE_REQUEST_VOTE_REQUEST, sent.from(), message, vars.votedFor(now.votedFor()));
            case RequestVoteReply _ -> response(Action.HANDLE_REQUEST_VOTE_RESPONSE, sent);
            case AppendEntriesReply _ -> response(Action.HANDLE_APPEND_ENTRIES_RESPONSE, sent);
            case RequestPreVote _, RequestPreVoteReply _, InstallSnapshot _, InstallSnapshotReply _ -> {}
        }
    }

    private static boolean isSpecified(RaftMessage message) {
        return message instanceof AppendEntries
                || message instanceof AppendEntriesReply
                || message instanceof RequestVote
                || message instanceof RequestVoteReply;
    }

    private void response(Action action, SentMessage sent) {
        boolean stale = sent.message().term() < vars.currentTerm();
        write(stale ? Action.DROP_STALE_RESPONSE : action, sent.from(), sent.message(), vars);
    }

    private void appendEntries(String leader, AppendEntries request, LogView log) {
        if (request.term() == vars.currentTerm() && vars.state() == State.CANDIDATE && now.state() == State.FOLLOWER) {
            write(Action.RETURN_TO_FOLLOWER_STATE, leader, SpecifiedMessages.firstOf(request), vars.as(State.FOLLOWER));
        }
        boolean conflicts = log.truncations() != truncations;
        boolean accepted = conflicts
                || now.logLength() != vars.logLength()
                || (request.term() == vars.currentTerm() && log.matches(request.prevLogIndex(), request.prevLogTerm()));
        long kept = conflicts ? log.truncatedTo() : vars.logLength();
        for (RaftMessage single : SpecifiedMessages.of(request)) {
            if (accepted) {
                accept(leader, (AppendEntries) single, kept);
            } else {
                write(Action.REJECT_APPEND_ENTRIES_REQUEST, leader, single, vars);
            }
        }
        if (accepted && now.state() == State.FOLLOWER && now.commitIndex() != vars.commitIndex()) {
            // The commit index is not that of the message, so the last step gets the actual one.
            Step last = steps.remove(steps.size() - 1);
            write(last.action(), leader, last.message(), vars.committed(now.commitIndex()));
        }
    }

    /** Handles a message with at most one entry: removes conflicting entries, appends the new one, and acknowledges it. */
    private void accept(String leader, AppendEntries single, long kept) {
        long index = single.prevLogIndex() + single.entries().size();
        if (index > kept && !single.entries().isEmpty()) {
            while (vars.logLength() >= index) {
                write(Action.CONFLICT_APPEND_ENTRIES_REQUEST, leader, single, vars.withLog(vars.logLength() - 1));
            }
            write(Action.NO_CONFLICT_APPEND_ENTRIES_REQUEST, leader, single, vars.withLog(vars.logLength() + 1));
        }
        long committed = Math.max(vars.commitIndex(), Math.min(single.leaderCommit(), now.commitIndex()));
        write(Action.APPEND_ENTRIES_ALREADY_DONE, leader, single, vars.committed(committed));
    }

    /** Adds the changes that are not caused by the handled message. */
    private void addSpontaneousSteps(LogView log) {
        if (now.currentTerm() > vars.currentTerm()) {
            write(Action.TIMEOUT, null, null, vars.inTerm(vars.currentTerm() + 1, State.CANDIDATE, now.votedFor()));
        }
        if (now.state() == State.LEADER && vars.state() != State.LEADER) {
            write(Action.BECOME_LEADER, null, null, vars.as(State.LEADER));
        }
        while (now.state() == State.LEADER && vars.logLength() < now.logLength()) {
            vars = vars.withLog(vars.logLength() + 1);
            steps.add(new Step(Action.CLIENT_REQUEST, name, null, null, log.entry(vars.logLength()), vars, at));
        }
        if (now.state() == State.LEADER && vars.commitIndex() < now.commitIndex()) {
            write(Action.ADVANCE_COMMIT_INDEX, null, null, vars.committed(now.commitIndex()));
        }
        if (now.state() == State.FOLLOWER && vars.state() != State.FOLLOWER) {
            write(Action.STEP_DOWN, null, null, vars.as(State.FOLLOWER));
        }
        if (!now.equals(vars)) {
            boolean installed =
                    now.withLog(vars.logLength()).committed(vars.commitIndex()).equals(vars)
                            && now.commitIndex() > vars.commitIndex()
                            && log.firstIndex() == now.commitIndex() + 1;
            write(installed ? Action.INSTALL_SNAPSHOT : Action.UNEXPLAINED, null, null, now);
        }
    }
}
