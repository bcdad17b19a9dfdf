package com.example;

import com.sun.net.httpserver.HttpServer;
import dev.orrery.programs.Journal;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.prefs.Preferences;
import java.util.stream.IntStream;

/** Small programs, each of which uses one facility of the JDK and writes down what it sees. */
public final class Facilities {
    private static int lives;

    private Facilities() {}

    /** Sleeps, and looks at the clocks. */
    public static void clocks() throws InterruptedException {
        Journal.add(Instant.now().toString().substring(0, 19));
        long begin = System.nanoTime();
        Thread.sleep(1_500);
        Journal.add((System.nanoTime() - begin) / 1_000_000 + " ms");
    }

    /** Looks at a clock and a file by method references. */
    public static void references() throws IOException {
        LongSupplier clock = System::currentTimeMillis;
        Predicate<File> exists = File::exists;
        Files.createFile(Path.of("here"));
        Journal.add(Instant.ofEpochMilli(clock.getAsLong()).toString().substring(0, 10) + " "
                + exists.test(new File("here")));
    }

    /** Runs tasks in pools. */
    public static void pools() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(2);
        List<Future<String>> names = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            names.add(pool.submit(() -> {
                Thread.sleep(10);
                return Thread.currentThread().getName();
            }));
        }
        List<String> all = new ArrayList<>();
        for (Future<String> name : names) {
            all.add(name.get());
        }
        Collections.sort(all);
        Journal.add(all.get(0) + " to " + all.get(2));
        pool.shutdown();
        Journal.add("terminated " + pool.awaitTermination(1, TimeUnit.SECONDS));
        Journal.add("future "
                + CompletableFuture.supplyAsync(() -> 20)
                        .thenCombineAsync(CompletableFuture.supplyAsync(() -> 22), Integer::sum)
                        .get());
        Journal.add("parallel " + IntStream.rangeClosed(1, 1_000).parallel().sum());
    }

    /** Runs tasks later, by a pool and by a timer. */
    public static void timers() throws Exception {
        long begin = System.nanoTime();
        CountDownLatch done = new CountDownLatch(4);
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(1);
        Future<?> ticks = pool.scheduleAtFixedRate(done::countDown, 100, 100, TimeUnit.MILLISECONDS);
        Timer timer = new Timer();
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        done.countDown();
                    }
                },
                250);
        done.await();
        Journal.add((System.nanoTime() - begin) / 1_000_000 + " ms");
        timer.cancel();
        ticks.cancel(false);
        pool.shutdown();
    }

    /** Hands numbers from one thread to another by a monitor, and back by a lock. */
    public static void locks() throws InterruptedException {
        Deque<Integer> there = new ArrayDeque<>();
        Deque<Integer> back = new ArrayDeque<>();
        ReentrantLock lock = new ReentrantLock();
        Condition changed = lock.newCondition();
        Thread other = new Thread(() -> {
            for (int i = 0; i < 100; i++) {
                int number;
                synchronized (there) {
                    try {
                        while (there.isEmpty()) {
                            there.wait();
                        }
                    } catch (InterruptedException interrupted) {
                        return;
                    }
                    number = there.remove();
                }
                lock.lock();
                try {
                    back.add(number * 2);
                    changed.signal();
                } finally {
                    lock.unlock();
                }
            }
        });
        other.start();
        int sum = 0;
        for (int i = 1; i <= 100; i++) {
            synchronized (there) {
                there.add(i);
                there.notifyAll();
            }
            lock.lock();
            try {
                while (back.isEmpty()) {
                    changed.await();
                }
                sum += back.remove();
            } finally {
                lock.unlock();
            }
        }
        other.join();
        Journal.add("sum " + sum + ", then " + other.getState());
    }

    /** Counts in a synchronized method from many threads, each of which waits inside of it. */
    public static void contention() throws InterruptedException {
        Facilities counter = new Facilities();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Thread thread = new Thread(counter::increment);
            threads.add(thread);
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        Journal.add("count " + counter.count);
    }

    private int count;

    private synchronized void increment() {
        int before = count;
        sleepShortly();
        count = before + 1;
    }

    /** Computes the value of a key once, though two threads ask for it, and the function waits. */
    public static void computations() throws InterruptedException {
        Map<String, Integer> values = new ConcurrentHashMap<>();
        Runnable asking = () -> {
            values.computeIfAbsent("key", key -> {
                sleepShortly();
                Journal.add("computed");
                return 1;
            });
            values.merge("key", 10, (old, added) -> {
                sleepShortly();
                return old + added;
            });
        };
        Thread other = new Thread(asking);
        other.start();
        asking.run();
        other.join();
        Journal.add(String.valueOf(values));
    }

    /** Counts from two threads without a lock. */
    public static void race() throws InterruptedException {
        Facilities counter = new Facilities();
        Runnable counting = () -> {
            for (int i = 0; i < 100; i++) {
                counter.count++;
            }
        };
        Thread other = new Thread(counting);
        other.start();
        counting.run();
        other.join();
        Journal.add(counter.count == 200 ? "all counted" : "some lost");
    }

    /** Takes two locks in one order, while another thread takes them in the other. */
    public static void deadlock() throws InterruptedException {
        ReentrantLock one = new ReentrantLock();
        Object two = new Object();
        Thread other = new Thread(
                () -> {
                    synchronized (two) {
                        sleepShortly();
                        one.lock();
                    }
                },
                "other");
        other.start();
        one.lock();
        sleepShortly();
        synchronized (two) {
            Journal.add("both");
        }
    }

    private static void sleepShortly() {
        try {
            Thread.sleep(1);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }

    /** Interrupts a thread, and lets another one die. */
    public static void endings() throws InterruptedException {
        Thread sleeper = new Thread(() -> {
            try {
                Thread.sleep(60_000);
            } catch (InterruptedException interrupted) {
                Journal.add("interrupted");
            }
        });
        sleeper.start();
        sleeper.interrupt();
        sleeper.join();
        Thread careful = new Thread(() -> {
            throw new IllegalStateException("broken");
        });
        careful.setUncaughtExceptionHandler((thread, thrown) -> Journal.add("handled " + thrown.getMessage()));
        careful.start();
        careful.join();
        Thread careless = new Thread(() -> {
            throw new IllegalStateException("broken");
        });
        careless.start();
        careless.join();
        Journal.add("goes on, " + careless.isAlive());
    }

    /** Draws from all sources of chance. */
    public static void chance() {
        byte[] secure = new byte[2];
        new SecureRandom().nextBytes(secure);
        List<Integer> list = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6));
        Collections.shuffle(list);
        Journal.add(new Random().nextInt() + " " + Math.random() + " " + UUID.randomUUID() + " " + secure[0] + " "
                + list + " " + ThreadLocalRandom.current().nextInt());
    }

    /** Ends the process in its first life, by a static field that it must not find again. */
    public static void exits() {
        lives++;
        Journal.add("life " + lives);
        if (Journal.size() < 3) {
            System.exit(1);
        }
    }

    /** Reads what its earlier lives have left, and leaves more. */
    public static void files() throws Exception {
        File log = new File("data", "log.txt");
        if (log.exists()) {
            Journal.add(Files.readAllLines(log.toPath()) + ", " + String.join(" ", new File("data").list()));
            return;
        }
        Files.createDirectories(Path.of("data"));
        try (FileOutputStream out = new FileOutputStream(log)) {
            out.write("synced\n".getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
            out.write("written\n".getBytes(StandardCharsets.UTF_8));
        }
        Files.writeString(Path.of("data/other.txt"), "never synced");
        try (RandomAccessFile table = new RandomAccessFile("data/table", "rw")) {
            table.seek(8);
            table.writeLong(42);
            table.seek(8);
            Journal.add(table.readLong() + " of " + table.length() + " bytes");
            table.getChannel().force(true);
        }
    }

    /** Writes to a file through memory, of which only a part is forced, or reads what an earlier life has left. */
    public static void memory() throws IOException {
        Path path = Path.of("table");
        if (Files.exists(path)) {
            Journal.add("left " + Files.size(path) + " bytes with " + Files.readAllBytes(path)[5_000]);
            return;
        }
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            MappedByteBuffer memory = file.map(FileChannel.MapMode.READ_WRITE, 0, 8_192);
            memory.put(5_000, (byte) 42);
            file.write(ByteBuffer.wrap(new byte[] {7}), 5_001);
            Journal.add("memory " + memory.get(5_001) + ", file " + Files.readAllBytes(path)[5_000]);
            memory.force();
        }
    }

    /** Looks at the names and addresses of the machine. */
    public static void names() throws IOException {
        InetAddress self = InetAddress.getLocalHost();
        NetworkInterface only = NetworkInterface.getNetworkInterfaces().nextElement();
        Journal.add(self + " at " + only.getName() + ", "
                + InetAddress.getByAddress(self.getAddress()).getHostName() + ", "
                + InetAddress.getAllByName("::1")[0].getHostAddress());
    }

    /** Visits a tree of files. */
    public static void tree() throws IOException {
        Files.createDirectories(Path.of("a/b"));
        Files.writeString(Path.of("a/b/c"), "12345");
        List<String> visited = new ArrayList<>();
        Files.walkFileTree(Path.of("a"), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                visited.add(file + " of " + attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, IOException failure) {
                visited.add(directory.toString());
                return FileVisitResult.CONTINUE;
            }
        });
        Journal.add(String.join(", ", visited));
    }

    /** Writes lines to one log from two threads, through a file that each of them opens and through one that they share. */
    public static void appends() throws Exception {
        Path log = Path.of("shared.log");
        try (FileOutputStream shared = new FileOutputStream("shared.out")) {
            Runnable writing = () -> {
                try {
                    for (int i = 0; i < 10; i++) {
                        Files.writeString(log, "line\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                        shared.write("line\n".getBytes(StandardCharsets.UTF_8));
                    }
                } catch (IOException failed) {
                    throw new UncheckedIOException(failed);
                }
            };
            Thread other = new Thread(writing);
            other.start();
            writing.run();
            other.join();
        }
        Journal.add(Files.readAllLines(log).size() + " and "
                + Files.readAllLines(Path.of("shared.out")).size() + " lines");
    }

    /** Tries to leave the simulation. */
    public static void others() throws IOException {
        try (Socket outside = new Socket("192.0.2.1", 80)) {
            Journal.add("connected to " + outside);
        } catch (ConnectException refused) {
            Journal.add(refused.getMessage());
        }
    }

    /** Serves a page with the JDK's own HTTP server, which uses channels, and asks for it in both ways that the JDK has. */
    public static void http() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/greeting", exchange -> {
            byte[] page = "hello".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        server.start();
        URI address = URI.create("http://localhost:8080/greeting");
        try (InputStream in = address.toURL().openStream()) {
            Journal.add(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
        Journal.add(response.statusCode() + " " + response.body());
    }

    /** Looks in which order hashed collections have objects without a hash code of their own. */
    public static void hashes() {
        Map<Object, Integer> places = new HashMap<>();
        Set<Object> concurrent = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 10; i++) {
            Object object = new Object();
            places.put(object, i);
            concurrent.add(object);
        }
        Journal.add(places.values().toString());
        Journal.add(concurrent.stream().map(places::get).toList().toString());
        Journal.add(new HashSet<>(List.of(Thread.State.values())).toString());
        Journal.add(Set.of("a", "b", "c", "d", "e").toString());
        Journal.add(new Object().toString());
    }

    /** Sends the body of an HTTP request some time after its header, so that the server's thread has to wait for it. */
    public static void slowUpload() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/", exchange -> {
            Journal.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try (Socket socket = new Socket("localhost", 8080)) {
            OutputStream out = socket.getOutputStream();
            out.write("PUT / HTTP/1.1\r\nHost: n1\r\nContent-Length: 5\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            Thread.sleep(50);
            out.write("hello".getBytes(StandardCharsets.US_ASCII));
            Journal.add(new String(socket.getInputStream().readNBytes(23), StandardCharsets.US_ASCII));
        }
    }

    /** Sends a packet to itself and back. */
    public static void datagrams() throws IOException {
        try (DatagramSocket server = new DatagramSocket(5000);
                DatagramSocket client = new DatagramSocket()) {
            client.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, InetAddress.getByName("localhost"), 5000));
            DatagramPacket packet = new DatagramPacket(new byte[10], 10);
            server.receive(packet);
            server.send(packet);
            client.setSoTimeout(1_000);
            client.receive(packet);
            Journal.add(packet.getLength() + " bytes from port " + packet.getPort());
        }
    }

    /** Waits for a packet and for a pipe with one selector. */
    public static void packetsAndPipes() throws IOException {
        try (Selector selector = Selector.open();
                DatagramChannel server = DatagramChannel.open().bind(new InetSocketAddress(5000));
                DatagramChannel client = DatagramChannel.open().connect(new InetSocketAddress("localhost", 5000))) {
            Pipe pipe = Pipe.open();
            server.configureBlocking(false).register(selector, SelectionKey.OP_READ, "packet");
            pipe.source().configureBlocking(false).register(selector, SelectionKey.OP_READ, "pipe");
            pipe.sink().write(ByteBuffer.wrap(new byte[] {1, 2}));
            selector.select(SelectionKey::cancel);
            client.write(ByteBuffer.wrap(new byte[] {3, 4, 5}));
            List<Object> ready = new ArrayList<>();
            selector.select(key -> ready.add(key.attachment()));
            ByteBuffer buffer = ByteBuffer.allocate(10);
            server.receive(buffer);
            Journal.add(ready + ", " + pipe.source().read(ByteBuffer.allocate(10)) + " and " + buffer.position()
                    + " bytes");
        }
    }

    /** Sends a packet to a group, of which one of two sockets is a member. */
    public static void groups() throws IOException {
        InetAddress group = InetAddress.getByAddress(new byte[] {(byte) 230, 0, 0, 1});
        try (MulticastSocket member = new MulticastSocket(5000);
                MulticastSocket other = new MulticastSocket(5001);
                DatagramSocket sender = new DatagramSocket()) {
            member.joinGroup(new InetSocketAddress(group, 5000), null);
            sender.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, group, 5000));
            sender.send(new DatagramPacket(new byte[] {1, 2, 3}, 3, group, 5001));
            DatagramPacket packet = new DatagramPacket(new byte[10], 10);
            member.receive(packet);
            Journal.add(
                    packet.getLength() + " bytes from " + packet.getAddress().getHostName());
            other.setSoTimeout(100);
            other.receive(packet);
        } catch (SocketTimeoutException expected) {
            Journal.add("none for the other");
        }
    }

    /** Tries to leave the simulation by other ways than sockets. */
    public static void escapes() {
        refuse(AsynchronousSocketChannel::open);
        refuse(() -> new ProcessBuilder("true").start());
        refuse(Preferences::userRoot);
        refuse(() -> SocketChannel.open(StandardProtocolFamily.UNIX));
        refuse(() -> {
            System.load("/lib/libexample.so");
            return "loaded";
        });
        refuse(() -> {
            System.loadLibrary("example");
            return "loaded";
        });
    }

    private static void refuse(Callable<?> call) {
        try {
            Journal.add("returned " + call.call());
        } catch (Exception | UnsatisfiedLinkError refused) {
            Journal.add(refused.getMessage().replaceAll("\\(com.*\\)", "(line)"));
        }
    }

    /** Takes some time to end, as a server does that still has requests. */
    static void drain() {
        try {
            Thread.sleep(500);
            Journal.add("drained");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes down what the machine is like. */
    public static void machine() throws IOException {
        Journal.add(Runtime.getRuntime().availableProcessors() + " processors, "
                + ForkJoinPool.commonPool().getParallelism() + " in the pool, "
                + Runtime.getRuntime().maxMemory() + " bytes");
        Journal.add(Locale.getDefault() + " " + ZoneId.systemDefault() + " " + System.getenv("LANG"));
        Journal.add(System.getProperty("user.name") + " at "
                + InetAddress.getLocalHost().getHostName() + " in " + System.getProperty("user.home") + ", "
                + System.getenv("PORT") + " " + System.getProperty("mode"));
    }

    /** Sends more than all buffers hold to a slow reader, and meets a port without a listener, and silence. */
    public static void sockets() throws Exception {
        try (ServerSocket server = new ServerSocket(0)) {
            int port = server.getLocalPort();
            Thread reader = new Thread(() -> {
                try (Socket socket = server.accept()) {
                    InputStream in = socket.getInputStream();
                    long sum = 0;
                    for (int next = in.read(); next >= 0; next = in.read()) {
                        sum += next;
                    }
                    Journal.add("sum " + sum);
                } catch (IOException broken) {
                    Journal.add(broken.toString());
                }
            });
            reader.start();
            try (Socket socket = new Socket("localhost", port)) {
                OutputStream out = socket.getOutputStream();
                for (int i = 0; i < 100; i++) {
                    out.write(new byte[] {1, 2, 3, (byte) 200}, 0, 4);
                    out.write(new byte[10_000]);
                }
            }
            reader.join();
        }
        try (Socket refused = new Socket("localhost", 1)) {
            Journal.add("connected to " + refused);
        } catch (ConnectException expected) {
            Journal.add(expected.getMessage());
        }
        try (ServerSocket silent = new ServerSocket(9000);
                Socket socket = new Socket("localhost", 9000)) {
            socket.setSoTimeout(300);
            Journal.add("read " + socket.getInputStream().read() + silent);
        } catch (SocketTimeoutException expected) {
            Journal.add(expected.getMessage());
        }
    }
}
