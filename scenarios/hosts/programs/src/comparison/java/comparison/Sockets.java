package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.channels.*;
import java.util.*;
import java.util.concurrent.*;

/** Sockets on the loopback interface. */
public final class Sockets {
    private Sockets() {}

    public static void main(String... names) {
        run(Sockets.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    static ServerSocket server() throws IOException {
        return new ServerSocket(0, 50, LO);
    }

    static Socket[] pair() throws Exception {
        try (ServerSocket s = server()) {
            Socket a = new Socket(LO, s.getLocalPort());
            return new Socket[] {a, s.accept()};
        }
    }

    static int closedPort() throws IOException {
        try (ServerSocket s = server()) {
            return s.getLocalPort();
        }
    }

    static void refused() throws Exception {
        int p = closedPort();
        attempt("Socket", () -> new Socket(LO, p));
        attempt("connect", () -> new Socket().connect(new InetSocketAddress(LO, p), 500));
        attempt("SocketChannel", () -> SocketChannel.open(new InetSocketAddress(LO, p)));
        attempt("unresolved", () -> new Socket().connect(InetSocketAddress.createUnresolved("nosuch", 1)));
        attempt("negative", () -> new Socket().connect(new InetSocketAddress(LO, p), -1));
        Socket s = new Socket();
        attempt("first", () -> s.connect(new InetSocketAddress(LO, p)));
        print("closed after a refused connect " + s.isClosed());
        attempt("again", () -> s.connect(new InetSocketAddress(LO, p)));
        attempt("port 0", () -> new Socket(LO, 0));
        attempt("port 70000", () -> new Socket(LO, 70000));
    }

    static void halfClose() throws Exception {
        Socket[] s = pair();
        s[0].getOutputStream().write("hi".getBytes());
        s[0].shutdownOutput();
        print(new String(s[1].getInputStream().readAllBytes()));
        print("again " + s[1].getInputStream().read());
        s[1].getOutputStream().write("yo".getBytes());
        s[1].close();
        print(new String(s[0].getInputStream().readAllBytes()));
        attempt("write after shutdownOutput", () -> s[0].getOutputStream().write(1));
        attempt("shutdownOutput twice", s[0]::shutdownOutput);
        print(s[0].isOutputShutdown() + " " + s[0].isInputShutdown() + " " + s[0].isClosed() + " "
                + s[0].isConnected());
        attempt("getOutputStream", s[0]::getOutputStream);
    }

    static void shutdownInput() throws Exception {
        Socket[] s = pair();
        s[1].getOutputStream().write(1);
        sleep(50);
        s[0].shutdownInput();
        result("read", () -> s[0].getInputStream().read());
        result("available", () -> s[0].getInputStream().available());
        print(s[0].isInputShutdown());
    }

    static void shutdownInputWhileReading() throws Exception {
        Socket[] s = pair();
        Thread r = start(() -> result("read", () -> s[0].getInputStream().read()));
        sleep(50);
        s[0].shutdownInput();
        r.join(500);
        print("reader ended " + !r.isAlive());
    }

    static void afterClose() throws Exception {
        Socket[] s = pair();
        InputStream in = s[0].getInputStream();
        OutputStream out = s[0].getOutputStream();
        int lp = s[0].getLocalPort(), pp = s[0].getPort();
        s[0].close();
        attempt("read", in::read);
        attempt("write", () -> out.write(1));
        attempt("available", in::available);
        attempt("getInputStream", s[0]::getInputStream);
        attempt("setSoTimeout", () -> s[0].setSoTimeout(1));
        attempt("shutdownOutput", s[0]::shutdownOutput);
        print(s[0].isConnected() + " " + s[0].isBound() + " port kept " + (s[0].getPort() == pp) + " local kept "
                + (s[0].getLocalPort() == lp));
        print("remote address kept " + s[0].getRemoteSocketAddress() != null);
        attempt("close again", s[0]::close);
        attempt("connect", () -> s[0].connect(new InetSocketAddress(LO, 1)));
    }

    static void closeStreamClosesSocket() throws Exception {
        Socket[] s = pair();
        s[0].getInputStream().close();
        print(s[0].isClosed());
        s[1].getOutputStream().close();
        print(s[1].isClosed());
    }

    static void unreadDataResets() throws Exception {
        Socket[] s = pair();
        s[0].getOutputStream().write(new byte[10]);
        sleep(50);
        s[1].close();
        sleep(50);
        result(
                "read after peer closed with unread data",
                () -> s[0].getInputStream().read());
    }

    static void linger0Resets() throws Exception {
        Socket[] s = pair();
        s[1].setSoLinger(true, 0);
        s[1].close();
        sleep(50);
        result("read", () -> s[0].getInputStream().read());
        attempt("write", () -> {
            for (int i = 0; i < 3; i++) {
                s[0].getOutputStream().write(1);
                sleep(20);
            }
        });
    }

    static void readAfterReset() throws Exception {
        Socket[] s = pair();
        s[1].close();
        sleep(50);
        result("read", () -> s[0].getInputStream().read());
        result("read again", () -> s[0].getInputStream().read());
    }

    static void timeouts() throws Exception {
        Socket[] s = pair();
        s[0].setSoTimeout(200);
        print(duration(() -> s[0].getInputStream().read()));
        s[1].getOutputStream().write(5);
        result("read after a timeout", () -> s[0].getInputStream().read());
        print(s[0].getSoTimeout());
        attempt("negative", () -> s[0].setSoTimeout(-1));
        ServerSocket l = server();
        l.setSoTimeout(200);
        print(duration(l::accept));
        print(l.getSoTimeout());
    }

    static void interruptRead() throws Exception {
        Socket[] s = pair();
        Thread r = start(() -> {
            result("read", () -> s[0].getInputStream().read());
            print("flag " + Thread.currentThread().isInterrupted());
        });
        sleep(50);
        print(r.getState());
        r.interrupt();
        sleep(50);
        print("still reads " + r.isAlive());
        s[1].getOutputStream().write(7);
        r.join(1000);
    }

    static void interruptVirtualRead() throws Exception {
        Socket[] s = pair();
        Thread r = Thread.startVirtualThread(() -> {
            result("read", () -> s[0].getInputStream().read());
            print("flag " + Thread.currentThread().isInterrupted() + " closed " + s[0].isClosed());
        });
        sleep(50);
        r.interrupt();
        r.join(500);
        print("ended " + !r.isAlive());
    }

    static void interruptAccept() throws Exception {
        ServerSocket l = server();
        Thread r = start(() -> result("accept", l::accept));
        sleep(50);
        r.interrupt();
        r.join(200);
        print("still accepts " + r.isAlive());
    }

    static void interruptSleepingFlagRead() throws Exception {
        Socket[] s = pair();
        s[0].setSoTimeout(200);
        Thread.currentThread().interrupt();
        print(duration(() -> s[0].getInputStream().read()));
        print(Thread.interrupted());
    }

    static void options() throws Exception {
        Socket[] s = pair();
        print("linger " + s[0].getSoLinger());
        print("nodelay " + s[0].getTcpNoDelay());
        print("keepalive " + s[0].getKeepAlive());
        print("oob " + s[0].getOOBInline());
        print("reuse " + s[0].getReuseAddress());
        result("rcvbuf>0", () -> s[0].getReceiveBufferSize() > 0);
        result("sndbuf>0", () -> s[0].getSendBufferSize() > 0);
        result("traffic", () -> s[0].getTrafficClass());
        s[0].setSoLinger(true, 5);
        print(s[0].getSoLinger());
        s[0].setSoLinger(false, 0);
        print(s[0].getSoLinger());
        s[0].setTcpNoDelay(true);
        print(s[0].getTcpNoDelay());
        attempt("traffic", () -> s[0].setTrafficClass(8));
        result("option nodelay", () -> s[0].getOption(StandardSocketOptions.TCP_NODELAY));
        result("option keepalive", () -> s[0].getOption(StandardSocketOptions.SO_KEEPALIVE));
        result("option linger", () -> s[0].getOption(StandardSocketOptions.SO_LINGER));
        result("option rcvbuf>0", () -> s[0].getOption(StandardSocketOptions.SO_RCVBUF) > 0);
        attempt("urgent", () -> s[0].sendUrgentData(1));
        attempt("set rcvbuf 0", () -> s[0].setReceiveBufferSize(0));
        attempt("perf", () -> s[0].setPerformancePreferences(1, 1, 1));
    }

    static void serverOptions() throws Exception {
        ServerSocket l = new ServerSocket();
        print("reuse " + l.getReuseAddress());
        result("rcvbuf>0", () -> l.getReceiveBufferSize() > 0);
        print(l.isBound() + " " + l.getLocalPort() + " " + l.getInetAddress());
        attempt("accept unbound", l::accept);
        l.bind(new InetSocketAddress(LO, 0));
        attempt("bind twice", () -> l.bind(new InetSocketAddress(LO, 0)));
        print(l.getInetAddress());
        attempt("in use", () -> new ServerSocket(l.getLocalPort(), 5, LO));
        result(
                "supports",
                () -> new TreeSet<>(l.supportedOptions().stream()
                        .map(SocketOption::name)
                        .filter(x -> x.startsWith("SO_") && !x.endsWith("NAPI_ID"))
                        .toList()));
        attempt("reuseport", () -> {
            ServerSocket m = new ServerSocket();
            m.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        });
    }

    static void socketBasics() throws Exception {
        Socket s = new Socket();
        print(s.getPort() + " " + s.getLocalPort() + " " + s.getInetAddress() + " " + s.getRemoteSocketAddress() + " "
                + s.isConnected() + " " + s.isBound() + " " + s);
        attempt("in", s::getInputStream);
        attempt("shutdown", s::shutdownInput);
        s.bind(new InetSocketAddress(LO, 0));
        print(s.isBound() + " " + (s.getLocalPort() > 0));
        try (ServerSocket l = server()) {
            int lp = s.getLocalPort();
            s.connect(l.getLocalSocketAddress());
            print("local port kept " + (s.getLocalPort() == lp));
            Socket a = l.accept();
            print("peer sees it " + (a.getPort() == lp));
            print(s.getInetAddress() + " " + a.getInetAddress() + " " + a.getLocalAddress() + " "
                    + s.getLocalAddress());
            attempt("connect twice", () -> s.connect(l.getLocalSocketAddress()));
            print("a.local=server port " + (a.getLocalPort() == l.getLocalPort()));
        }
    }

    static void fixedLocalPort() throws Exception {
        int f = closedPort();
        try (ServerSocket l = server()) {
            Socket s = new Socket(LO, l.getLocalPort(), LO, f);
            print(s.getLocalPort() == f);
        }
    }

    static void backlogOrder() throws Exception {
        ServerSocket l = server();
        Socket a = new Socket(LO, l.getLocalPort());
        a.getOutputStream().write(1);
        Socket b = new Socket(LO, l.getLocalPort());
        b.getOutputStream().write(2);
        sleep(50);
        print(l.accept().getInputStream().read() + " "
                + l.accept().getInputStream().read());
    }

    static void backlogFull() throws Exception {
        ServerSocket l = new ServerSocket(0, 1, LO);
        List<Socket> k = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Socket s = new Socket();
            int n = i;
            result("connect " + n, () -> {
                s.connect(l.getLocalSocketAddress(), 500);
                return "ok";
            });
            k.add(s);
        }
    }

    static void closeListenerWithPending() throws Exception {
        ServerSocket l = server();
        Socket a = new Socket(LO, l.getLocalPort());
        sleep(20);
        l.close();
        sleep(50);
        result("read of pending", () -> a.getInputStream().read());
    }

    static void available() throws Exception {
        Socket[] s = pair();
        print(s[0].getInputStream().available());
        s[1].getOutputStream().write(new byte[5]);
        sleep(50);
        print(s[0].getInputStream().available());
        print(s[0].getInputStream().skip(2) + " " + s[0].getInputStream().available());
        result("read(0 bytes)", () -> s[0].getInputStream().read(new byte[0]));
        s[1].close();
        sleep(20);
        print(s[0].getInputStream().readNBytes(10).length);
        result("available at EOF", () -> s[0].getInputStream().available());
        attempt("bounds", () -> s[0].getInputStream().read(new byte[2], 1, 5));
        attempt("write bounds", () -> s[0].getOutputStream().write(new byte[2], 1, 5));
    }

    static void closeWhileWriting() throws Exception {
        Socket[] s = pair();
        Thread w = start(() -> attempt("write", () -> s[0].getOutputStream().write(new byte[20_000_000])));
        sleep(200);
        s[0].close();
        w.join(1000);
        print("ended " + !w.isAlive());
    }

    static void inetAddress() throws Exception {
        print(InetAddress.getByName("127.0.0.1") + " "
                + InetAddress.getByName("localhost").isLoopbackAddress() + " " + InetAddress.getByName(null) + " "
                + InetAddress.getByName(""));
        result("reachable", () -> LO.isReachable(200));
        attempt("bad", () -> InetAddress.getByAddress(new byte[3]));
        print(InetAddress.getByName("127.0.0.1").getCanonicalHostName());
        print(InetAddress.getLocalHost().getHostName() != null);
        print(new InetSocketAddress("localhost", 5));
        print(new InetSocketAddress(7));
        result("loopback interface", () -> NetworkInterface.getByInetAddress(LO).isLoopback());
        result(
                "some interface is loopback",
                () -> NetworkInterface.networkInterfaces().anyMatch(i -> {
                    try {
                        return i.isLoopback();
                    } catch (Exception e) {
                        return false;
                    }
                }));
    }

    static void objectsOverSockets() throws Exception {
        Socket[] s = pair();
        start(() -> {
            var o = new ObjectOutputStream(s[0].getOutputStream());
            o.writeObject(List.of(1, "a", new Date(5)));
            o.flush();
        });
        print(((List<?>) new ObjectInputStream(s[1].getInputStream()).readObject()).size());
    }

    static void rebindAtOnce() throws Exception {
        ServerSocket l = server();
        int p = l.getLocalPort();
        Socket c = new Socket(LO, p);
        Socket a = l.accept();
        a.close();
        l.close();
        c.close();
        attempt("rebind", () -> new ServerSocket(p, 5, LO).close());
    }

    static void bothFamilies() throws Exception {
        try (ServerSocket a = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            int p = a.getLocalPort();
            attempt("other loopback address", () -> new ServerSocket(p, 5, InetAddress.getByName("127.0.0.2")).close());
            attempt("connect to another address", () -> new Socket(InetAddress.getByName("127.0.0.2"), p).close());
        }
    }

    static void writesToGonePeer() throws Exception {
        try (ServerSocket l = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Socket a = new Socket(InetAddress.getLoopbackAddress(), l.getLocalPort());
            Socket b = l.accept();
            b.close();
            int n = 0;
            try {
                for (; n < 1000; n++) {
                    a.getOutputStream().write(new byte[10]);
                    sleep(10);
                }
            } catch (IOException e) {
                print("write failed within 5: " + (n < 5) + " " + e.getMessage());
            }
            print(n < 1000 ? "noticed" : "1000 writes succeeded to a closed peer");
        }
    }

    static void interruptedVirtualPool() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        ExecutorService e = Executors.newVirtualThreadPerTaskExecutor();
        e.submit(() -> {
            l.accept();
            return 1;
        });
        sleep(50);
        e.shutdownNow();
        print("virtual thread in accept() ends after shutdownNow: " + e.awaitTermination(2, TimeUnit.SECONDS));
    }

    static void socketFactory() throws Exception {
        try (ServerSocket l = javax.net.ServerSocketFactory.getDefault()
                        .createServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Socket s = javax.net.SocketFactory.getDefault()
                        .createSocket(InetAddress.getLoopbackAddress(), l.getLocalPort())) {
            print(l.accept().isConnected());
        }
    }
}
