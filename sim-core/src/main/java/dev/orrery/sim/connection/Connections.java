package dev.orrery.sim.connection;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.connection.Connection.Listener;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one process. The process must pass each incoming message to {@link #receive}.
 *
 * <pre>{@code
 * Connections connections = new Connections(host, connection -> message -> connection.send(responseTo(message)));
 *
 * public void receive(NodeId from, Message message) {
 *     connections.receive(from, message);
 * }
 * }</pre>
 */
@API(status = STABLE, since = "0.2.0")
public final class Connections {
    final Host host;
    private final Function<Connection, Listener> acceptor;
    /** By this process's name of the connection. Ended ones stay, to acknowledge what arrives twice. */
    private final Map<Long, Connection> known = new TreeMap<>();

    /** The name of the latest connection. The first one is random, so that no two incarnations use the same names. */
    private long latest;

    /**
     * Creates the connections of a process.
     *
     * @param acceptor called for each connection that another process opens; returns its listener
     */
    public Connections(Host host, Function<Connection, Listener> acceptor) {
        this.host = host;
        this.acceptor = acceptor;
        this.latest = host.random().next();
    }

    /** Opens a connection to another process. You can send messages immediately, and they are transmitted once the connection is open. */
    public Connection connect(NodeId peer, Listener listener) {
        Connection connection = add(peer, 0);
        connection.open(listener);
        return connection;
    }

    private Connection add(NodeId peer, long peersName) {
        Connection connection = new Connection(this, peer, ++latest, peersName);
        known.put(latest, connection);
        return connection;
    }

    /**
     * Handles a message from the network.
     *
     * @return whether it belongs to a connection; otherwise it is for the process itself
     */
    public boolean receive(NodeId from, Message message) {
        if (!(message instanceof Segment segment)) {
            return false;
        }
        if (!segment.isDamaged()) {
            Connection connection = find(from, segment);
            if (connection != null && connection.accepts(segment)) {
                connection.receive(segment);
            } else if (segment.type() != Segment.Type.RESET) {
                host.send(from, segment.reset());
            }
        }
        return true;
    }

    /** Returns the connection of a segment, which is a new one if another process opens it; null if there is none. */
    private @Nullable Connection find(NodeId from, Segment segment) {
        if (segment.receiver() != 0) {
            return known.get(segment.receiver());
        }
        for (Connection connection : known.values()) {
            if (connection.peer().equals(from) && connection.peersName() == segment.sender()) {
                return connection;
            }
        }
        return segment.type() == Segment.Type.OPEN ? add(from, segment.sender()) : null;
    }

    /** Handles a message that a link rejected. Returns whether the message belonged to a connection, in which case that connection breaks. */
    public boolean refused(Message message) {
        if (!(message instanceof Segment segment)) {
            return false;
        }
        Connection connection = known.get(segment.sender());
        if (connection != null) {
            connection.fail();
        }
        return true;
    }

    Listener accept(Connection connection) {
        return acceptor.apply(connection);
    }

    void forget(long name) {
        known.remove(name);
    }
}
