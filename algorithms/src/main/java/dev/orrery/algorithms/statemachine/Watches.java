package dev.orrery.algorithms.statemachine;

import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.workload.control.Watchers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The clients that one server tells of changes, as with the blocking queries of Consul. A client sends the value that it knows; the server answers
 * as soon as its own copy has another one, and after a while in any case. It need not be the leader, so a server that is cut off answers that nothing
 * has changed.
 */
public final class Watches {
    private final Host host;
    private final Server server;
    /** By session, the latest request that waits. */
    private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

    private record Waiting(NodeId client, Command command) {}

    /** The server that has the data. */
    public interface Server {
        /** Returns its present answer to a command. */
        @Nullable
        Object answer(Command command);

        /** Returns whether it knows a leader. */
        boolean hasLeader();

        /** Answers a client. */
        void reply(NodeId client, ClientReply reply);
    }

    /** Creates the watches of a server without clients. */
    public Watches(Host host, Server server) {
        this.host = host;
        this.server = server;
    }

    /** Takes a request, if it is one to watch a key. */
    public boolean take(NodeId client, Command command) {
        if (!command.f().equals(Watchers.WATCH)) {
            return false;
        }
        Waiting request = new Waiting(client, command);
        if (needsLeader(command) && !server.hasLeader()) {
            server.reply(client, ClientReply.notLeader(command.sequenceNum(), null));
        } else if (!answerIfChanged(request)) {
            waiting.merge(
                    command.clientId(),
                    request,
                    (known, received) -> known.command().sequenceNum() > command.sequenceNum() ? known : received);
            host.after("watch", Watchers.WAIT_NANOS, () -> {
                if (waiting.remove(command.clientId(), request)) {
                    answer(request);
                }
            });
        }
        return true;
    }

    private static boolean needsLeader(Command command) {
        return command.value() instanceof List<?> terms && Boolean.TRUE.equals(terms.get(1));
    }

    private boolean answerIfChanged(Waiting request) {
        Object known = request.command().value() instanceof List<?> terms ? terms.get(0) : null;
        boolean isChanged = !Objects.equals(known, server.answer(request.command()));
        if (isChanged) {
            answer(request);
        }
        return isChanged;
    }

    private void answer(Waiting request) {
        Command command = request.command();
        server.reply(request.client(), ClientReply.ok(command.sequenceNum(), server.answer(command)));
    }

    /** Answers the clients that watch what a command has changed; null stands for everything. */
    public void changed(@Nullable Command by) {
        if (!waiting.isEmpty()) {
            waiting.values()
                    .removeIf(request -> (by == null
                                    || Objects.equals(
                                            by.key(), request.command().key()))
                            && answerIfChanged(request));
        }
    }

    /** Sends the clients away that want a server with a leader. */
    public void leaderLost() {
        waiting.values().removeIf(request -> {
            Command command = request.command();
            if (needsLeader(command)) {
                server.reply(request.client(), ClientReply.notLeader(command.sequenceNum(), null));
            }
            return needsLeader(command);
        });
    }
}
