package dev.orrery.sim.connection;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.ArrayDeque;
import java.util.TreeMap;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP-like connection. Messages arrive exactly once and in the order in which they were sent, or the connection breaks.
 *
 * <p>Unacknowledged segments are resent after 200 ms, and the delay doubles each time. The connection breaks after eight resends, or when a
 * segment reaches a later incarnation of the peer. As with TCP, a process therefore detects that its peer has crashed only when it sends
 * data.
 */
@API(status = STABLE, since = "0.2.0")
public final class Connection {
    private static final long RESEND_NANOS = 200_000_000;
    private static final int MAX_RESENDS = 8;

    private final Connections connections;
    private final NodeId peer;
    private final long name;
    private final Timer resend;

    /** The peer's name of the connection; 0 until it is known. */
    private long peersName;
    /** Null for a connection that the peer opened, until it has confirmed that it did. */
    private @Nullable Listener listener;

    /** Segments that the peer has not acknowledged, in order. */
    private final ArrayDeque<Unacknowledged> sent = new ArrayDeque<>();

    private long nextNumber;
    private int resends;

    /** Segments that arrived before an earlier one, by number. */
    private final TreeMap<Long, Segment> early = new TreeMap<>();

    private long received;
    private boolean ended;
    private boolean peerEnded;
    private boolean over;

    Connection(Connections connections, NodeId peer, long name, long peersName) {
        this.connections = connections;
        this.peer = peer;
        this.name = name;
        this.peersName = peersName;
        this.resend = connections.host.timer("resend", this::resend);
    }

    /** A listener for a connection's messages and state changes. */
    @FunctionalInterface
    @API(status = STABLE, since = "0.2.0")
    public interface Listener {
        /** Called for each message from the peer, in order. */
        void received(Message message);

        /** Called when the peer will send no more messages. This end may still send messages. */
        default void ended() {}

        /**
         * Called when the connection breaks because the peer has crashed, has reset it, or is unreachable. Some of the most recent messages
         * may not have arrived.
         */
        default void broken() {}
    }

    private record Unacknowledged(
            Segment.Type type, long number, @Nullable Message message) {}

    /** Returns the process at the other end. */
    public NodeId peer() {
        return peer;
    }

    /**
     * Sends a message. Does nothing if the connection is broken.
     *
     * @param message immutable; see {@link Message}
     * @throws IllegalStateException after {@link #end}
     */
    public void send(Message message) {
        if (ended) {
            throw new IllegalStateException("cannot send on a connection after its end");
        }
        enqueue(Segment.Type.DATA, message);
    }

    /** Closes the sending side and notifies the peer that no more messages follow. The peer may still send messages. */
    public void end() {
        if (!ended) {
            ended = true;
            enqueue(Segment.Type.END, null);
        }
    }

    /** Breaks the connection immediately. The peer is notified, but this end's listener is not. */
    public void reset() {
        if (!over) {
            close();
            transmit(Segment.Type.RESET, 0, null);
        }
    }

    long peersName() {
        return peersName;
    }

    void open(Listener first) {
        listener = first;
        enqueue(Segment.Type.OPEN, null);
    }

    private void enqueue(Segment.Type type, @Nullable Message message) {
        if (over) {
            return;
        }
        Unacknowledged segment = new Unacknowledged(type, nextNumber++, message);
        sent.add(segment);
        transmit(segment);
        if (!resend.isSet()) {
            resend.set(RESEND_NANOS);
        }
    }

    /** Sends a segment, unless the peer has not confirmed the opening that must come first. */
    private void transmit(Unacknowledged segment) {
        if (peersName != 0 || segment.type() == Segment.Type.OPEN) {
            transmit(segment.type(), segment.number(), segment.message());
        }
    }

    private void transmit(Segment.Type type, long number, @Nullable Message message) {
        connections.host.send(
                peer, new Segment(type, name, peersName, number, received, message, new Segment.Checksum()));
    }

    private void resend() {
        if (++resends > MAX_RESENDS) {
            fail();
            return;
        }
        sent.forEach(this::transmit);
        resend.set(RESEND_NANOS << resends);
    }

    /** Returns whether a segment for this name belongs to this connection, and not to one that the peer has never confirmed. */
    boolean accepts(Segment segment) {
        return peersName == 0 || peersName == segment.sender();
    }

    void receive(Segment segment) {
        if (segment.type() == Segment.Type.RESET) {
            fail();
            return;
        }
        if (peersName == 0) {
            peersName = segment.sender();
            sent.stream().filter(waiting -> waiting.type() != Segment.Type.OPEN).forEach(this::transmit);
        }
        if (nextNumber == 0) {
            enqueue(Segment.Type.OPEN, null);
        }
        if (listener == null && segment.receiver() != 0) {
            listener = connections.accept(this);
        }
        acknowledged(segment.received());
        if (segment.type().isNumbered()) {
            if (segment.number() >= received) {
                early.put(segment.number(), segment);
            }
            deliver();
            if (!over) {
                transmit(Segment.Type.ACKNOWLEDGE, 0, null);
            }
        }
    }

    private void acknowledged(long count) {
        boolean news = false;
        while (!sent.isEmpty() && sent.element().number() < count) {
            sent.remove();
            news = true;
        }
        if (news) {
            resends = 0;
            if (sent.isEmpty()) {
                resend.cancel();
            } else {
                resend.set(RESEND_NANOS);
            }
        }
    }

    private void deliver() {
        for (Segment next = early.remove(received); next != null && !over; next = early.remove(received)) {
            received++;
            if (listener != null && next.message() != null) {
                listener.received(next.message());
            } else if (listener != null && next.type() == Segment.Type.END) {
                peerEnded = true;
                listener.ended();
            }
        }
    }

    /** Breaks the connection, unless both ends have ended it. */
    void fail() {
        if (over) {
            return;
        }
        close();
        if (listener != null && !(ended && peerEnded && sent.isEmpty())) {
            listener.broken();
        }
    }

    private void close() {
        over = true;
        resend.cancel();
        connections.forget(name);
    }
}
