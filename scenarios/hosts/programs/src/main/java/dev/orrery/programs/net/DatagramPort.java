package dev.orrery.programs.net;

import dev.orrery.sim.node.NodeId;
import dev.orrery.tcp.Datagram;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A port for packets, as sockets and channels use it. */
final class DatagramPort {
    /** As in a socket's buffer, further packets are lost. */
    private static final int MAX_WAITING = 256;

    /** The maximum length of a packet's data. */
    private static final int MAX_BYTES = 65_507;

    private final Network network;
    private final Deque<DatagramPacket> received = new ArrayDeque<>();
    /** The addresses of groups whose packets it receives, too. */
    private final Set<String> groups = new TreeSet<>();

    private @Nullable InetAddress address;
    private @Nullable InetSocketAddress peer;
    private boolean isClosed;
    private int number = -1;

    DatagramPort(Network network) {
        this.network = network;
    }

    /** Binds a port; any free one if the number is 0. */
    int bind(int wanted) throws SocketException {
        number = network.bind(this, wanted);
        return number;
    }

    /** Binds a port at an address. A port at the loopback address receives nothing from other hosts. */
    void bind(int wanted, @Nullable InetAddress local) throws SocketException {
        address = local;
        bind(wanted);
    }

    @Nullable
    InetSocketAddress local() {
        return number < 0 ? null : new InetSocketAddress(address == null ? network.localHost() : address, number);
    }

    /** Returns the number of this port; -1 if it is not bound. */
    int number() {
        return number;
    }

    void join(InetAddress group) throws SocketException {
        if (!group.isMulticastAddress()) {
            throw new SocketException("Not a multicast address");
        }
        groups.add(group.getHostAddress());
    }

    void leave(InetAddress group) {
        groups.remove(group.getHostAddress());
    }

    /** Restricts sending and receiving to one address. */
    void connect(InetSocketAddress only) throws SocketException {
        if (number < 0) {
            bind(0);
        }
        peer = only;
    }

    void disconnect() {
        peer = null;
    }

    @Nullable
    InetSocketAddress peer() {
        return peer;
    }

    void send(InetAddress to, int port, byte[] data) throws IOException {
        if (data.length > MAX_BYTES) {
            throw new SocketException("Message too long");
        }
        if (number < 0) {
            bind(0);
        }
        boolean isNamed = to.isMulticastAddress() || to.equals(network.localHost());
        network.send(to, Datagram.of(number, port, isNamed ? to.getHostAddress() : "", data));
    }

    void take(NodeId from, Datagram datagram) {
        String group = datagram.group();
        boolean isLoopback = group.isEmpty() && network.isSelf(from);
        boolean isUnicast = group.isEmpty() || group.equals(network.localHost().getHostAddress());
        boolean isAtAddress =
                address == null || address.isAnyLocalAddress() || address.isLoopbackAddress() == isLoopback;
        boolean isForThis = isAtAddress && (isUnicast || groups.contains(group));
        if (isForThis && received.size() < MAX_WAITING && datagram.isIntact()) {
            byte[] data = datagram.data().clone();
            InetAddress sender = isLoopback ? Network.loopback() : Network.addressOf(from);
            DatagramPacket packet = new DatagramPacket(data, data.length, sender, datagram.fromPort());
            if (peer == null || peer.equals(packet.getSocketAddress())) {
                received.add(packet);
            }
        }
    }

    /** Returns and removes the first packet; null if there is none. */
    @Nullable
    DatagramPacket poll() {
        return received.poll();
    }

    boolean isReadable() {
        return !received.isEmpty();
    }

    /** Waits for a packet, without a limit if the time is 0, and leaves it in the queue. */
    DatagramPacket await(long timeoutNanos) throws IOException {
        long begin = network.monotonic();
        while (received.isEmpty()) {
            if (isClosed) {
                throw new SocketException("Socket closed");
            }
            long left = timeoutNanos == 0 ? 0 : timeoutNanos - (network.monotonic() - begin);
            if (timeoutNanos > 0 && left <= 0) {
                throw new SocketTimeoutException("Receive timed out");
            }
            network.awaitChange(left);
        }
        return received.getFirst();
    }

    void close() {
        isClosed = true;
        network.unbind(this);
    }
}
