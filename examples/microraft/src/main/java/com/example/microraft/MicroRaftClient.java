package com.example.microraft;

import com.example.microraft.MicroRaftServer.Outcome;
import com.example.microraft.MicroRaftServer.Request;
import com.example.microraft.MicroRaftServer.Result;
import dev.orrery.sim.connection.Connection;
import dev.orrery.sim.connection.Connections;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import dev.orrery.sim.system.Client;
import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client that is connected to one server after the other, until one is the leader. */
final class MicroRaftClient implements Client, Connection.Listener {
    private static final long PAUSE_NANOS = 50_000_000;

    private final List<NodeId> servers;
    private final Connections connections;
    private final Timer timeout;
    private final Timer retry;
    private int server;
    /** Null while the client changes servers. */
    private @Nullable Connection connection;

    private @Nullable Request request;
    private @Nullable Completion completion;

    MicroRaftClient(Host host, List<NodeId> servers) {
        this.servers = servers;
        this.connections = new Connections(host, opened -> this);
        this.timeout = host.timer("timeout", () -> leave("no answer"));
        this.retry = host.timer("retry", this::send);
    }

    @Override
    public void invoke(Invocation invocation, long timeoutNanos, Completion result) {
        request = new Request(invocation);
        completion = result;
        timeout.set(timeoutNanos);
        send();
    }

    private void send() {
        if (connection == null) {
            connection = connections.connect(servers.get(server), this);
        }
        if (request != null) {
            connection.send(request);
        }
    }

    @Override
    public void receive(NodeId from, Message message) {
        connections.receive(from, message);
    }

    @Override
    public void refused(NodeId to, Message message) {
        connections.refused(message);
    }

    @Override
    public void received(Message message) {
        Outcome outcome = (Outcome) message;
        if (outcome.result() == Result.DONE && completion != null) {
            Completion done = completion;
            forget();
            done.ok(outcome.value());
        } else if (outcome.result() == Result.REFUSED) {
            changeServer();
            retry.set(PAUSE_NANOS);
        } else {
            leave("the leader changed");
        }
    }

    @Override
    public void broken() {
        leave("the connection is broken");
    }

    /** Gives an operation up. It certainly has no effect if all servers that got it have refused it. */
    private void leave(String why) {
        boolean refused = retry.isSet();
        Completion left = completion;
        changeServer();
        forget();
        if (left != null && refused) {
            left.fail(why);
        } else if (left != null) {
            left.info(why);
        }
    }

    private void changeServer() {
        if (connection != null) {
            connection.reset();
            connection = null;
        }
        server = (server + 1) % servers.size();
    }

    private void forget() {
        timeout.cancel();
        retry.cancel();
        request = null;
        completion = null;
    }
}
