package dev.orrery.programs.net;

import dev.orrery.programs.thread.SimulatedThread;
import dev.orrery.programs.thread.Threads;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.tcp.Datagram;
import dev.orrery.tcp.Tcp;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The network as one incarnation of a Java program sees it: TCP, datagrams and selectors. */
public final class Network extends Tcp {
    private final Threads threads;
    private final SelectorProvider provider = new SimulatedSelectorProvider(this);
    private final Map<Integer, DatagramPort> datagrams = new TreeMap<>();
    /** The threads that wait for any of several connections. */
    private final List<SimulatedThread> selecting = new ArrayList<>();

    /**
     * Creates a network without connections.
     *
     * @param nodes the nodes that have names; the list may grow during the run
     * @param hostName the name that this node knows itself by
     */
    public Network(Host host, Threads threads, List<NodeId> nodes, String hostName) {
        super(host, threads, threads.random(), nodes, hostName);
        this.threads = threads;
    }

    @Override
    public void remain(Host system) {
        datagrams.clear();
        selecting.clear();
        super.remain(system);
    }

    /** Returns the provider of channels to this network. */
    public SelectorProvider provider() {
        return provider;
    }

    /** Returns the interfaces of this host: that to the other hosts, and the loopback interface. */
    public List<NetworkInterface> networkInterfaces() {
        return List.of(
                SimulatedSocket.networkInterface("eth0", 2, localHost()),
                SimulatedSocket.networkInterface("lo", 1, loopback()));
    }

    /** Waits until anything has changed; without a limit if the time is 0. */
    void awaitChange(long timeoutNanos) {
        SimulatedThread self = threads.current();
        selecting.add(self);
        threads.awaitInput(timeoutNanos);
        selecting.remove(self);
    }

    /** Wakes the threads that wait for any change. */
    @Override
    public void changed() {
        List.copyOf(selecting).forEach(threads::wake);
    }

    long monotonic() {
        return threads.monotonic();
    }

    // --- datagrams ---

    /** Creates a socket for datagrams, and binds it unless the address is null. */
    public DatagramSocket datagrams(@Nullable SocketAddress address) throws SocketException {
        return SimulatedDatagramSocket.create(this, address);
    }

    int bind(DatagramPort port, int number) throws SocketException {
        int bound = number == 0 ? freePort() : number;
        if (datagrams.putIfAbsent(bound, port) != null) {
            throw new BindException("Address already in use");
        }
        return bound;
    }

    void unbind(DatagramPort port) {
        datagrams.remove(port.number(), port);
        changed();
    }

    /** Sends a packet to a host, or to all if it is for a group. */
    void send(InetAddress to, Datagram datagram) throws IOException {
        List<NodeId> receivers = to.isMulticastAddress() ? List.copyOf(nodes()) : List.of(node(to));
        threads.afterwards(() -> receivers.forEach(node -> host().send(node, datagram)));
    }

    @Override
    public void receive(NodeId from, Message message) {
        super.receive(from, message);
        if (message instanceof Datagram datagram) {
            DatagramPort port = datagrams.get(datagram.toPort());
            if (port != null) {
                port.take(from, datagram);
                changed();
            } else if (datagram.toPort() == NameServer.PORT && isSelf(from)) {
                byte[] response = NameServer.respond(datagram.data(), this);
                host().send(from, Datagram.of(NameServer.PORT, datagram.fromPort(), datagram.group(), response));
            }
        }
    }
}
