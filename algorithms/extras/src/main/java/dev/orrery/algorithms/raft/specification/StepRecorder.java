package dev.orrery.algorithms.raft.specification;

import dev.orrery.algorithms.raft.RaftMessage;
import dev.orrery.algorithms.raft.RaftMessage.AppendEntries;
import dev.orrery.algorithms.raft.RaftMessage.RequestVote;
import dev.orrery.algorithms.raft.RaftState;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.trace.Trace;
import dev.orrery.sim.trace.TraceKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A recorder of the Raft servers of a run, in steps of the published specification. It checks nothing; as an invariant, it sees
 * the servers after each event. It reads the trace, so the simulation must keep one.
 */
public final class StepRecorder implements Observer, Invariant {
    private final List<Step> steps = new ArrayList<>();
    private final Map<String, ServerSteps> servers = new LinkedHashMap<>();
    private final Map<Long, SentMessage> messages = new TreeMap<>();
    private @Nullable Simulation simulation;
    private long read;

    /** A message that was sent. */
    record SentMessage(String from, String to, RaftMessage message) {}

    /** The steps so far, in order. */
    public List<Step> steps() {
        return List.copyOf(steps);
    }

    /** The names of all Raft servers so far; none if the system has none. */
    public List<String> servers() {
        return List.copyOf(servers.keySet());
    }

    @Override
    public void enters(Simulation world) {
        simulation = world;
        world.watch(this);
    }

    @Override
    public void role(NodeId node, String role, long at) {
        ServerSteps server = servers.get(node.name());
        if (server != null) {
            server.roleChanged(role);
        }
    }

    @Override
    public String name() {
        return "specification-steps";
    }

    @Override
    public void booted(NodeId node, Process process) {
        if (process instanceof RaftState) {
            servers.computeIfAbsent(node.name(), name -> new ServerSteps(name, steps))
                    .booted();
        }
    }

    @Override
    public @Nullable String afterEvent(NodeId node, Process process) {
        ServerSteps server = servers.get(node.name());
        if (server != null && process instanceof RaftState state) {
            handled(server, state);
        } else {
            recordMessages(read + 1, trace().last());
        }
        return null;
    }

    /** Records the last steps of a server: it may be killed during a handler, when some messages were sent already. */
    @Override
    public @Nullable String ending(NodeId node, Process process) {
        return afterEvent(node, process);
    }

    /**
     * Records the steps of one event in order: those of the network before it, then the received message and the resulting
     * changes, then the sent messages.
     */
    private void handled(ServerSteps server, RaftState state) {
        Trace events = trace();
        long first = read + 1;
        while (first <= events.last() && !events.node(first).equals(server.name())) {
            first++;
        }
        recordMessages(read + 1, first - 1);
        boolean receives = first <= events.last() && events.kind(first) == TraceKind.RECV;
        server.handled(receives ? messages.get(events.message(first)) : null, state, now());
        recordMessages(first, events.last());
    }

    /** Records the messages that were sent, lost or duplicated in a range of events. */
    private void recordMessages(long first, long last) {
        Trace events = trace();
        for (long event = first; event <= last; event++) {
            switch (events.kind(event)) {
                case SEND -> sent(event, events);
                case DROP -> recordFate(Action.DROP_MESSAGE, messages.get(events.message(event)), events.time(event));
                case DUP ->
                    recordFate(Action.DUPLICATE_MESSAGE, messages.get(events.message(event)), events.time(event));
                default -> {}
            }
        }
        read = last;
    }

    /**
     * Records a sent message. Answers are no separate steps: in the specification, they are sent when the request is
     * handled.
     */
    private void sent(long event, Trace events) {
        if (!(events.sent(event) instanceof RaftMessage message)) {
            return;
        }
        SentMessage sent = new SentMessage(events.node(event), events.peer(event), message);
        messages.put(event, sent);
        ServerSteps sender = servers.get(sent.from());
        if (sender != null) {
            switch (message) {
                case RequestVote _ -> sender.write(Action.REQUEST_VOTE, sent.to(), message, events.time(event));
                case AppendEntries _ ->
                    SpecifiedMessages.of(message)
                            .forEach(single ->
                                    sender.write(Action.APPEND_ENTRIES, sent.to(), single, events.time(event)));
                default -> {}
            }
        }
    }

    private void recordFate(Action action, @Nullable SentMessage sent, long at) {
        ServerSteps receiver = sent == null ? null : servers.get(sent.to());
        if (sent != null && receiver != null) {
            SpecifiedMessages.of(sent.message()).forEach(single -> receiver.write(action, sent.from(), single, at));
        }
    }

    private long now() {
        return Objects.requireNonNull(simulation, "the recorder was not added to a simulation")
                .now();
    }

    private Trace trace() {
        Trace trace = Objects.requireNonNull(simulation, "the recorder was not added to a simulation")
                .trace();
        return Objects.requireNonNull(trace, "the recorder needs a trace, but this run keeps none");
    }
}
