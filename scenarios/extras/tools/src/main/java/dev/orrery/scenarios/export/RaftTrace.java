package dev.orrery.scenarios.export;

import dev.orrery.algorithms.raft.Entry;
import dev.orrery.algorithms.raft.RaftMessage;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntriesReply;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftMessage.RequestVoteReply;
import dev.orrery.algorithms.raft.specification.ServerVars;
import dev.orrery.algorithms.raft.specification.Step;
import dev.orrery.algorithms.raft.specification.StepRecorder;
import dev.orrery.sim.Observer;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of a run of Raft. Steps, messages and variables are those of the published specification. */
final class RaftTrace implements TlaTrace {
    private static final String TERMS = """
            \\* Actions, messages and variables are those of raft.tla (Ongaro, 2014). A log is represented by its length;
            \\* commands are numbered in the order of their appearance, the no-op at the beginning of each term is 0.
            EXTENDS Integers, Sequences

            Server == {%s}

            """;

    private final StepRecorder recorder = new StepRecorder();
    private final Map<Object, Integer> values = new LinkedHashMap<>();

    @Override
    public Observer recorder() {
        return recorder;
    }

    @Override
    public boolean isRecorded() {
        return !recorder.servers().isEmpty();
    }

    @Override
    public void write(ExportedRun run, Writer out) throws IOException {
        out.write(
                TlaText.head("RaftTrace", "A run of Raft", run, recorder.steps().size()));
        out.write(TERMS.replace("%s", TlaText.strings(recorder.servers())));
        TlaText.writeSequence("Trace", recorder.steps(), this::text, out);
        out.write(TlaText.END);
    }

    private String text(Step step) {
        StringBuilder out = new StringBuilder();
        ServerVars after = step.after();
        out.append("[action |-> \"" + step.action().text() + "\", node |-> \"" + step.node() + "\", peer |-> \""
                + orNil(step.peer()) + "\"");
        if (step.message() != null) {
            boolean sends = step.action().isSending();
            String source = sends ? step.node() : orNil(step.peer());
            String destination = sends ? orNil(step.peer()) : step.node();
            out.append(", m |-> [" + message(step.message()) + ", msource |-> \"" + source + "\", mdest |-> \""
                    + destination + "\"]");
        }
        if (step.entry() != null) {
            out.append(", value |-> " + value(step.entry()));
        }
        out.append(", currentTerm |-> " + after.currentTerm() + ", state |-> \""
                + after.state().text() + "\", votedFor |-> \"" + orNil(after.votedFor()) + "\", logLength |-> "
                + after.logLength() + ", commitIndex |-> " + after.commitIndex() + ", time |-> \""
                + Durations.format(step.at()) + "\"]");
        return out.toString();
    }

    private String message(RaftMessage message) {
        return switch (message) {
            case RequestVote request ->
                head("RequestVoteRequest", message) + ", mlastLogTerm |-> " + request.lastLogTerm()
                        + ", mlastLogIndex |-> " + request.lastLogIndex();
            case RequestVoteReply reply ->
                head("RequestVoteResponse", message) + ", mvoteGranted |-> " + bool(reply.voteGranted());
            case AppendEntries request ->
                head("AppendEntriesRequest", message) + ", mprevLogIndex |-> " + request.prevLogIndex()
                        + ", mprevLogTerm |-> " + request.prevLogTerm() + ", mentries |-> <<"
                        + request.entries().stream().map(this::entry).collect(Collectors.joining(", "))
                        + ">>, mcommitIndex |-> " + request.leaderCommit();
            case AppendEntriesReply reply ->
                head("AppendEntriesResponse", message) + ", msuccess |-> " + bool(reply.success())
                        + ", mmatchIndex |-> " + (reply.success() ? reply.index() : 0);
            case RaftMessage.RequestPreVote _,
                    RaftMessage.RequestPreVoteReply _,
                    RaftMessage.TimeoutNow _,
                    RaftMessage.InstallSnapshot _,
                    RaftMessage.InstallSnapshotReply _ ->
                head(message.getClass().getSimpleName(), message);
        };
    }

    private static String head(String type, RaftMessage message) {
        return "mtype |-> \"" + type + "\", mterm |-> " + message.term();
    }

    private String entry(Entry entry) {
        return "[term |-> " + entry.term() + ", value |-> " + value(entry) + "]";
    }

    /** Returns the number of a command or configuration; a specification only compares them. */
    private int value(Entry entry) {
        Object value = entry.command() == null ? entry.configuration() : entry.command();
        return value == null ? 0 : values.computeIfAbsent(value, next -> values.size() + 1);
    }

    private static String bool(boolean value) {
        return value ? "TRUE" : "FALSE";
    }

    private static String orNil(@Nullable String name) {
        return name == null ? "Nil" : name;
    }
}
