package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.*;
import java.nio.channels.*;
import java.util.concurrent.*;

/** Channels of sockets, and selectors. */
public final class Channels {
    private Channels() {}

    public static void main(String... names) {
        run(Channels.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    static int closedPort() throws IOException {
        try (ServerSocket s = server()) {
            return s.getLocalPort();
        }
    }

    static ServerSocket server() throws IOException {
        return new ServerSocket(0, 50, LO);
    }

    static void channelShutdownInput() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress()), a = l.accept();
        c.shutdownInput();
        result("read", () -> c.read(ByteBuffer.allocate(1)));
    }

    static void nonBlockingConnect() throws Exception {
        SocketChannel c = SocketChannel.open();
        c.configureBlocking(false);
        int p = closedPort();
        result("connect", () -> c.connect(new InetSocketAddress(LO, p)));
        attempt("finish", () -> {
            while (!c.finishConnect()) Thread.sleep(1);
        });
        print("open " + c.isOpen());
        SocketChannel e = SocketChannel.open();
        e.configureBlocking(false);
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        Selector s = Selector.open();
        SelectionKey k = e.register(s, SelectionKey.OP_CONNECT);
        boolean at = e.connect(l.getLocalAddress());
        if (!at) {
            print(e.isConnectionPending() ? "pending" : "?");
            attempt("connect while pending", () -> e.connect(l.getLocalAddress()));
            attempt("write while pending", () -> {
                if (e.isConnectionPending()) e.write(ByteBuffer.allocate(1));
            });
            s.select();
            print(k.isConnectable() + " " + e.finishConnect());
        } else print("at once");
        l.configureBlocking(false);
        print(l.accept() != null);
        print("accept none " + l.accept());
    }

    static void interruptChannelRead() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        Thread r = start(() -> {
            attempt("read", () -> c.read(ByteBuffer.allocate(1)));
            print("flag " + Thread.currentThread().isInterrupted() + " open " + c.isOpen());
        });
        sleep(50);
        r.interrupt();
        r.join(1000);
        print("ended " + !r.isAlive());
        Thread a = start(() -> {
            attempt("accept", () -> {
                l.accept();
                l.accept();
            });
            print("flag " + Thread.currentThread().isInterrupted() + " open " + l.isOpen());
        });
        sleep(50);
        a.interrupt();
        a.join(1000);
        print("ended " + !a.isAlive());
    }

    static void closeChannelWhileReading() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        l.accept();
        Thread r = start(() -> attempt("read", () -> c.read(ByteBuffer.allocate(1))));
        Thread a = start(() -> attempt("accept", l::accept));
        sleep(50);
        c.close();
        r.join(1000);
        l.close();
        a.join(1000);
        print("ended " + !r.isAlive() + " " + !a.isAlive());
        attempt("accept closed", l::accept);
    }

    static void selectorRules() throws Exception {
        Selector s = Selector.open();
        print(s.selectNow());
        s.wakeup();
        s.wakeup();
        print(duration(s::select));
        print(duration(() -> s.select(200)));
        attempt("negative", () -> s.select(-1));
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        attempt("blocking", () -> l.register(s, SelectionKey.OP_ACCEPT));
        l.configureBlocking(false);
        attempt("bad ops", () -> l.register(s, SelectionKey.OP_READ));
        SelectionKey k = l.register(s, SelectionKey.OP_ACCEPT, "att");
        attempt("blocking(true) while registered", () -> l.configureBlocking(true));
        print(l.register(s, SelectionKey.OP_ACCEPT, "b") == k);
        print(k.attachment() + " " + l.isRegistered() + " " + (l.keyFor(s) == k));
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        print(s.select(1000) + " " + s.selectedKeys().size() + " " + k.isAcceptable());
        print("again " + s.select(100));
        s.selectedKeys().clear();
        print("after clear " + s.select(100));
        attempt("interestOps", () -> k.interestOps(SelectionKey.OP_WRITE));
        attempt("selectedKeys.add", () -> s.selectedKeys().add(k));
        attempt("keys.remove", () -> s.keys().remove(k));
        k.cancel();
        print(k.isValid() + " " + s.keys().size());
        attempt("ready of cancelled", k::readyOps);
        attempt("register before deregistered", () -> l.register(s, SelectionKey.OP_ACCEPT));
        s.selectNow();
        print(s.keys().size() + " " + s.selectedKeys().size());
        attempt("register again", () -> l.register(s, SelectionKey.OP_ACCEPT));
        l.close();
        print("keys after channel close " + s.keys().size());
        s.selectNow();
        print(s.keys().size());
        s.close();
        attempt("closed", s::select);
        attempt("closed now", s::selectNow);
        attempt("wakeup closed", s::wakeup);
    }

    static void selectorInterrupt() throws Exception {
        Selector s = Selector.open();
        Thread r = start(() -> {
            print(duration(s::select));
            print("flag " + Thread.currentThread().isInterrupted() + " open " + s.isOpen());
        });
        sleep(200);
        r.interrupt();
        r.join(1000);
        Thread q = start(() -> {
            attempt("select", s::select);
        });
        sleep(50);
        s.close();
        q.join(1000);
        print("ended " + !q.isAlive());
    }

    static void selectorEof() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress()), a = l.accept();
        Selector s = Selector.open();
        c.configureBlocking(false);
        SelectionKey k = c.register(s, SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        s.select();
        print(k.isReadable() + " " + k.isWritable());
        s.selectedKeys().clear();
        k.interestOps(SelectionKey.OP_READ);
        a.close();
        print(s.select(1000) + " " + k.isReadable() + " " + c.read(ByteBuffer.allocate(1)));
        s.selectedKeys().clear();
        print("EOF stays readable " + s.select(100));
    }

    static void selectorCloseChannelWakes() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        l.configureBlocking(false);
        Selector s = Selector.open();
        l.register(s, SelectionKey.OP_ACCEPT);
        Thread r = start(
                () -> print("select " + s.select(400) + " keys " + s.keys().size()));
        sleep(100);
        l.close();
        r.join(2000);
    }

    static void selectWithAction() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        l.configureBlocking(false);
        Selector s = Selector.open();
        l.register(s, SelectionKey.OP_ACCEPT);
        SocketChannel.open(l.getLocalAddress());
        print(s.select(k -> print("key " + k.isAcceptable()), 500) + " selected "
                + s.selectedKeys().size());
        attempt("negative", () -> s.select(k -> {}, -1));
    }

    static void channelOptions() throws Exception {
        SocketChannel c = SocketChannel.open();
        result("nodelay", () -> c.getOption(StandardSocketOptions.TCP_NODELAY));
        result("keep", () -> c.getOption(StandardSocketOptions.SO_KEEPALIVE));
        result("linger", () -> c.getOption(StandardSocketOptions.SO_LINGER));
        result("rcv", () -> c.getOption(StandardSocketOptions.SO_RCVBUF) > 0);
        attempt("broadcast", () -> c.setOption(StandardSocketOptions.SO_BROADCAST, true));
        result("tos", () -> c.getOption(StandardSocketOptions.IP_TOS));
        ServerSocketChannel s = ServerSocketChannel.open();
        result("reuse", () -> s.getOption(StandardSocketOptions.SO_REUSEADDR));
        result("rcv", () -> s.getOption(StandardSocketOptions.SO_RCVBUF) > 0);
        result("local unbound", s::getLocalAddress);
        attempt("accept unbound", s::accept);
        s.bind(new InetSocketAddress(LO, 0));
        attempt("bind twice", () -> s.bind(null));
        c.close();
        attempt("closed", () -> c.getOption(StandardSocketOptions.TCP_NODELAY));
    }

    static void channelSocketAdaptor() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open();
        l.socket().bind(new InetSocketAddress(LO, 0));
        print(l.socket().getLocalPort() > 0);
        SocketChannel c = SocketChannel.open();
        c.socket().connect(l.getLocalAddress(), 1000);
        print(c.isConnected() + " " + (c.socket() == c.socket()) + " "
                + (c.socket().getChannel() == c));
        c.socket().setTcpNoDelay(true);
        print(c.socket().getTcpNoDelay() + " " + c.getOption(StandardSocketOptions.TCP_NODELAY));
        c.socket().setSoTimeout(100);
        print(duration(() -> c.socket().getInputStream().read()));
        c.socket().close();
        print("channel open " + c.isOpen());
        Socket a = l.socket().accept();
        print(a.getChannel() != null);
    }

    static void pipe() throws Exception {
        Pipe q = Pipe.open();
        q.sink().write(ByteBuffer.wrap(new byte[3]));
        ByteBuffer b = ByteBuffer.allocate(9);
        print(q.source().read(b));
        q.source().configureBlocking(false);
        print("none " + q.source().read(b));
        q.sink().close();
        print("EOF " + q.source().read(b));
        Pipe r = Pipe.open();
        r.source().close();
        attempt("broken", () -> r.sink().write(ByteBuffer.allocate(1)));
    }

    static void async() throws Exception {
        attempt("async", () -> AsynchronousSocketChannel.open().close());
    }

    static void nioConnectBySocket() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open();
        l.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        SocketChannel c = SocketChannel.open();
        attempt("socket().connect", () -> c.socket().connect(l.getLocalAddress(), 1000));
        print("connected " + c.isConnected());
        attempt("write", () -> c.write(ByteBuffer.allocate(1)));
        l.configureBlocking(false);
        sleep(50);
        print("accepted " + (l.accept() != null));
    }

    static void nioServerBySocket() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open();
        l.socket().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        int port = l.socket().getLocalPort();
        start(() -> {
            new Socket(InetAddress.getLoopbackAddress(), port);
            Thread.sleep(3000);
        });
        result("socket().accept", () -> l.socket().accept() != null);
    }

    static void nioBasics() throws Exception {
        InetAddress lo = InetAddress.getLoopbackAddress();
        SocketChannel c = SocketChannel.open();
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(lo, 0));
        c.connect(l.getLocalAddress());
        SocketChannel a = l.accept();
        c.configureBlocking(false);
        a.write(ByteBuffer.wrap(new byte[3]));
        sleep(20);
        ByteBuffer b = ByteBuffer.allocate(10);
        print(c.read(b) + " " + b.position());
        a.close();
        sleep(20);
        print("EOF " + c.read(ByteBuffer.allocate(1)));
        c.shutdownOutput();
        result("write after shutdown", () -> c.write(ByteBuffer.allocate(1)));
        c.close();
        attempt("read closed", () -> c.read(ByteBuffer.allocate(1)));
        attempt("configureBlocking", () -> c.configureBlocking(true));
        attempt("remote of closed", c::getRemoteAddress);
        attempt("accept closed", () -> {
            l.close();
            l.accept();
        });
        SocketChannel x = SocketChannel.open();
        x.bind(new InetSocketAddress(lo, 0));
        print("bound " + (x.getLocalAddress() != null));
    }

    static void interruptedPool() throws Exception {
        ServerSocketChannel l =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        ExecutorService e = Executors.newSingleThreadExecutor();
        e.submit(() -> {
            l.accept();
            return 1;
        });
        sleep(50);
        e.shutdownNow();
        print("pool with a thread in accept() ends after shutdownNow: " + e.awaitTermination(2, TimeUnit.SECONDS));
    }
}
