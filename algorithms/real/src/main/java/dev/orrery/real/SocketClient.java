package dev.orrery.real;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Client;

/** A client whose messages all belong to its TCP connections. */
abstract class SocketClient implements Client {
    private final Sockets<?> sockets;

    SocketClient(Sockets<?> sockets) {
        this.sockets = sockets;
    }

    @Override
    public final void receive(NodeId from, Message message) {
        sockets.receive(from, message);
    }

    @Override
    public final void refused(NodeId to, Message message) {
        sockets.refused(to, message);
    }
}
