package dev.orrery.programs.net;

import dev.orrery.tcp.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One end of a connection as a channel. */
final class SimulatedSocketChannel extends SocketChannel implements SimulatedSelector.Selectable {
    private final SimulatedSocket impl;
    private @Nullable Socket socket;
    private boolean isPending;
    private boolean isInputShut;
    private boolean isOutputShut;
    /** Keeps the bytes of a write together while it waits for room. */
    private final ReentrantLock writing = new ReentrantLock();

    SimulatedSocketChannel(SelectorProvider provider, Network network, @Nullable Connection accepted) {
        super(provider);
        impl = new SimulatedSocket(network, /* isServer= */ false);
        if (accepted != null) {
            impl.use(accepted);
        }
    }

    /** This channel as a socket. */
    private final class Adapter extends Socket {
        Adapter() throws SocketException {
            super(impl);
        }

        @Override
        public SocketChannel getChannel() {
            return SimulatedSocketChannel.this;
        }

        @Override
        public boolean isBound() {
            return impl.local().getPort() > 0;
        }

        @Override
        public boolean isConnected() {
            return SimulatedSocketChannel.this.isConnected();
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public SocketAddress getLocalSocketAddress() {
            return impl.local();
        }

        @Override
        public int getLocalPort() {
            return isBound() ? impl.local().getPort() : -1;
        }

        @Override
        public boolean isInputShutdown() {
            return isInputShut;
        }

        @Override
        public boolean isOutputShutdown() {
            return isOutputShut;
        }

        private void requireStream(boolean isShut, String direction) throws SocketException {
            if (!isOpen() || !isConnected()) {
                throw new SocketException(isOpen() ? "Socket is not connected" : "Socket is closed");
            }
            if (isShut) {
                throw new SocketException("Socket " + direction + " is shutdown");
            }
        }

        private Connection blocking() throws IOException {
            Connection connection = connected();
            if (!isBlocking()) {
                throw new IllegalBlockingModeException();
            }
            return connection;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            requireStream(isInputShut, "input");
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
                }

                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    Connection from = blocking();
                    return interruptibly(() -> from.read(into, offset, length, impl.timeoutNanos()));
                }

                @Override
                public int available() throws IOException {
                    return connected().available();
                }

                @Override
                public void close() throws IOException {
                    SimulatedSocketChannel.this.close();
                }
            };
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            requireStream(isOutputShut, "output");
            return new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    ByteBuffer from = ByteBuffer.wrap(bytes, offset, length);
                    while (from.hasRemaining()) {
                        blocking();
                        if (isOutputShut) {
                            throw new ClosedChannelException();
                        }
                        SimulatedSocketChannel.this.write(from);
                    }
                }

                @Override
                public void close() throws IOException {
                    SimulatedSocketChannel.this.close();
                }
            };
        }

        @Override
        public void shutdownInput() throws IOException {
            requireConnectedIfOpen();
            SimulatedSocketChannel.this.shutdownInput();
        }

        @Override
        public void shutdownOutput() throws IOException {
            requireConnectedIfOpen();
            SimulatedSocketChannel.this.shutdownOutput();
        }

        private void requireConnectedIfOpen() throws SocketException {
            if (isOpen() && !isConnected()) {
                throw new SocketException("Socket is not connected");
            }
        }

        @Override
        public void connect(SocketAddress to, int timeoutMillis) throws IOException {
            begin(to);
            finish(timeoutMillis * 1_000_000L);
        }

        @Override
        public synchronized void close() throws IOException {
            SimulatedSocketChannel.this.close();
        }
    }

    private void requireOpen() throws ClosedChannelException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
    }

    private Connection connected() throws IOException {
        requireOpen();
        Connection connection = impl.current();
        if (connection == null || isPending) {
            throw new NotYetConnectedException();
        }
        return connection;
    }

    /** An operation that may wait. */
    private interface Waiting<T> {
        T run() throws IOException;
    }

    /** Lets another thread end an operation, by an interrupt or by closing the channel. */
    private <T> T interruptibly(Waiting<T> operation) throws IOException {
        boolean isDone = false;
        begin();
        try {
            T result = operation.run();
            isDone = true;
            return result;
        } catch (SocketException failed) {
            if (isOpen()) {
                throw failed;
            }
            throw new ClosedChannelException();
        } finally {
            end(isDone);
        }
    }

    @Override
    public SocketChannel bind(@Nullable SocketAddress to) throws IOException {
        requireOpen();
        InetSocketAddress local = to instanceof InetSocketAddress given ? given : new InetSocketAddress(0);
        impl.bind(local.getAddress(), local.getPort());
        return this;
    }

    private void begin(SocketAddress to) throws IOException {
        requireOpen();
        if (isPending) {
            throw new ConnectionPendingException();
        }
        if (impl.current() != null) {
            throw new AlreadyConnectedException();
        }
        if (!(to instanceof InetSocketAddress remote) || remote.getAddress() == null) {
            throw new UnresolvedAddressException();
        }
        impl.beginConnect(remote.getAddress(), remote.getPort());
        isPending = true;
    }

    @Override
    public boolean connect(SocketAddress to) throws IOException {
        begin(to);
        return isBlocking() && finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        requireOpen();
        return finish(0);
    }

    private boolean finish(long timeoutNanos) throws IOException {
        Connection connection = impl.current();
        if (connection == null) {
            throw new NoConnectionPendingException();
        }
        try {
            if (isPending && isBlocking()) {
                interruptibly(() -> {
                    connection.finishConnect(timeoutNanos);
                    return true;
                });
            }
            isPending = !connection.isConnected();
        } catch (IOException refused) {
            close();
            throw refused;
        }
        return !isPending;
    }

    @Override
    public boolean isConnected() {
        return impl.current() != null && !isPending;
    }

    @Override
    public boolean isConnectionPending() {
        return isPending;
    }

    @Override
    public int readyOperations() {
        Connection connection = impl.current();
        if (connection == null) {
            return 0;
        }
        if (isPending) {
            return connection.isDecided() ? SelectionKey.OP_CONNECT : 0;
        }
        return (connection.isReadable() ? SelectionKey.OP_READ : 0)
                | (connection.isWritable() ? SelectionKey.OP_WRITE : 0);
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        Connection from = connected();
        if (isInputShut) {
            return -1;
        }
        Buffers.requireWritable(into);
        if (!isBlocking() && !from.isReadable()) {
            return 0;
        }
        byte[] bytes = new byte[into.remaining()];
        int count = interruptibly(() -> from.read(bytes, 0, bytes.length, 0));
        if (count > 0) {
            into.put(bytes, 0, count);
        }
        return count;
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        Connection from = connected();
        return isInputShut ? -1 : Buffers.scatter(this, into, offset, length, () -> from.available() > 0);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return (int) write(new ByteBuffer[] {from}, 0, 1);
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, from.length);
        writing.lock();
        try {
            Connection to = connected();
            if (isOutputShut) {
                throw new AsynchronousCloseException();
            }
            return interruptibly(() -> gather(to, from, offset, length));
        } finally {
            writing.unlock();
        }
    }

    private long gather(Connection to, ByteBuffer[] from, int offset, int length) throws IOException {
        long sum = 0;
        try {
            for (int i = offset; i < offset + length; i++) {
                while (from[i].hasRemaining()) {
                    if (!isBlocking() && !to.isWritable()) {
                        return sum;
                    }
                    sum += to.writeSegment(from[i]);
                }
            }
        } catch (SocketException failed) {
            if (!isOpen()) {
                throw failed;
            }
            // As on Linux, a write that has sent some bytes returns their number, and the next write fails.
            if (sum == 0) {
                throw isOutputShut ? new AsynchronousCloseException() : new IOException(failed.getMessage());
            }
        }
        return sum;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        connected().shutdownInput();
        isInputShut = true;
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        connected().shutdownOutput();
        isOutputShut = true;
        return this;
    }

    @Override
    public Socket socket() {
        if (socket == null) {
            try {
                socket = new Adapter();
            } catch (SocketException impossible) {
                throw new IllegalStateException(impossible);
            }
        }
        return socket;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        requireOpen();
        Connection connection = impl.current();
        return connection == null ? null : new InetSocketAddress(impl.remote(), connection.peerPort);
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        requireOpen();
        return impl.local().getPort() == 0 ? null : impl.local();
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> option, T value) throws IOException {
        requireOpen();
        impl.settings().set(option, value);
        impl.applyKeepAlive();
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> option) throws IOException {
        requireOpen();
        return impl.settings().get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return SocketSettings.STREAM;
    }

    @Override
    protected void implCloseSelectableChannel() throws IOException {
        Connection connection = impl.current();
        // The JDK ends the stream first only if a selector delays the closing.
        if (connection != null && !isRegistered() && !impl.settings().resets()) {
            connection.leave();
        }
        impl.close();
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {}
}
