package dev.orrery.algorithms.raft.group;

import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.statemachine.StateMachine;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A member of a Raft group, with a service that runs while it leads. Each term that it leads has a service object of its own, which begins when the
 * server is elected and ends when it no longer leads. The service can put commands of its own into the log.
 *
 * @param <S> the type of the service
 */
public final class GroupMember<S extends GroupMember.Service> {
    private static final long RETRY_NANOS = 50_000_000;

    private final Host host;
    private final RaftServer raft;
    private final Function<OwnCommands, S> services;
    private final Queue<ClientReply> replies = new ArrayDeque<>();
    private final Timer raftChanged;
    private @Nullable Term current;

    /** The work of a leader during one term. */
    public interface Service {
        /** Called once, when the server has been elected. It may not have applied all entries of earlier leaders yet. */
        void begin();

        /** Called once, when the server no longer leads. */
        void end();
    }

    /** The commands of a leader to its own group. */
    public interface OwnCommands {
        /** The name of the command of {@link #confirm}. If the state machine says that it only reads, nothing is written for it. */
        String CONFIRM = "confirm";

        /** Returns the term of the leader. */
        long term();

        /**
         * Appends a command to the log. Commands are applied in the order in which they were proposed.
         *
         * @param then called with the state machine's answer when the command was applied; never, if this server no longer leads
         */
        void propose(String f, @Nullable Object key, @Nullable Object value, Consumer<@Nullable Object> then);

        /** Appends a command to the log immediately, or drops it if the log accepts no commands, as during a leadership transfer. */
        void proposeOrDrop(String f, @Nullable Object key, @Nullable Object value);

        /** Runs an action when a majority has confirmed that this server still led at the time of this call; otherwise never. */
        default void confirm(Runnable then) {
            propose(CONFIRM, null, null, answer -> then.run());
        }
    }

    /**
     * Creates a member. Its {@link #raft} is the process to boot.
     *
     * @param effects notified of each applied command
     * @param services creates the service of a new term
     */
    public GroupMember(
            Host host,
            List<NodeId> members,
            RaftOptions options,
            RaftRules rules,
            StateMachine stateMachine,
            EffectListener effects,
            Function<OwnCommands, S> services) {
        this.host = host;
        this.services = services;
        raftChanged = host.timer("raft-changed", this::followRaft);
        raft = new RaftServer(new RaftHost(host), members, options, rules, stateMachine, effects);
    }

    /** The host of the Raft server. Its answers to the commands of this server need no message. */
    private final class RaftHost extends ForwardingHost {
        RaftHost(Host host) {
            super(host);
        }

        @Override
        public void send(NodeId to, Message message) {
            if (message instanceof ClientReply reply && to.equals(host.self())) {
                if (current != null && reply.status() != ClientReply.Status.OK) {
                    // Other events may run before the reply is handled, and their commands must not overtake this one.
                    current.firstRefused = Math.min(current.firstRefused, reply.sequenceNum());
                }
                replies.add(reply);
                raftChanged.set(0);
            } else {
                host.send(to, message);
            }
        }

        @Override
        public void role(String role) {
            host.role(role);
            raftChanged.set(0);
        }
    }

    private void followRaft() {
        while (!replies.isEmpty()) {
            ClientReply reply = replies.remove();
            if (current != null) {
                current.answered(reply);
            }
        }
        if (current != null && current.isOver()) {
            S ended = current.service;
            current = null;
            ended.end();
        }
        if (current == null && raft.isRunning() && raft.isLeader()) {
            current = new Term();
            current.service.begin();
        }
    }

    /** Returns the Raft server. */
    public RaftServer raft() {
        return raft;
    }

    /** Returns the service of the current term if this server leads; otherwise null. */
    public @Nullable S service() {
        return current == null || current.isOver() ? null : current.service;
    }

    private record Proposal(ClientRequest request, Consumer<@Nullable Object> then) {}

    /** A term that this server leads. */
    private final class Term implements OwnCommands {
        private final long number = raft.currentTerm();
        private final long session = host.random().next();
        private final Timer repeat = host.timer("repeat-commands", this::repeatRefused);
        /** By sequence number, the commands that were not applied yet. */
        private final NavigableMap<Long, Proposal> unanswered = new TreeMap<>();

        private long sequenceNum;
        /** The number of the first refused command. Those after it wait, so that they keep their order. */
        private long firstRefused = Long.MAX_VALUE;

        private final S service = services.apply(this);

        boolean isOver() {
            return !raft.isRunning() || !raft.isLeader() || raft.currentTerm() != number;
        }

        @Override
        public long term() {
            return number;
        }

        @Override
        public void propose(String f, @Nullable Object key, @Nullable Object value, Consumer<@Nullable Object> then) {
            Proposal proposal =
                    new Proposal(new ClientRequest(new Command(session, ++sequenceNum, f, key, value)), then);
            unanswered.put(sequenceNum, proposal);
            if (acceptsCommands()) {
                raft.receive(host.self(), proposal.request());
            }
        }

        @Override
        public void proposeOrDrop(String f, @Nullable Object key, @Nullable Object value) {
            if (acceptsCommands()) {
                raft.receive(host.self(), new ClientRequest(new Command(session, ++sequenceNum, f, key, value)));
            }
        }

        private boolean acceptsCommands() {
            return firstRefused == Long.MAX_VALUE && !isOver();
        }

        void answered(ClientReply reply) {
            if (reply.status() == ClientReply.Status.OK) {
                Proposal applied = unanswered.remove(reply.sequenceNum());
                if (applied != null) {
                    applied.then().accept(reply.response());
                }
            } else if (!isOver()) {
                // While leadership is transferred, the log takes no commands.
                repeat.set(RETRY_NANOS);
            }
        }

        private void repeatRefused() {
            if (!isOver()) {
                long from = firstRefused;
                firstRefused = Long.MAX_VALUE;
                unanswered.tailMap(from, true).values().forEach(each -> raft.receive(host.self(), each.request()));
            }
        }
    }
}
