package dev.orrery.programs.net;

import dev.orrery.tcp.Connection;
import dev.orrery.tcp.Tcp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A listening channel of a program. */
final class SimulatedServerSocketChannel extends ServerSocketChannel implements SimulatedSelector.Selectable {
    private final Network network;
    private final SimulatedSocket impl;
    private Tcp.@Nullable Listener listener;
    private @Nullable InetAddress address;
    private @Nullable ServerSocket socket;

    SimulatedServerSocketChannel(SelectorProvider provider, Network network) {
        super(provider);
        this.network = network;
        impl = new SimulatedSocket(network, /* isServer= */ true);
    }

    private void requireOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    @Override
    public ServerSocketChannel bind(@Nullable SocketAddress to, int backlog) throws IOException {
        requireOpen();
        if (listener != null) {
            throw new AlreadyBoundException();
        }
        InetSocketAddress local = to instanceof InetSocketAddress given ? given : new InetSocketAddress(0);
        if (local.isUnresolved()) {
            throw new SocketException("Unresolved address");
        }
        listener = network.listen(local.getAddress(), local.getPort(), backlog);
        address = local.getAddress();
        return this;
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        return accept(0);
    }

    private @Nullable SocketChannel accept(long timeoutNanos) throws IOException {
        requireOpen();
        Tcp.Listener bound = listener;
        if (bound == null) {
            throw new NotYetBoundException();
        }
        if (!isBlocking() && !bound.hasConnection()) {
            return null;
        }
        Connection accepted = null;
        begin();
        try {
            accepted = network.accept(bound, timeoutNanos);
        } catch (SocketException closed) {
            throw new ClosedChannelException();
        } finally {
            end(accepted != null);
        }
        return new SimulatedSocketChannel(provider(), network, accepted);
    }

    @Override
    public int readyOperations() {
        return listener != null && listener.hasConnection() ? SelectionKey.OP_ACCEPT : 0;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        requireOpen();
        return listener == null ? null : new InetSocketAddress(address, listener.port);
    }

    @Override
    public ServerSocket socket() {
        if (socket == null) {
            socket = new Adapter();
        }
        return socket;
    }

    /** This channel as a socket. */
    private final class Adapter extends ServerSocket {
        Adapter() {
            super(impl);
        }

        @Override
        public void bind(SocketAddress to, int backlog) throws IOException {
            SimulatedServerSocketChannel.this.bind(to, backlog);
        }

        @Override
        public void bind(SocketAddress to) throws IOException {
            bind(to, 0);
        }

        @Override
        public Socket accept() throws IOException {
            if (listener == null) {
                throw new SocketException("Socket is not bound yet");
            }
            SocketChannel accepted = SimulatedServerSocketChannel.this.accept(impl.timeoutNanos());
            if (accepted == null) {
                throw new IllegalBlockingModeException();
            }
            return accepted.socket();
        }

        @Override
        public ServerSocketChannel getChannel() {
            return SimulatedServerSocketChannel.this;
        }

        @Override
        public @Nullable InetAddress getInetAddress() {
            return address;
        }

        @Override
        public int getLocalPort() {
            return listener == null ? -1 : listener.port;
        }

        @Override
        public @Nullable SocketAddress getLocalSocketAddress() {
            return listener == null ? null : new InetSocketAddress(address, listener.port);
        }

        @Override
        public boolean isBound() {
            return listener != null;
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public void close() throws IOException {
            SimulatedServerSocketChannel.this.close();
        }
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> option, T value) throws IOException {
        requireOpen();
        impl.settings().set(option, value);
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> option) throws IOException {
        requireOpen();
        return impl.settings().get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return SocketSettings.SERVER;
    }

    @Override
    protected void implCloseSelectableChannel() {
        if (listener != null) {
            network.close(listener);
        }
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {}
}
