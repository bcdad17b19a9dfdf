package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftOptions.ReadOptions.ReadMode;
import dev.orrery.algorithms.statemachine.ClientReply;
import dev.orrery.algorithms.statemachine.ClientRequest;
import dev.orrery.algorithms.statemachine.Command;
import dev.orrery.sim.node.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The connections of clients to one server, if each server answers reads from its own state and forwards writes to the leader (Hunt et al., <i>ZooKeeper:
 * Wait-free Coordination for Internet-scale Systems</i>, 2010, §4).
 *
 * <p>A client sees no older state than before: its writes are answered when this server has applied them, and its first request goes through the log, also if
 * it is a read, since the client may have seen more at another server.
 */
final class Connections {
    private final RaftServer server;
    /** By client, the number of the latest command that this server has answered. The next one has another number if the client has asked another server meanwhile. */
    private final Map<NodeId, Long> answered = new TreeMap<>();

    /** By command that is not applied, the client that waits for it. */
    private final Map<Command, NodeId> pending = new LinkedHashMap<>();

    Connections(RaftServer server) {
        this.server = server;
    }

    boolean areUsed() {
        return server.options().reads().mode() == ReadMode.LOCAL;
    }

    /** Serves a request as far as this server does so itself; returns whether it needs nothing of the server's role. */
    boolean serve(NodeId client, ClientRequest request, Role role) {
        NodeId leader = role.leader();
        if (!areUsed() || leader == null) {
            answered.clear();
            pending.clear();
            return false;
        }
        Command command = request.command();
        if (answered.getOrDefault(client, -1L) == command.sequenceNum() - 1 && server.isReadOnly(command)) {
            answered.put(client, command.sequenceNum());
            server.replyFromState(client, command);
            return true;
        }
        pending.put(command, client);
        if (leader.equals(server.self())) {
            return false;
        }
        server.forward(leader, request);
        return true;
    }

    /** Answers the client of a command that was applied, unless this server leads and does so anyway. */
    void applied(Command command, @Nullable Object response) {
        NodeId client = pending.isEmpty() ? null : pending.remove(command);
        if (client != null) {
            answered.put(client, command.sequenceNum());
            if (!server.isLeader()) {
                server.reply(client, ClientReply.ok(command.sequenceNum(), response));
            }
        }
    }
}
