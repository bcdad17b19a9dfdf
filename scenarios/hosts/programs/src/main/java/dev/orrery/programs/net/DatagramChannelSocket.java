package dev.orrery.programs.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.IllegalBlockingModeException;
import org.jspecify.annotations.Nullable;

/** The view of a datagram channel as a socket. Both share their port and their options. */
final class DatagramChannelSocket extends DatagramSocket {
    private final SimulatedDatagramChannel channel;
    private final DatagramPort port;

    DatagramChannelSocket(SimulatedDatagramChannel channel, DatagramPort port, SocketSettings settings) {
        super(new SimulatedDatagramSocket(port, settings));
        this.channel = channel;
        this.port = port;
    }

    @Override
    public DatagramChannel getChannel() {
        return channel;
    }

    @Override
    public void bind(@Nullable SocketAddress local) throws SocketException {
        if (isBound()) {
            throw new SocketException("Already bound");
        }
        InetSocketAddress wanted = local instanceof InetSocketAddress given ? given : new InetSocketAddress(0);
        port.bind(wanted.getPort(), wanted.getAddress());
    }

    @Override
    public boolean isBound() {
        return port.number() >= 0;
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return isClosed() ? null : port.local();
    }

    @Override
    public @Nullable InetAddress getLocalAddress() {
        InetSocketAddress local = port.local();
        return isClosed() ? null : (local == null ? new InetSocketAddress(0) : local).getAddress();
    }

    @Override
    public int getLocalPort() {
        return isClosed() ? -1 : Math.max(0, port.number());
    }

    @Override
    public void connect(SocketAddress remote) throws SocketException {
        port.connect((InetSocketAddress) remote);
    }

    @Override
    public void connect(InetAddress address, int remotePort) {
        try {
            connect(new InetSocketAddress(address, remotePort));
        } catch (SocketException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void disconnect() {
        port.disconnect();
    }

    @Override
    public boolean isConnected() {
        return port.peer() != null;
    }

    @Override
    public @Nullable SocketAddress getRemoteSocketAddress() {
        return port.peer();
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        InetSocketAddress peer = port.peer();
        return peer == null ? null : peer.getAddress();
    }

    @Override
    public int getPort() {
        InetSocketAddress peer = port.peer();
        return peer == null ? -1 : peer.getPort();
    }

    @Override
    public void send(DatagramPacket packet) throws IOException {
        requireBlocking();
        ByteBuffer data = ByteBuffer.wrap(packet.getData(), packet.getOffset(), packet.getLength());
        if (packet.getAddress() == null) {
            channel.write(data);
        } else {
            channel.send(data, packet.getSocketAddress());
        }
    }

    @Override
    public void receive(DatagramPacket into) throws IOException {
        requireBlocking();
        super.receive(into);
    }

    private void requireBlocking() {
        if (!channel.isBlocking()) {
            throw new IllegalBlockingModeException();
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }
}
