package dev.orrery.programs.net;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.MulticastChannel;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.spi.SelectorProvider;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A channel for packets. */
final class SimulatedDatagramChannel extends DatagramChannel implements SimulatedSelector.Selectable {
    private final DatagramPort port;
    private final SocketSettings settings = new SocketSettings(SocketSettings.DATAGRAM);
    private @Nullable DatagramSocket socket;

    SimulatedDatagramChannel(SelectorProvider provider, Network network) {
        super(provider);
        port = new DatagramPort(network);
    }

    private final class Membership extends MembershipKey {
        private final InetAddress group;
        private final NetworkInterface by;
        private boolean isValid = true;

        Membership(InetAddress group, NetworkInterface by) {
            this.group = group;
            this.by = by;
        }

        @Override
        public boolean isValid() {
            return isValid && isOpen();
        }

        @Override
        public void drop() {
            isValid = false;
            port.leave(group);
        }

        @Override
        public MembershipKey block(InetAddress source) {
            throw new UnsupportedOperationException("multicast packets cannot be filtered by source");
        }

        @Override
        public MembershipKey unblock(InetAddress source) {
            throw new IllegalStateException("not blocked");
        }

        @Override
        public MulticastChannel channel() {
            return SimulatedDatagramChannel.this;
        }

        @Override
        public InetAddress group() {
            return group;
        }

        @Override
        public NetworkInterface networkInterface() {
            return by;
        }

        @Override
        public @Nullable InetAddress sourceAddress() {
            return null;
        }
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface by) throws IOException {
        port.join(group);
        return new Membership(group, by);
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface by, InetAddress source) {
        throw new UnsupportedOperationException("multicast packets cannot be filtered by source");
    }

    @Override
    public DatagramChannel bind(@Nullable SocketAddress local) throws IOException {
        InetSocketAddress wanted = local instanceof InetSocketAddress given ? given : new InetSocketAddress(0);
        port.bind(wanted.getPort(), wanted.getAddress());
        return this;
    }

    @Override
    public DatagramChannel connect(SocketAddress remote) throws IOException {
        if (isConnected()) {
            throw new AlreadyConnectedException();
        }
        port.connect(resolved(remote));
        return this;
    }

    private static InetSocketAddress resolved(SocketAddress address) {
        if (!(address instanceof InetSocketAddress internet) || internet.isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        return internet;
    }

    @Override
    public DatagramChannel disconnect() throws IOException {
        port.disconnect();
        return this;
    }

    @Override
    public boolean isConnected() {
        return port.peer() != null;
    }

    @Override
    public @Nullable SocketAddress receive(ByteBuffer into) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (port.number() < 0) {
            port.bind(0);
        }
        boolean isDone = false;
        begin();
        try {
            if (isBlocking()) {
                port.await(0);
            }
            isDone = true;
        } catch (SocketException closed) {
            throw new ClosedChannelException();
        } finally {
            end(isDone);
        }
        DatagramPacket packet = port.poll();
        if (packet == null) {
            return null;
        }
        into.put(packet.getData(), 0, Math.min(packet.getLength(), into.remaining()));
        return packet.getSocketAddress();
    }

    @Override
    public int send(ByteBuffer from, SocketAddress to) throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        InetSocketAddress receiver = resolved(to);
        if (isConnected() && !receiver.equals(port.peer())) {
            throw new AlreadyConnectedException();
        }
        byte[] data = new byte[from.remaining()];
        from.get(data);
        port.send(receiver.getAddress(), receiver.getPort(), data);
        return data.length;
    }

    private InetSocketAddress connected() {
        InetSocketAddress peer = port.peer();
        if (peer == null) {
            throw new NotYetConnectedException();
        }
        return peer;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        connected();
        int before = into.position();
        receive(into);
        return into.position() - before;
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) throws IOException {
        ByteBuffer packet = ByteBuffer.allocate(1 << 16);
        long count = read(packet);
        packet.flip();
        for (int i = offset; i < offset + length && packet.hasRemaining(); i++) {
            while (into[i].hasRemaining() && packet.hasRemaining()) {
                into[i].put(packet.get());
            }
        }
        return count - packet.remaining();
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return send(from, connected());
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        ByteBuffer packet = ByteBuffer.allocate(1 << 16);
        for (int i = offset; i < offset + length; i++) {
            packet.put(from[i]);
        }
        return write(packet.flip());
    }

    @Override
    public int readyOperations() {
        return SelectionKey.OP_WRITE | (port.isReadable() ? SelectionKey.OP_READ : 0);
    }

    @Override
    public DatagramSocket socket() {
        if (socket == null) {
            socket = new DatagramChannelSocket(this, port, settings);
        }
        return socket;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() {
        return port.local();
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() {
        return port.peer();
    }

    @Override
    public <T> DatagramChannel setOption(SocketOption<T> option, T value) {
        settings.set(option, value);
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> option) {
        return settings.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return SocketSettings.DATAGRAM;
    }

    @Override
    protected void implCloseSelectableChannel() {
        port.close();
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {}
}
