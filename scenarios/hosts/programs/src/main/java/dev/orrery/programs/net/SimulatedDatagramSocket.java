package dev.orrery.programs.net;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.DatagramSocketImpl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOptions;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The implementation of a {@link DatagramSocket} of a program. */
public final class SimulatedDatagramSocket extends DatagramSocketImpl {
    private static final MethodHandle NEW_SOCKET;
    private static final VarHandle DELEGATE;
    private static final VarHandle IMPL;

    static {
        try {
            Class<?> type = Class.forName("java.net.NetMulticastSocket");
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            NEW_SOCKET = lookup.findConstructor(type, MethodType.methodType(void.class, DatagramSocketImpl.class))
                    .asType(MethodType.methodType(DatagramSocket.class, DatagramSocketImpl.class));
            DELEGATE = MethodHandles.privateLookupIn(DatagramSocket.class, MethodHandles.lookup())
                    .findVarHandle(DatagramSocket.class, "delegate", DatagramSocket.class);
            IMPL = lookup.findVarHandle(type, "impl", DatagramSocketImpl.class);
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private final DatagramPort port;
    private final SocketSettings settings;
    private long timeoutNanos;

    SimulatedDatagramSocket(DatagramPort port, SocketSettings settings) {
        this.port = port;
        this.settings = settings;
    }

    /** Creates a socket that can also do multicast, and binds it unless the address is null. */
    static DatagramSocket create(Network network, @Nullable SocketAddress address) throws SocketException {
        DatagramSocketImpl impl =
                new SimulatedDatagramSocket(new DatagramPort(network), new SocketSettings(SocketSettings.DATAGRAM));
        DatagramSocket socket;
        try {
            socket = (DatagramSocket) NEW_SOCKET.invokeExact(impl);
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
        if (address != null) {
            socket.bind(address);
        }
        return socket;
    }

    /** Receives a packet in place of the JDK's method, which would wait in a monitor. */
    public static void receive(DatagramSocket socket, DatagramPacket into) throws IOException {
        ((SimulatedDatagramSocket) IMPL.get(DELEGATE.get(socket))).receive(into);
    }

    @Override
    protected void create() {}

    @Override
    protected void bind(int wanted, InetAddress address) throws SocketException {
        port.bind(wanted, address);
        localPort = port.number();
    }

    @Override
    protected void connect(InetAddress address, int to) throws SocketException {
        port.connect(new InetSocketAddress(address, to));
    }

    @Override
    protected void disconnect() {
        port.disconnect();
    }

    @Override
    protected void send(DatagramPacket packet) throws IOException {
        byte[] data = Arrays.copyOfRange(packet.getData(), packet.getOffset(), packet.getOffset() + packet.getLength());
        port.send(packet.getAddress(), packet.getPort(), data);
    }

    @Override
    protected void receive(DatagramPacket into) throws IOException {
        DatagramPacket first = port.await(timeoutNanos);
        port.poll();
        int length = Math.min(first.getLength(), into.getData().length - into.getOffset());
        System.arraycopy(first.getData(), 0, into.getData(), into.getOffset(), length);
        into.setLength(length);
        into.setAddress(first.getAddress());
        into.setPort(first.getPort());
    }

    @Override
    protected int peek(InetAddress address) throws IOException {
        return port.await(timeoutNanos).getPort();
    }

    @Override
    protected int peekData(DatagramPacket into) throws IOException {
        DatagramPacket first = port.await(timeoutNanos);
        into.setAddress(first.getAddress());
        into.setPort(first.getPort());
        return first.getPort();
    }

    @Override
    protected void close() {
        port.close();
    }

    @Override
    public void setOption(int option, Object value) {
        settings.set(option, value);
        if (option == SocketOptions.SO_TIMEOUT && value instanceof Integer millis) {
            timeoutNanos = millis * 1_000_000L;
        }
    }

    @Override
    public Object getOption(int option) throws SocketException {
        return settings.get(option);
    }

    @Override
    @Deprecated
    // The JDK still requires this method.
    @SuppressWarnings("removal")
    protected void setTTL(byte hops) {}

    @Override
    @Deprecated
    // It is the JDK's method.
    @SuppressWarnings({"InlineMeSuggester", "removal"})
    protected byte getTTL() {
        return 1;
    }

    @Override
    protected void setTimeToLive(int hops) {}

    @Override
    protected int getTimeToLive() {
        return 1;
    }

    @Override
    protected void join(InetAddress group) throws IOException {
        port.join(group);
    }

    @Override
    protected void leave(InetAddress group) {
        port.leave(group);
    }

    @Override
    protected void joinGroup(SocketAddress group, @Nullable NetworkInterface by) throws IOException {
        join(((InetSocketAddress) group).getAddress());
    }

    @Override
    protected void leaveGroup(SocketAddress group, @Nullable NetworkInterface by) {
        leave(((InetSocketAddress) group).getAddress());
    }
}
