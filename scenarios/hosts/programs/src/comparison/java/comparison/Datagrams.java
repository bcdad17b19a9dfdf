package comparison;

import static comparison.Steps.*;

import java.net.*;
import java.nio.*;
import java.nio.channels.*;

/** Datagrams. */
public final class Datagrams {
    private Datagrams() {}

    public static void main(String... names) {
        run(Datagrams.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    static void datagrams() throws Exception {
        DatagramSocket a = new DatagramSocket(0, LO), b = new DatagramSocket(0, LO);
        b.setSoTimeout(200);
        print(duration(() -> b.receive(new DatagramPacket(new byte[1], 1))));
        a.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, LO, b.getLocalPort()));
        DatagramPacket q = new DatagramPacket(new byte[2], 2);
        b.receive(q);
        print("truncated " + q.getLength() + " from " + (q.getPort() == a.getLocalPort()));
        a.send(new DatagramPacket(new byte[0], 0, LO, b.getLocalPort()));
        DatagramPacket z = new DatagramPacket(new byte[2], 2);
        b.receive(z);
        print("empty " + z.getLength());
        attempt("too long", () -> a.send(new DatagramPacket(new byte[70000], 70000, LO, b.getLocalPort())));
        attempt("no address", () -> a.send(new DatagramPacket(new byte[1], 1)));
        print(a.getBroadcast() + " " + a.isConnected() + " " + a.getPort());
        int bp = b.getLocalPort();
        attempt("in use", () -> new DatagramSocket(bp, LO));
        b.close();
        attempt("closed", () -> b.receive(q));
        a.connect(LO, bp);
        attempt("to another", () -> a.send(new DatagramPacket(new byte[1], 1, LO, bp + 1)));
        attempt("send 1", () -> a.send(new DatagramPacket(new byte[1], 1)));
        sleep(50);
        a.setSoTimeout(200);
        attempt("port unreachable", () -> a.receive(q));
    }

    static void datagramChannel() throws Exception {
        DatagramChannel a = DatagramChannel.open().bind(new InetSocketAddress(LO, 0)),
                b = DatagramChannel.open().bind(new InetSocketAddress(LO, 0));
        b.configureBlocking(false);
        print("none " + b.receive(ByteBuffer.allocate(5)));
        attempt("read unconnected", () -> b.read(ByteBuffer.allocate(1)));
        attempt("write unconnected", () -> b.write(ByteBuffer.allocate(1)));
        print(a.send(ByteBuffer.wrap(new byte[4]), b.getLocalAddress()));
        sleep(20);
        ByteBuffer x = ByteBuffer.allocate(2);
        print(a.getLocalAddress().equals(b.receive(x)) + " " + x.position() + " rest lost "
                + b.receive(ByteBuffer.allocate(5)));
        a.connect(b.getLocalAddress());
        print(a.isConnected());
        attempt("send elsewhere", () -> a.send(ByteBuffer.allocate(1), new InetSocketAddress(LO, 9)));
        a.disconnect();
        print(a.isConnected());
        attempt("long", () -> a.send(ByteBuffer.allocate(70000), b.getLocalAddress()));
        Thread r = start(() -> {
            attempt("receive", () -> a.receive(ByteBuffer.allocate(1)));
            print(Thread.currentThread().isInterrupted());
        });
        sleep(50);
        r.interrupt();
        r.join(1000);
    }

    static void datagramConnect() throws Exception {
        InetAddress lo = InetAddress.getLoopbackAddress();
        DatagramSocket a = new DatagramSocket(0, lo), b = new DatagramSocket(0, lo);
        attempt("connect", () -> a.connect(lo, b.getLocalPort()));
        attempt("connect address", () -> b.connect(new InetSocketAddress(lo, a.getLocalPort())));
        attempt("send", () -> a.send(new DatagramPacket(new byte[2], 2)));
        DatagramPacket q = new DatagramPacket(new byte[9], 9);
        b.setSoTimeout(500);
        attempt("receive", () -> b.receive(q));
        print(q.getLength());
    }

    static void datagramLimits() throws Exception {
        InetAddress lo = InetAddress.getLoopbackAddress();
        DatagramSocket a = new DatagramSocket(0, lo), b = new DatagramSocket(0, lo);
        b.setSoTimeout(300);
        attempt("65507", () -> a.send(new DatagramPacket(new byte[65507], 65507, lo, b.getLocalPort())));
        attempt("65508", () -> a.send(new DatagramPacket(new byte[65508], 65508, lo, b.getLocalPort())));
        DatagramPacket q = new DatagramPacket(new byte[70000], 70000);
        b.receive(q);
        print(q.getLength());
        attempt("second", () -> b.receive(q));
        for (int i = 0; i < 3000; i++) a.send(new DatagramPacket(new byte[1000], 1000, lo, b.getLocalPort()));
        int n = 0;
        try {
            while (true) {
                b.receive(q);
                n++;
            }
        } catch (SocketTimeoutException e) {
            print("some of 3000 packets lost for want of a buffer: " + (n < 3000));
        }
        DatagramPacket r = new DatagramPacket(new byte[10], 10);
        a.send(new DatagramPacket(new byte[5], 5, lo, b.getLocalPort()));
        b.receive(r);
        a.send(new DatagramPacket(new byte[8], 8, lo, b.getLocalPort()));
        b.receive(r);
        print("length when a packet is used again " + r.getLength());
    }

    static void socketOfAChannel() throws Exception {
        DatagramChannel channel = DatagramChannel.open(StandardProtocolFamily.INET);
        DatagramSocket view = channel.socket(), other = new DatagramSocket(0, LO);
        print(view.isBound() + " " + view.getLocalPort() + " " + (view.getChannel() == channel));
        channel.bind(new InetSocketAddress(LO, 0));
        print(view.isBound() + " " + view.getLocalSocketAddress().equals(channel.getLocalAddress()));
        attempt("bind again", () -> view.bind(null));
        view.setReuseAddress(true);
        print(channel.getOption(StandardSocketOptions.SO_REUSEADDR));
        view.send(new DatagramPacket(new byte[3], 3, other.getLocalSocketAddress()));
        DatagramPacket packet = new DatagramPacket(new byte[5], 5);
        other.receive(packet);
        other.send(packet);
        view.setSoTimeout(200);
        view.receive(packet);
        print(packet.getLength() + " " + (packet.getPort() == other.getLocalPort()));
        channel.connect(other.getLocalSocketAddress());
        print(view.isConnected() + " " + (view.getPort() == other.getLocalPort()));
        channel.configureBlocking(false);
        attempt("not blocking", () -> view.receive(packet));
        view.close();
        print(channel.isOpen() + " " + view.isClosed() + " " + view.getLocalPort());
    }
}
