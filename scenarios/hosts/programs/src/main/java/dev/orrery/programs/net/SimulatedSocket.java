package dev.orrery.programs.net;

import dev.orrery.tcp.Connection;
import dev.orrery.tcp.Tcp;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The implementation of a {@link java.net.Socket} or {@link java.net.ServerSocket} of a simulated program. */
public final class SimulatedSocket extends SocketImpl {
    private static final MethodHandle NEW_INTERFACE;
    private static final VarHandle SUB_INTERFACES;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            MethodHandles.Lookup interfaces = MethodHandles.privateLookupIn(NetworkInterface.class, lookup);
            NEW_INTERFACE = interfaces.findConstructor(
                    NetworkInterface.class,
                    MethodType.methodType(void.class, String.class, int.class, InetAddress[].class));
            SUB_INTERFACES = interfaces.findVarHandle(NetworkInterface.class, "childs", NetworkInterface[].class);
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private final Network network;
    private final SocketSettings settings;
    private long timeoutNanos;
    private Tcp.@Nullable Listener listener;
    private @Nullable Connection connection;
    private @Nullable InetAddress bound;
    private boolean isClosed;
    /** Whether a read has found the end of the stream. The JDK then keeps returning it, even after the socket is closed. */
    private boolean hasReadEnd;

    /** Creates a socket that is not connected. */
    public SimulatedSocket(Network network, boolean isServer) {
        this.network = network;
        settings = new SocketSettings(isServer ? SocketSettings.SERVER : SocketSettings.STREAM);
    }

    /** Returns a network interface with an address. */
    static NetworkInterface networkInterface(String name, int index, InetAddress address) {
        try {
            NetworkInterface created =
                    (NetworkInterface) NEW_INTERFACE.invokeExact(name, index, new InetAddress[] {address});
            SUB_INTERFACES.set(created, new NetworkInterface[0]);
            return created;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the present end of a connection; null if there is none. */
    @Nullable
    Connection current() {
        return connection;
    }

    /** Returns the address of the other end. */
    InetAddress remote() {
        return address;
    }

    /** Begins to connect, and does not wait for it. */
    Connection beginConnect(InetAddress to, int toPort) throws IOException {
        Connection begun = network.beginConnect(to, toPort, bound, localport);
        use(begun);
        return begun;
    }

    void use(Connection connected) {
        connection = connected;
        applyKeepAlive();
        address = connected.peerAddress;
        port = connected.peerPort;
        localport = connected.localPort;
    }

    /** Returns the address of this end. */
    InetSocketAddress local() {
        InetAddress own = connection != null ? connection.localAddress : bound == null ? network.localHost() : bound;
        return new InetSocketAddress(own, localport);
    }

    private Connection connection() throws SocketException {
        if (connection == null || isClosed) {
            throw new SocketException(isClosed ? "Socket closed" : "Socket is not connected");
        }
        return connection;
    }

    @Override
    protected void create(boolean isStream) throws IOException {
        if (!isStream) {
            throw new SocketException("datagrams are not simulated");
        }
    }

    @Override
    protected void connect(String host, int to) throws IOException {
        connect(InetAddress.getByName(host), to);
    }

    @Override
    protected void connect(InetAddress to, int toPort) throws IOException {
        connect(new InetSocketAddress(to, toPort), 0);
    }

    @Override
    protected void connect(SocketAddress to, int timeoutMillis) throws IOException {
        if (!(to instanceof InetSocketAddress remote)) {
            throw new IllegalArgumentException("only internet addresses are simulated, not " + to);
        }
        if (remote.getAddress() == null) {
            throw new UnknownHostException(remote.getHostString());
        }
        if (isClosed) {
            throw new SocketException("Socket closed");
        }
        Connection begun = beginConnect(remote.getAddress(), remote.getPort());
        try {
            begun.finishConnect(timeoutMillis * 1_000_000L);
        } catch (IOException refused) {
            close();
            throw refused;
        }
    }

    @Override
    protected void bind(InetAddress to, int toPort) throws IOException {
        network.requireLocal(to);
        address = to;
        bound = to;
        localport = toPort == 0 ? network.freePort() : toPort;
    }

    @Override
    protected void listen(int backlog) throws IOException {
        listener = network.listen(local().getAddress(), localport, backlog);
        localport = listener.port;
    }

    @Override
    protected void accept(SocketImpl accepted) throws IOException {
        ((SimulatedSocket) accepted).use(network.accept(Objects.requireNonNull(listener), timeoutNanos));
    }

    @Override
    protected InputStream getInputStream() throws IOException {
        Connection from = connection();
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                Objects.checkFromIndexSize(offset, length, into.length);
                int count = hasReadEnd && length > 0 ? -1 : from.read(into, offset, length, timeoutNanos);
                hasReadEnd |= count < 0;
                return count;
            }

            @Override
            public int available() throws IOException {
                return SimulatedSocket.this.available();
            }

            @Override
            public void close() throws IOException {
                SimulatedSocket.this.close();
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() throws IOException {
        Connection to = connection();
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                to.write(bytes, offset, length);
            }

            @Override
            public void close() throws IOException {
                SimulatedSocket.this.close();
            }
        };
    }

    @Override
    protected int available() throws IOException {
        return connection().available();
    }

    @Override
    protected void close() throws IOException {
        if (!isClosed) {
            isClosed = true;
            if (listener != null) {
                network.close(listener);
            }
            if (connection != null && settings.resets()) {
                connection.abort();
            } else if (connection != null) {
                connection.close();
            }
        }
    }

    @Override
    protected void shutdownInput() throws IOException {
        connection().shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        connection().shutdownOutput();
    }

    @Override
    protected boolean supportsUrgentData() {
        return true;
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        // Urgent data is dropped, as for a receiver without SO_OOBINLINE.
        connection();
    }

    @Override
    public void setOption(int option, Object value) {
        settings.set(option, value);
        applyKeepAlive();
        if (option == SocketOptions.SO_TIMEOUT && value instanceof Integer millis) {
            timeoutNanos = millis * 1_000_000L;
        }
    }

    @Override
    public Object getOption(int option) throws SocketException {
        return option == SocketOptions.SO_BINDADDR ? local().getAddress() : settings.get(option);
    }

    @Override
    protected <T> void setOption(SocketOption<T> option, T value) {
        settings.set(option, value);
        applyKeepAlive();
    }

    @Override
    protected <T> @Nullable T getOption(SocketOption<T> option) {
        return settings.get(option);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return settings.supported();
    }

    /** Returns the options, which a channel shares. */
    SocketSettings settings() {
        return settings;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    void applyKeepAlive() {
        if (connection != null) {
            connection.keepAlive(settings.keepAlive());
        }
    }
}
