package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.*;
import java.nio.channels.*;
import java.util.*;

/** Gathering writes, scattering reads, half-closed connections, and the addresses of both ends. */
public final class Streams {
    private Streams() {}

    public static void main(String... names) {
        run(Streams.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    /** The time in which everything that was sent arrives, in milliseconds. */
    static final int SETTLE = 100;

    record Pair(SocketChannel near, SocketChannel far) {}

    static Pair pair() throws IOException {
        try (ServerSocketChannel listener = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0))) {
            return new Pair(SocketChannel.open(listener.getLocalAddress()), listener.accept());
        }
    }

    static ByteBuffer[] texts(String... texts) {
        return Arrays.stream(texts)
                .map(each -> ByteBuffer.wrap(each.getBytes()))
                .toArray(ByteBuffer[]::new);
    }

    static ByteBuffer[] buffers(int... sizes) {
        return Arrays.stream(sizes).mapToObj(ByteBuffer::allocate).toArray(ByteBuffer[]::new);
    }

    static List<String> done(ByteBuffer... buffers) {
        return Arrays.stream(buffers)
                .map(each -> new String(each.array(), 0, each.position()))
                .toList();
    }

    static String ready(SelectableChannel channel) throws IOException {
        sleep(SETTLE);
        channel.configureBlocking(false);
        try (Selector selector = Selector.open()) {
            SelectionKey key = channel.register(selector, SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            selector.selectNow();
            return "readable " + key.isReadable() + ", writable " + key.isWritable();
        }
    }

    /** Writes until the channel stays full, and returns the number of bytes. */
    static long fill(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        long sum = 0;
        for (int round = 0, idle = 0; idle < 3; round++) {
            if (round == 100) {
                throw new IllegalStateException("the channel never stays full");
            }
            long before = sum;
            for (long count = 1; count > 0; sum += count) {
                count = channel.write(buffers(30_000, 30_000));
            }
            idle = sum == before ? idle + 1 : 0;
            sleep(SETTLE);
        }
        return sum;
    }

    static <T extends ScatteringByteChannel, U extends GatheringByteChannel> void transfer(U out, T in) {
        ByteBuffer[] from = texts("no", "ab", "", "cdefg", "no");
        result("write", () -> out.write(from, 1, 3) + " " + done(from));
        sleep(SETTLE);
        ByteBuffer[] into = buffers(9, 3, 0, 4, 9, 9);
        result("read", () -> in.read(into, 1, 4) + " " + done(into));
        result("write no buffers", () -> out.write(from, 5, 0));
        result("read no buffers", () -> in.read(into, 6, 0));
        for (int[] range : new int[][] {{-1, 1}, {0, -1}, {4, 3}}) {
            result("write " + Arrays.toString(range), () -> out.write(from, range[0], range[1]));
            result("read " + Arrays.toString(range), () -> in.read(into, range[0], range[1]));
        }
        print(done(from));
        attempt("write more", () -> out.write(texts("xy")));
        sleep(SETTLE);
        ByteBuffer fixed = ByteBuffer.allocate(1).asReadOnlyBuffer();
        result("read-only", () -> in.read(new ByteBuffer[] {ByteBuffer.allocate(1), fixed}));
        result("nothing was lost", () -> in.read(buffers(1, 1, 1)));
        attempt("close", () -> {
            out.close();
            in.close();
        });
        result("write closed", () -> out.write(buffers()));
        result("read closed", () -> in.read(buffers()));
    }

    static void gatherAndScatter() throws Exception {
        Pair pair = pair();
        transfer(pair.near, pair.far);
        result("write unconnected", () -> SocketChannel.open().write(buffers()));
        result("read unconnected", () -> SocketChannel.open().read(buffers()));
    }

    static void gatherAndScatterInPipe() throws Exception {
        Pipe pipe = Pipe.open();
        transfer(pipe.sink(), pipe.source());
    }

    static void gatherIntoFullPipe() throws Exception {
        Pipe pipe = Pipe.open();
        Thread writer = start(() -> {
            print("written " + pipe.sink().write(buffers(65_536, 10)));
            pipe.sink().close();
        });
        sleep(SETTLE);
        long sum = 0;
        for (long count = 0; count >= 0; count = pipe.source().read(buffers(0, 40_000))) {
            sum += count;
        }
        writer.join();
        print("read " + sum);
    }

    static void scatterAtTheEnd() throws Exception {
        Pair pair = pair();
        result("read-only", () -> pair.far.read(ByteBuffer.allocate(1).asReadOnlyBuffer()));
        pair.near.write(texts("ab", "cd"));
        pair.near.close();
        print(ready(pair.far));
        ByteBuffer[] into = buffers(3, 3, 3);
        result("read", () -> pair.far.read(into) + " " + done(into));
        result("end", () -> pair.far.read(into));
        result("end without room", () -> pair.far.read(buffers(0)));
        print(ready(pair.far));
    }

    static void scatterBeforeReset() throws Exception {
        Pair pair = pair();
        pair.near.write(texts("abc"));
        sleep(SETTLE);
        pair.near.setOption(StandardSocketOptions.SO_LINGER, 0).close();
        print(ready(pair.far));
        result("read", () -> pair.far.read(buffers(3, 3)));
        result("reset", () -> pair.far.read(buffers(3, 3)));
        result("again", () -> pair.far.read(buffers(3, 3)));
        result("write", () -> pair.far.write(texts("x")));
        attempt("shutdownOutput", pair.far::shutdownOutput);
        attempt("shutdownInput", pair.far::shutdownInput);
        result("after shutdownInput", () -> pair.far.read(buffers(3)));
    }

    static void fullChannel() throws Exception {
        Pair pair = pair();
        pair.near.configureBlocking(false);
        ByteBuffer[] from = buffers(10, 16 << 20, 10);
        long first = pair.near.write(from);
        print("partial " + (first == 10 + from[1].position() && from[1].hasRemaining()) + " " + from[2].position());
        long left = first + fill(pair.near);
        print(ready(pair.near));
        result("full", () -> pair.near.write(texts("a", "b")));
        while (left > 0) {
            left -= pair.far.read(buffers(50_000, 50_000));
        }
        print(left + " " + ready(pair.near));
        result("drained", () -> pair.near.write(texts("a", "b")));
    }

    static void fullChannelIsShutDown() throws Exception {
        Pair pair = pair();
        long left = fill(pair.near);
        pair.near.shutdownOutput();
        print(ready(pair.near));
        result("write", () -> pair.near.write(texts("a")));
        for (long count = 0; count >= 0; count = pair.far.read(buffers(50_000))) {
            left -= count;
        }
        print("missing " + left);
    }

    static void fullChannelIsReset() throws Exception {
        Pair pair = pair();
        fill(pair.near);
        pair.far.close();
        print(ready(pair.near));
        ByteBuffer[] from = texts("a", "b");
        result("write", () -> pair.near.write(from));
        result("again", () -> pair.near.write(from[0]));
        print(done(from));
        result("read", () -> pair.near.read(buffers(1)));
    }

    static void channelWithoutOutput() throws Exception {
        Pair pair = pair();
        pair.near.write(texts("ab"));
        pair.near.shutdownOutput().shutdownOutput();
        ByteBuffer[] from = texts("c");
        result("write", () -> pair.near.write(from[0]));
        result("gather", () -> pair.near.write(from));
        result("gather nothing", () -> pair.near.write(buffers()));
        print(done(from) + " open " + pair.near.isOpen() + ", connected " + pair.near.isConnected());
        print("near " + ready(pair.near) + "; far " + ready(pair.far));
        result("read", () -> pair.far.read(buffers(9)) + " " + pair.far.read(buffers(9)));
        result("respond", () -> pair.far.write(texts("x", "y")));
        print(ready(pair.near));
        result("response", () -> pair.near.read(buffers(9)) + " " + pair.near.read(buffers(9)));
        pair.far.shutdownOutput();
        print(ready(pair.near));
        result("end", () -> pair.near.read(buffers(9)));
    }

    static void channelWithoutInput() throws Exception {
        Pair pair = pair();
        pair.far.write(texts("ab"));
        sleep(SETTLE);
        pair.near.shutdownInput().shutdownInput();
        print(ready(pair.near));
        result("read", () -> pair.near.read(buffers(9)));
        result("read nothing", () -> pair.near.read(ByteBuffer.allocate(0)));
        result("scatter nothing", () -> pair.near.read(buffers()));
        result("peer writes", () -> pair.far.write(texts("c")));
        result("write", () -> pair.near.write(texts("d")));
        print(ready(pair.far));
        result("peer reads", () -> pair.far.read(buffers(9)) + " " + pair.far.read(buffers(9)));
    }

    static void channelWritesToClosedPeer() throws Exception {
        Pair pair = pair();
        pair.far.close();
        sleep(SETTLE);
        result("first", () -> pair.near.write(texts("a")));
        print(ready(pair.near));
        result("second", () -> pair.near.write(texts("b")));
        result("nothing", () -> pair.near.write(buffers(0)));
        result("read", () -> pair.near.read(buffers(1)));
    }

    static void shutdownEndsBlockedCalls() throws Exception {
        Pair pair = pair();
        Thread reader = start(() -> result("read", () -> pair.near.read(buffers(1, 1))));
        sleep(SETTLE);
        pair.near.shutdownInput();
        reader.join(2_000);
        ByteBuffer[] from = buffers(10, 16 << 20);
        Thread writer = start(() -> result("write", () -> pair.near.write(from) > 0));
        sleep(3 * SETTLE);
        pair.near.shutdownOutput();
        writer.join(2_000);
        print("alive " + reader.isAlive() + " " + writer.isAlive() + ", rest " + from[1].hasRemaining());
    }

    static void blockedWritesDoNotMix() throws Exception {
        Pair pair = pair();
        pair.near.setOption(StandardSocketOptions.SO_SNDBUF, 65_536);
        int half = 200_000;
        for (String letter : List.of("a", "b")) {
            start(() -> pair.near.write(texts(letter.repeat(half), letter.repeat(half))));
        }
        sleep(SETTLE);
        byte[] all = pair.far.socket().getInputStream().readNBytes(4 * half);
        int changes = 0;
        for (int i = 1; i < all.length; i++) {
            changes += all[i] == all[i - 1] ? 0 : 1;
        }
        print("changes " + changes);
    }

    static void halfClose(Socket near, Socket far) throws Exception {
        InputStream in = near.getInputStream();
        OutputStream out = near.getOutputStream();
        near.shutdownOutput();
        print("shut " + near.isInputShutdown() + " " + near.isOutputShutdown());
        attempt("write", () -> out.write(1));
        attempt("write nothing", () -> out.write(new byte[0]));
        attempt("output", near::getOutputStream);
        attempt("shutdownOutput again", near::shutdownOutput);
        result("peer reads", () -> far.getInputStream().read());
        far.getOutputStream().write(new byte[] {7, 8});
        result("read", in::read);
        near.shutdownInput();
        print("shut " + near.isInputShutdown() + " " + near.isOutputShutdown() + ", closed " + near.isClosed());
        result("available", in::available);
        result("read", in::read);
        attempt("input", near::getInputStream);
        attempt("shutdownInput again", near::shutdownInput);
        in.close();
        print("closed " + near.isClosed());
        attempt("shutdownInput closed", near::shutdownInput);
        attempt("shutdownOutput closed", near::shutdownOutput);
        attempt("input closed", near::getInputStream);
        result("read closed", in::read);
        attempt("write closed", () -> out.write(1));
    }

    static void halfClosedSocket() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 5, LO)) {
            halfClose(new Socket(LO, listener.getLocalPort()), listener.accept());
        }
    }

    static void halfClosedSocketOfChannel() throws Exception {
        Pair pair = pair();
        halfClose(pair.near.socket(), pair.far.socket());
        attempt("unconnected", SocketChannel.open().socket()::shutdownOutput);
        Socket other = pair().near.socket();
        other.getChannel().configureBlocking(false);
        attempt("non-blocking write", () -> other.getOutputStream().write(1));
        result("non-blocking read", () -> other.getInputStream().read());
    }

    static void addressesOfBothEnds() throws Exception {
        InetAddress second = InetAddress.getByName("127.0.0.2");
        InetAddress third = InetAddress.getByName("127.0.0.3");
        try (ServerSocket listener = new ServerSocket(0, 5, second)) {
            int port = listener.getLocalPort();
            for (InetAddress from : Arrays.asList(null, third)) {
                try (Socket near = new Socket(second, port, from, 0);
                        Socket far = listener.accept()) {
                    print(near.getLocalAddress() + " to " + near.getInetAddress());
                    print(far.getInetAddress() + " to " + far.getLocalAddress());
                }
            }
            attempt("another address", () -> new Socket(LO, port).close());
            attempt("same address", () -> new ServerSocket(port, 5, second).close());
        }
    }
}
