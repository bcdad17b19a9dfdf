package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.*;
import java.nio.channels.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;

/** Servers with selectors: frames, partial writes, proxies, idle connections. */
public final class Selected {
    private Selected() {}

    public static void main(String... names) {
        run(Selected.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    interface Handler {
        void handle(SelectionKey key) throws IOException;
    }

    /** Runs a server in a thread, and returns its address. */
    static SocketAddress serve(int interest, Handler handler) throws IOException {
        Selector s = Selector.open();
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        l.configureBlocking(false);
        l.register(s, SelectionKey.OP_ACCEPT);
        start("loop", () -> {
            while (true) {
                s.select(key -> {
                    try {
                        if (key.isAcceptable()) {
                            SocketChannel c = l.accept();
                            c.configureBlocking(false);
                            c.register(s, interest);
                        } else {
                            handler.handle(key);
                        }
                    } catch (IOException e) {
                        key.cancel();
                    }
                });
            }
        });
        return l.getLocalAddress();
    }

    static void echo() throws Exception {
        SocketAddress a = serve(SelectionKey.OP_READ, key -> {
            SocketChannel c = (SocketChannel) key.channel();
            ByteBuffer b = ByteBuffer.allocate(100);
            if (c.read(b) < 0) {
                c.close();
            } else {
                c.write(b.flip());
            }
        });
        List<Socket> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Socket s = new Socket();
            s.connect(a);
            all.add(s);
        }
        for (int i = 4; i >= 0; i--) {
            all.get(i).getOutputStream().write(i);
        }
        for (Socket s : all) {
            print(s.getInputStream().read());
            s.shutdownOutput();
            print(s.getInputStream().read());
        }
    }

    static void frames() throws Exception {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        SocketAddress a = serve(SelectionKey.OP_READ, key -> {
            ByteBuffer b = (ByteBuffer) key.attachment();
            if (b == null) {
                key.attach(b = ByteBuffer.allocate(10_000));
            }
            if (((SocketChannel) key.channel()).read(b) < 0) {
                key.cancel();
            }
            b.flip();
            while (b.remaining() >= 4 && b.remaining() >= 4 + b.getInt(b.position())) {
                int n = b.getInt();
                b.position(b.position() + n);
                sizes.add(n);
            }
            b.compact();
        });
        try (Socket s = new Socket(LO, ((InetSocketAddress) a).getPort())) {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            DataOutputStream d = new DataOutputStream(all);
            for (int n : new int[] {3, 0, 2000, 1}) {
                d.writeInt(n);
                d.write(new byte[n]);
            }
            byte[] bytes = all.toByteArray();
            for (int at = 0; at < bytes.length; at += 700) {
                s.getOutputStream().write(bytes, at, Math.min(700, bytes.length - at));
                sleep(5);
            }
            sleep(100);
            print(sizes);
        }
    }

    static void partialWrites() throws Exception {
        AtomicInteger rounds = new AtomicInteger();
        SocketAddress a = serve(SelectionKey.OP_WRITE, key -> {
            ByteBuffer b = (ByteBuffer) key.attachment();
            if (b == null) {
                key.attach(b = ByteBuffer.allocate(20_000_000));
            }
            rounds.incrementAndGet();
            ((SocketChannel) key.channel()).write(b);
            if (!b.hasRemaining()) {
                key.channel().close();
            }
        });
        try (Socket s = new Socket(LO, ((InetSocketAddress) a).getPort())) {
            sleep(200);
            long sum = 0;
            byte[] b = new byte[100_000];
            for (int n = s.getInputStream().read(b);
                    n >= 0;
                    n = s.getInputStream().read(b)) {
                sum += n;
            }
            print(sum + " in many rounds " + (rounds.get() > 1));
        }
    }

    static void writeInterestOnDemand() throws Exception {
        SocketAddress a = serve(SelectionKey.OP_READ, key -> {
            SocketChannel c = (SocketChannel) key.channel();
            if (key.isWritable()) {
                c.write(ByteBuffer.wrap("reply".getBytes()));
                key.interestOpsAnd(~SelectionKey.OP_WRITE);
            } else if (c.read(ByteBuffer.allocate(10)) > 0) {
                key.interestOpsOr(SelectionKey.OP_WRITE);
            }
        });
        try (Socket s = new Socket(LO, ((InetSocketAddress) a).getPort())) {
            for (int i = 0; i < 2; i++) {
                s.getOutputStream().write(1);
                print(new String(s.getInputStream().readNBytes(5)));
            }
        }
    }

    static void nonBlockingConnect() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        Selector s = Selector.open();
        SocketChannel c = SocketChannel.open();
        c.configureBlocking(false);
        c.register(s, SelectionKey.OP_CONNECT);
        boolean now = c.connect(l.getLocalAddress());
        print(now || c.isConnectionPending());
        while (!c.finishConnect()) {
            s.select();
        }
        print(c.isConnected() + " " + c.isConnectionPending() + " " + c.finishConnect());
        SocketChannel d = SocketChannel.open();
        d.configureBlocking(false);
        int closed = l.socket().getLocalPort();
        l.close();
        attempt("refused", () -> {
            if (!d.connect(new InetSocketAddress(LO, closed))) {
                d.register(s, SelectionKey.OP_CONNECT);
                s.select(key -> {});
                d.finishConnect();
            }
        });
        print(d.isOpen());
    }

    static void selectedAgain() throws Exception {
        Selector s = Selector.open();
        Pipe p = Pipe.open();
        p.source().configureBlocking(false);
        p.source().register(s, SelectionKey.OP_READ);
        p.sink().write(ByteBuffer.wrap(new byte[2]));
        print(s.select() + " " + s.selectedKeys().size());
        print(s.select(50) + " " + s.selectedKeys().size());
        s.selectedKeys().clear();
        print(s.select(50) + " " + s.selectedKeys().size());
        p.source().read(ByteBuffer.allocate(5));
        s.selectedKeys().clear();
        print(duration(() -> print(s.select(100))));
    }

    static void cancelledKeys() throws Exception {
        Selector s = Selector.open();
        Pipe p = Pipe.open();
        p.source().configureBlocking(false);
        SelectionKey k = p.source().register(s, SelectionKey.OP_READ, "x");
        attempt("blocking", () -> p.source().configureBlocking(true));
        k.cancel();
        print(k.isValid() + " " + s.keys().size() + " " + p.source().isRegistered());
        attempt("register", () -> p.source().register(s, SelectionKey.OP_READ));
        s.selectNow();
        print(s.keys().size() + " " + p.source().isRegistered());
        attempt("blocking", () -> p.source().configureBlocking(true));
        attempt("interest", () -> k.interestOps(1));
        attempt("two selectors", () -> {
            p.source().configureBlocking(false);
            p.source().register(s, 1);
            p.source().register(Selector.open(), 1);
        });
    }

    static void idleConnections() throws Exception {
        Map<SelectionKey, Long> seen = new ConcurrentHashMap<>();
        SocketAddress a = serve(SelectionKey.OP_READ, key -> {
            seen.put(key, System.nanoTime());
            ((SocketChannel) key.channel()).read(ByteBuffer.allocate(10));
        });
        start("reaper", () -> {
            while (true) {
                sleep(30);
                for (var e : seen.entrySet()) {
                    if (System.nanoTime() - e.getValue() > 300_000_000) {
                        seen.remove(e.getKey());
                        e.getKey().channel().close();
                    }
                }
            }
        });
        Socket busy = new Socket(LO, ((InetSocketAddress) a).getPort());
        Socket idle = new Socket(LO, ((InetSocketAddress) a).getPort());
        idle.getOutputStream().write(1);
        for (int i = 0; i < 8; i++) {
            busy.getOutputStream().write(1);
            sleep(100);
        }
        print(idle.getInputStream().read() + " " + seen.size());
    }

    static void proxy() throws Exception {
        ServerSocket back = new ServerSocket(0, 50, LO);
        start("back", () -> {
            Socket s = back.accept();
            s.getOutputStream()
                    .write(("from the back: " + new String(s.getInputStream().readAllBytes())).getBytes());
            s.close();
        });
        ServerSocket front = new ServerSocket(0, 50, LO);
        start("front", () -> {
            Socket c = front.accept();
            Socket s = new Socket(LO, back.getLocalPort());
            start(() -> {
                c.getInputStream().transferTo(s.getOutputStream());
                s.shutdownOutput();
            });
            s.getInputStream().transferTo(c.getOutputStream());
            c.shutdownOutput();
        });
        Socket c = new Socket(LO, front.getLocalPort());
        c.getOutputStream().write("hello".getBytes());
        c.shutdownOutput();
        print(new String(c.getInputStream().readAllBytes()));
    }

    static void manyClients() throws Exception {
        ServerSocket l = new ServerSocket(0, 200, LO);
        AtomicLong sum = new AtomicLong();
        try (var e = Executors.newVirtualThreadPerTaskExecutor()) {
            e.submit(() -> {
                for (int i = 0; i < 100; i++) {
                    Socket s = l.accept();
                    e.submit(() -> sum.addAndGet(s.getInputStream().read()));
                }
                return null;
            });
            for (int i = 0; i < 100; i++) {
                int n = i;
                e.submit(() -> {
                    try (Socket s = new Socket(LO, l.getLocalPort())) {
                        s.getOutputStream().write(n);
                    }
                    return null;
                });
            }
        }
        print(sum);
    }

    static void lineProtocol() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            Socket s = l.accept();
            var r = new BufferedReader(new InputStreamReader(s.getInputStream(), StandardCharsets.UTF_8));
            var w = new PrintWriter(new OutputStreamWriter(s.getOutputStream(), StandardCharsets.UTF_8), true);
            for (String line = r.readLine(); line != null; line = r.readLine()) {
                w.println(line.toUpperCase(Locale.ROOT));
            }
            w.close();
        });
        Socket c = new Socket(LO, l.getLocalPort());
        c.getOutputStream().write("grün\r\nzwei\ndr".getBytes(StandardCharsets.UTF_8));
        sleep(20);
        c.getOutputStream().write("ei".getBytes());
        c.shutdownOutput();
        print(new String(c.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList());
    }

    static void objectsOverSockets() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            Socket s = l.accept();
            ObjectOutputStream out = new ObjectOutputStream(s.getOutputStream());
            out.flush();
            ObjectInputStream in = new ObjectInputStream(s.getInputStream());
            @SuppressWarnings("unchecked")
            Map<String, Integer> m = (Map<String, Integer>) in.readObject();
            out.writeObject(m.values().stream().mapToInt(i -> i).sum());
            out.flush();
        });
        Socket c = new Socket(LO, l.getLocalPort());
        ObjectOutputStream out = new ObjectOutputStream(c.getOutputStream());
        out.writeObject(new TreeMap<>(Map.of("a", 1, "b", 2)));
        out.flush();
        print(new ObjectInputStream(c.getInputStream()).readObject());
    }

    static void options() throws Exception {
        try (SocketChannel c = SocketChannel.open();
                Socket s = new Socket()) {
            for (var o : List.of(
                    StandardSocketOptions.TCP_NODELAY,
                    StandardSocketOptions.SO_KEEPALIVE,
                    jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE,
                    jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL,
                    jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT,
                    jdk.net.ExtendedSocketOptions.TCP_QUICKACK)) {
                print(o.name() + " " + c.supportedOptions().contains(o) + " "
                        + s.supportedOptions().contains(o));
            }
            s.setOption(jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE, 60);
            print(s.getOption(jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE));
            c.setOption(jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT, 4);
            print(c.getOption(jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT));
        }
    }

    static void datagramServer() throws Exception {
        DatagramChannel l = DatagramChannel.open().bind(new InetSocketAddress(LO, 0));
        l.configureBlocking(false);
        Selector s = Selector.open();
        l.register(s, SelectionKey.OP_READ);
        start(() -> {
            while (s.select() >= 0) {
                s.selectedKeys().clear();
                ByteBuffer b = ByteBuffer.allocate(100);
                for (SocketAddress from = l.receive(b); from != null; from = l.receive(b.clear())) {
                    l.send(b.flip(), from);
                }
            }
        });
        try (DatagramSocket c = new DatagramSocket()) {
            c.setSoTimeout(2000);
            c.connect(l.getLocalAddress());
            for (String t : List.of("a", "bb")) {
                c.send(new DatagramPacket(t.getBytes(), t.length()));
                DatagramPacket p = new DatagramPacket(new byte[10], 10);
                c.receive(p);
                print(p.getLength() + " " + new String(p.getData(), 0, p.getLength()));
            }
        }
    }

    static void resetWhileReading() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        Socket c = new Socket(LO, l.getLocalPort());
        Socket s = l.accept();
        c.setSoLinger(true, 0);
        start(() -> {
            sleep(50);
            c.close();
        });
        attempt("read", () -> s.getInputStream().read());
        attempt("write", () -> s.getOutputStream().write(1));
    }

    static void connectionReuseAfterRestart() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        int port = l.getLocalPort();
        Socket c = new Socket(LO, port);
        l.accept().close();
        l.close();
        c.close();
        ServerSocket again = new ServerSocket();
        again.setReuseAddress(true);
        again.bind(new InetSocketAddress(LO, port));
        print(again.getLocalPort() == port);
        attempt("twice", () -> new ServerSocket(port, 50, LO));
    }

    /** Lets several threads write to a stream whose reader is slow, and returns the number of bytes that arrive. */
    static long written(Socket reader, Action write) throws Exception {
        List<Thread> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            all.add(start(write));
        }
        sleep(100);
        long sum = reader.getInputStream().readNBytes(4_000_000).length;
        for (Thread t : all) {
            t.join(1000);
        }
        return sum;
    }

    static void sharedDataOutput() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        DataOutputStream d = new DataOutputStream(new Socket(LO, l.getLocalPort()).getOutputStream());
        print(written(l.accept(), () -> d.write(new byte[1_000_000])));
        print(d.size());
    }

    static void sharedChannelStream() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        SocketChannel c = SocketChannel.open(l.getLocalSocketAddress());
        OutputStream out = java.nio.channels.Channels.newOutputStream(c);
        InputStream in = java.nio.channels.Channels.newInputStream(c);
        start("reader", () -> in.read());
        sleep(50);
        print(written(l.accept(), () -> out.write(new byte[1_000_000])));
    }

    static void sharedWritableChannel() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        WritableByteChannel w =
                java.nio.channels.Channels.newChannel(new Socket(LO, l.getLocalPort()).getOutputStream());
        print(written(l.accept(), () -> w.write(ByteBuffer.allocate(1_000_000))));
    }

    static void fileToSocket() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        java.nio.file.Path p = java.nio.file.Files.write(java.nio.file.Path.of("big"), new byte[300_000]);
        start(() -> {
            try (SocketChannel c = l.accept();
                    FileChannel f = FileChannel.open(p)) {
                for (long at = 0; at < f.size(); ) {
                    at += f.transferTo(at, f.size() - at, c);
                }
            }
        });
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        try (FileChannel f = FileChannel.open(
                java.nio.file.Path.of("copy"),
                java.nio.file.StandardOpenOption.CREATE,
                java.nio.file.StandardOpenOption.WRITE)) {
            long at = 0;
            for (long n = f.transferFrom(c, 0, 1 << 20); n > 0; n = f.transferFrom(c, at, 1 << 20)) {
                at += n;
            }
            print(at + " " + f.size());
        }
    }

    static void anyAddress() throws Exception {
        ServerSocket l = new ServerSocket(0);
        print(l.getInetAddress().isAnyLocalAddress());
        for (String host :
                List.of("localhost", "127.0.0.1", InetAddress.getLocalHost().getHostName())) {
            try (Socket c = new Socket(host, l.getLocalPort());
                    Socket s = l.accept()) {
                c.getOutputStream().write(1);
                print(s.getInputStream().read() + " " + s.getPort() / c.getLocalPort());
            }
        }
    }

    static void channelGroups() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        SocketChannel s = l.accept();
        ByteBuffer[] parts = {ByteBuffer.wrap("ab".getBytes()), ByteBuffer.allocate(0), ByteBuffer.wrap("c".getBytes())
        };
        print(c.write(parts));
        c.shutdownOutput();
        ByteBuffer b = ByteBuffer.allocate(10);
        while (s.read(b) >= 0) {}
        print(b.position() + " " + s.read(b));
        attempt("after shutdown", () -> c.write(ByteBuffer.allocate(1)));
    }
}
