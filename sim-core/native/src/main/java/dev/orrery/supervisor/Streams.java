package dev.orrery.supervisor;

import dev.orrery.supervisor.Frame.Kind;
import dev.orrery.tcp.Connection;
import dev.orrery.tcp.KeepAlive;
import dev.orrery.tcp.Tcp;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The bridge between the supervisor's byte streams and the simulated TCP connections of one boot. */
final class Streams {
    /** The first credit of each side, as in {@code streams.c}. */
    private static final int WINDOW_BYTES = 65_536;

    private static final int BACKLOG = 511;
    private static final int ETIMEDOUT = 110;
    private static final int ECONNREFUSED = 111;
    private static final int EHOSTUNREACH = 113;

    /** The defaults of Linux. */
    private static final int IDLE_SECONDS = 7_200;

    private static final int INTERVAL_SECONDS = 75;
    private static final int PROBES = 9;

    private final Tcp tcp;
    private final Consumer<Frame> supervisor;
    private final List<Tcp.Listener> listeners = new ArrayList<>();
    private final Map<Integer, Stream> streams = new TreeMap<>();
    private final byte[] buffer = new byte[WINDOW_BYTES];

    /** The ID of the last accepted stream. These are negative, and the supervisor numbers outgoing streams. */
    private int lastAccepted;

    Streams(Tcp tcp, Consumer<Frame> supervisor) {
        this.tcp = tcp;
        this.supervisor = supervisor;
    }

    private static final class Stream {
        final Connection connection;
        final Deque<ByteBuffer> unsent = new ArrayDeque<>();
        long credit = WINDOW_BYTES;
        /** The bytes that were sent since the supervisor last got credit. */
        int owed;

        boolean isOpen;
        boolean hasEnded;
        boolean mustEnd;
        boolean mustClose;

        Stream(Connection connection, boolean isOpen) {
            this.connection = connection;
            this.isOpen = isOpen;
        }
    }

    static int number(InetAddress address) {
        return ByteBuffer.wrap(address.getAddress()).getInt();
    }

    private static InetAddress address(long number) {
        return Tcp.address(
                ByteBuffer.allocate(Integer.BYTES).putInt((int) number).array());
    }

    /** Handles a frame about sockets. */
    void handle(Frame frame) {
        Stream stream = streams.get(frame.id());
        if (frame.type() == Kind.LISTEN || frame.type() == Kind.UNLISTEN) {
            listen(address(frame.first()), (int) frame.second(), frame.type() == Kind.LISTEN);
        } else if (frame.type() == Kind.CONNECT) {
            connect(frame);
        } else if (stream != null) {
            switch (frame.type()) {
                case BYTES -> stream.unsent.add(ByteBuffer.wrap(frame.data()));
                case CREDIT -> stream.credit += frame.first();
                case END -> stream.mustEnd = true;
                case CLOSE -> stream.mustClose = true;
                case KEEP_ALIVE -> keepAlive(stream.connection, Frame.buffer(frame.data()));
                default -> throw new IllegalStateException("unexpected frame " + frame.type());
            }
        }
    }

    private void listen(InetAddress address, int port, boolean listens) {
        for (Tcp.Listener old : List.copyOf(listeners)) {
            // The supervisor does not see a socket being closed, so a new listener replaces one that overlaps it.
            boolean overlaps =
                    old.address.equals(address) || old.address.isAnyLocalAddress() || address.isAnyLocalAddress();
            if (old.port == port && overlaps) {
                listeners.remove(old);
                tcp.close(old);
            }
        }
        try {
            if (listens) {
                listeners.add(tcp.listen(address, port, BACKLOG));
            }
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private void connect(Frame frame) {
        try {
            int localPort = Frame.buffer(frame.data()).getInt();
            Connection connection = tcp.beginConnect(address(frame.first()), (int) frame.second(), null, localPort);
            streams.put(frame.id(), new Stream(connection, /* isOpen= */ false));
        } catch (IOException noSuchHost) {
            supervisor.accept(Frame.of(Kind.CLOSE, frame.id(), EHOSTUNREACH));
        }
    }

    private static void keepAlive(Connection connection, ByteBuffer options) {
        boolean isOn = options.getInt() != 0;
        KeepAlive.Settings settings = new KeepAlive.Settings(
                TimeUnit.SECONDS.toNanos(orElse(options.getInt(), IDLE_SECONDS)),
                TimeUnit.SECONDS.toNanos(orElse(options.getInt(), INTERVAL_SECONDS)),
                orElse(options.getInt(), PROBES));
        connection.keepAlive(isOn ? settings : null);
    }

    private static int orElse(int value, int usual) {
        return value > 0 ? value : usual;
    }

    /** Moves as many connections and bytes as both sides have room for. */
    void exchange() {
        for (Tcp.Listener listener : listeners) {
            while (listener.hasConnection()) {
                accept(listener);
            }
        }
        streams.entrySet().removeIf(each -> !exchange(each.getKey(), each.getValue()));
    }

    private void accept(Tcp.Listener listener) {
        try {
            Connection accepted = tcp.accept(listener, 0);
            streams.put(--lastAccepted, new Stream(accepted, /* isOpen= */ true));
            byte[] peer = new byte[2 * Integer.BYTES];
            Frame.buffer(peer).putInt(number(accepted.peerAddress)).putInt(accepted.peerPort);
            supervisor.accept(new Frame(Kind.ACCEPTED, lastAccepted, number(listener.address), listener.port, peer));
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns whether the stream still exists. */
    private boolean exchange(int id, Stream stream) {
        Connection connection = stream.connection;
        try {
            if (!stream.isOpen && connection.isConnected()) {
                stream.isOpen = true;
                supervisor.accept(Frame.of(Kind.CONNECTED, id, 0));
            }
            receive(id, stream);
            send(id, stream);
        } catch (IOException broken) {
            String reason = String.valueOf(broken.getMessage());
            int error = reason.contains("refused") ? ECONNREFUSED : reason.contains("route") ? EHOSTUNREACH : ETIMEDOUT;
            supervisor.accept(Frame.of(Kind.CLOSE, id, error));
            connection.abort();
            return false;
        }
        if (stream.unsent.isEmpty() && stream.mustClose) {
            if (stream.isOpen) {
                connection.leave();
            } else {
                connection.abort();
            }
            return false;
        }
        if (stream.unsent.isEmpty() && stream.mustEnd) {
            connection.shutdownOutput();
        }
        return true;
    }

    private void receive(int id, Stream stream) throws IOException {
        while (stream.isOpen
                && !stream.hasEnded
                && !stream.mustClose
                && stream.credit > 0
                && stream.connection.isReadable()) {
            int count = stream.connection.read(buffer, 0, buffer.length, 0);
            stream.hasEnded = count < 0;
            stream.credit -= Math.max(0, count);
            supervisor.accept(
                    new Frame(count < 0 ? Kind.END : Kind.BYTES, id, 0, 0, Arrays.copyOf(buffer, Math.max(0, count))));
        }
    }

    private void send(int id, Stream stream) throws IOException {
        while (!stream.unsent.isEmpty() && stream.connection.isWritable()) {
            ByteBuffer first = stream.unsent.getFirst();
            stream.owed += stream.connection.writeSegment(first);
            if (!first.hasRemaining()) {
                stream.unsent.remove();
            }
        }
        // Each frame costs a turn of the supervisor, so credit is granted in large steps.
        if (stream.owed >= WINDOW_BYTES / 2) {
            supervisor.accept(Frame.of(Kind.CREDIT, id, stream.owed));
            stream.owed = 0;
        }
    }

    /** Closes all sockets, as the kernel does when the program ends. A connection whose last bytes cannot be sent is reset. */
    void close() {
        streams.values().stream().filter(each -> !each.unsent.isEmpty()).forEach(each -> each.connection.abort());
        tcp.close();
    }
}
