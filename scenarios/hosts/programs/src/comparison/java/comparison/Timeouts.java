package comparison;

import static comparison.Steps.*;

import java.io.*;
import java.net.*;
import java.nio.*;
import java.nio.channels.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.locks.*;

/** A timeout, an interrupt and a close on each kind of wait. */
public final class Timeouts {
    private Timeouts() {}

    public static void main(String... names) {
        run(Timeouts.class, names);
    }

    static final InetAddress LO = InetAddress.getLoopbackAddress();

    /** Connects to a server that accepts and says nothing. */
    static Socket silent() throws IOException {
        ServerSocket l = new ServerSocket(0, 50, LO);
        Socket c = new Socket(LO, l.getLocalPort());
        Socket kept = l.accept();
        start(() -> {
            sleep(60_000);
            kept.close();
        });
        return c;
    }

    static void interrupted(String label, Action wait) throws Exception {
        Thread t = start(() -> attempt(label, wait));
        sleep(50);
        t.interrupt();
        t.join(300);
        print(label + " ends " + !t.isAlive());
    }

    static void socketRead() throws Exception {
        Socket s = silent();
        s.setSoTimeout(100);
        print(duration(() -> s.getInputStream().read()));
        print(duration(() -> s.getInputStream().read(new byte[10], 0, 10)));
        print(duration(() -> new DataInputStream(s.getInputStream()).readInt()));
        print(duration(() -> new BufferedReader(new InputStreamReader(s.getInputStream())).readLine()));
        print(s.getSoTimeout() + " " + s.isClosed());
    }

    static void timeoutThenData() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        Socket c = new Socket(LO, l.getLocalPort());
        Socket s = l.accept();
        c.setSoTimeout(50);
        attempt("first", () -> c.getInputStream().read());
        s.getOutputStream().write(7);
        print(c.getInputStream().read());
        c.setSoTimeout(0);
        start(() -> {
            sleep(150);
            s.getOutputStream().write(8);
        });
        print(duration(() -> print(c.getInputStream().read())));
    }

    static void accept() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        l.setSoTimeout(100);
        print(duration(l::accept));
        attempt("connect", () -> new Socket(LO, l.getLocalPort()));
        print(duration(l::accept));
    }

    static void datagram() throws Exception {
        try (DatagramSocket d = new DatagramSocket(0, LO)) {
            d.setSoTimeout(100);
            print(duration(() -> d.receive(new DatagramPacket(new byte[10], 10))));
        }
    }

    static void channelAdaptor() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        SocketChannel s = l.accept();
        c.socket().setSoTimeout(100);
        print(duration(() -> c.socket().getInputStream().read()));
        s.write(ByteBuffer.wrap(new byte[] {9}));
        print(c.socket().getInputStream().read());
    }

    static void connectTimeout() throws Exception {
        ServerSocket l = new ServerSocket(0, 1, LO);
        List<Socket> filling = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            filling.add(new Socket(LO, l.getLocalPort()));
        }
        Socket c = new Socket();
        print(duration(() -> c.connect(l.getLocalSocketAddress(), 200)));
        print(c.isClosed() + " " + c.isConnected());
    }

    static void waitsOfThreads() throws Exception {
        Object m = new Object();
        print(duration(() -> {
            synchronized (m) {
                m.wait(100);
            }
        }));
        print(duration(() -> LockSupport.parkNanos(100_000_000)));
        print(duration(() -> LockSupport.parkUntil(System.currentTimeMillis() + 100)));
        print(duration(() -> start(() -> sleep(500)).join(100)));
        print(duration(() -> print(start(() -> sleep(500)).join(java.time.Duration.ofMillis(100)))));
        print(duration(() -> TimeUnit.MILLISECONDS.timedJoin(start(() -> sleep(500)), 100)));
    }

    static void waitsOfSynchronizers() throws Exception {
        print(duration(() -> print(new Semaphore(0).tryAcquire(100, TimeUnit.MILLISECONDS))));
        print(duration(() -> print(new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS))));
        print(duration(() -> new CyclicBarrier(2).await(100, TimeUnit.MILLISECONDS)));
        print(duration(() -> new Exchanger<String>().exchange("a", 100, TimeUnit.MILLISECONDS)));
        Phaser p = new Phaser(2);
        print(duration(() -> p.awaitAdvanceInterruptibly(p.arrive(), 100, TimeUnit.MILLISECONDS)));
        ReentrantLock l = new ReentrantLock();
        Condition c = l.newCondition();
        l.lock();
        print(duration(() -> print(c.await(100, TimeUnit.MILLISECONDS))));
        print(duration(() -> print(c.awaitNanos(100_000_000) <= 0)));
        print(duration(() -> print(c.awaitUntil(new Date(System.currentTimeMillis() + 100)))));
    }

    static void waitsOfQueues() throws Exception {
        print(duration(() -> print(new LinkedBlockingQueue<>().poll(100, TimeUnit.MILLISECONDS))));
        print(duration(() -> print(new SynchronousQueue<>().offer("x", 100, TimeUnit.MILLISECONDS))));
        print(duration(() -> print(new LinkedTransferQueue<>().tryTransfer("x", 100, TimeUnit.MILLISECONDS))));
        ArrayBlockingQueue<Integer> full = new ArrayBlockingQueue<>(1, true, List.of(1));
        print(duration(() -> print(full.offer(2, 100, TimeUnit.MILLISECONDS))));
        print(duration(() -> print(new LinkedBlockingDeque<>().pollLast(100, TimeUnit.MILLISECONDS))));
    }

    static void waitsOfTasks() throws Exception {
        ExecutorService e = Executors.newSingleThreadExecutor();
        Future<?> f = e.submit(() -> sleep(2000));
        print(duration(() -> f.get(100, TimeUnit.MILLISECONDS)));
        print(duration(() -> print(e.awaitTermination(100, TimeUnit.MILLISECONDS))));
        print(duration(() -> print(e.invokeAll(List.of(() -> 1, () -> 2), 100, TimeUnit.MILLISECONDS).stream()
                .map(Future::isCancelled)
                .toList())));
        print(duration(() -> e.invokeAny(List.of(() -> 1), 100, TimeUnit.MILLISECONDS)));
        print(duration(() -> new CompletableFuture<>().get(100, TimeUnit.MILLISECONDS)));
        print(duration(() ->
                new CompletableFuture<>().orTimeout(100, TimeUnit.MILLISECONDS).join()));
        print(duration(() -> print(new CompletableFuture<>()
                .completeOnTimeout("late", 100, TimeUnit.MILLISECONDS)
                .join())));
        e.shutdownNow();
    }

    static void interruptsOfSynchronizers() throws Exception {
        ReentrantLock held = new ReentrantLock();
        held.lock();
        interrupted("lockInterruptibly", held::lockInterruptibly);
        interrupted("tryLock", () -> held.tryLock(5, TimeUnit.SECONDS));
        interrupted("semaphore", () -> new Semaphore(0).acquire());
        interrupted("latch", () -> new CountDownLatch(1).await());
        interrupted("barrier", () -> new CyclicBarrier(2).await());
        interrupted("queue", () -> new LinkedBlockingQueue<>().take());
        interrupted("future", () -> new CompletableFuture<>().get());
        interrupted(
                "invokeAll",
                () -> Executors.newCachedThreadPool().invokeAll(List.of(() -> {
                    Thread.sleep(5000);
                    return 1;
                })));
    }

    static void interruptsThatDoNotEndWaits() throws Exception {
        ReentrantLock held = new ReentrantLock();
        held.lock();
        Thread t = start(() -> {
            held.lock();
            print("locked, interrupted " + Thread.interrupted());
        });
        sleep(50);
        t.interrupt();
        sleep(50);
        print(t.isAlive());
        held.unlock();
        t.join();
        Semaphore s = new Semaphore(0);
        Thread u = start(() -> {
            s.acquireUninterruptibly();
            print("acquired, interrupted " + Thread.interrupted());
        });
        u.interrupt();
        sleep(50);
        s.release();
        u.join();
    }

    static void interruptOfSelect() throws Exception {
        Selector s = Selector.open();
        Thread t = start(() -> print(s.select() + " " + Thread.currentThread().isInterrupted()));
        sleep(50);
        t.interrupt();
        t.join(500);
        print(t.isAlive() + " " + s.isOpen());
        Thread.currentThread().interrupt();
        print(duration(() -> print(s.select(1000))) + " " + Thread.interrupted());
    }

    static void wakeupBeforeSelect() throws Exception {
        Selector s = Selector.open();
        s.wakeup();
        s.wakeup();
        print(duration(() -> print(s.select(1000))));
        print(duration(() -> print(s.select(100))));
        print(s.selectNow());
        start(() -> {
            sleep(50);
            s.close();
        });
        attempt("closed while selecting", s::select);
        attempt("closed", s::selectNow);
    }

    static void interruptOfChannels() throws Exception {
        ServerSocketChannel l = ServerSocketChannel.open().bind(new InetSocketAddress(LO, 0));
        SocketChannel c = SocketChannel.open(l.getLocalAddress());
        interrupted("read", () -> c.read(ByteBuffer.allocate(1)));
        print(c.isOpen());
        l.accept();
        interrupted("accept", l::accept);
        print(l.isOpen());
        Pipe p = Pipe.open();
        interrupted("pipe", () -> p.source().read(ByteBuffer.allocate(1)));
        DatagramChannel d = DatagramChannel.open().bind(new InetSocketAddress(LO, 0));
        interrupted("datagram", () -> d.receive(ByteBuffer.allocate(1)));
    }

    static void interruptBeforeIo() throws Exception {
        Thread.currentThread().interrupt();
        attempt("file", () -> {
            try (FileChannel f = FileChannel.open(
                    java.nio.file.Path.of("x"),
                    java.nio.file.StandardOpenOption.CREATE,
                    java.nio.file.StandardOpenOption.WRITE)) {
                f.write(ByteBuffer.allocate(1));
            }
        });
        print(Thread.interrupted());
        Thread.currentThread().interrupt();
        attempt("stream", () -> {
            try (FileOutputStream f = new FileOutputStream("y")) {
                f.write(1);
            }
        });
        print(Thread.interrupted());
    }

    static void closeEndsWaits() throws Exception {
        Socket s = silent();
        start(() -> {
            sleep(50);
            s.close();
        });
        attempt("read", () -> s.getInputStream().read());
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            sleep(50);
            l.close();
        });
        attempt("accept", l::accept);
        DatagramSocket d = new DatagramSocket(0, LO);
        start(() -> {
            sleep(50);
            d.close();
        });
        attempt("receive", () -> d.receive(new DatagramPacket(new byte[1], 1)));
        PipedInputStream in = new PipedInputStream();
        PipedOutputStream out = new PipedOutputStream(in);
        start(() -> {
            sleep(50);
            out.close();
        });
        result("pipe", in::read);
    }

    static void slowBody() throws Exception {
        ServerSocket l = new ServerSocket(0, 50, LO);
        start(() -> {
            Socket s = l.accept();
            for (int i = 0; i < 5; i++) {
                sleep(80);
                s.getOutputStream().write(i);
            }
            s.close();
        });
        Socket c = new Socket(LO, l.getLocalPort());
        c.setSoTimeout(200);
        // Each read has its own timeout.
        print(c.getInputStream().readAllBytes().length);
    }

    static void virtualThreads() throws Exception {
        Socket s = silent();
        Thread v = Thread.ofVirtual().start(() -> {
            attempt("read", () -> s.getInputStream().read());
            print(s.isClosed());
        });
        sleep(50);
        v.interrupt();
        print(v.join(java.time.Duration.ofMillis(500)));
        try (var e = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> f = e.submit(() -> {
                Thread.sleep(5000);
                return 1;
            });
            print(duration(() -> f.get(100, TimeUnit.MILLISECONDS)));
            f.cancel(true);
        }
    }
}
