package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Trial;
import dev.orrery.programs.Journal;
import dev.orrery.programs.Program;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

/** Correct programs pass, and wrong programs fail. {@code ProgramsTest} runs these tests in a process with the agent. */
// A simulated host has one address.
@SuppressWarnings("AddressSelection")
public final class VerdictTrials {
    private static final int PORT = 7000;

    /** Returns a trial whose client needs no server. */
    private static Trial trial(long seed, int servers, Program.Main main) {
        Journal.take();
        return Trial.of("verdict", new Seed(seed))
                .servers(servers, Program.server(main))
                .clients(1, Program.client(all -> (f, key, value) -> value))
                .workload("echo")
                .rate(1);
    }

    private static FinishedRun run(Program.Main main) {
        return trial(0, 1, main).withoutFaults().run(Duration.ofSeconds(3));
    }

    private static void stay() throws InterruptedException {
        Thread.currentThread().join();
    }

    private static void failAnAssertion() {
        assertEquals(1, 2, "two owners");
    }

    private static void assertFailsByTheAssertion(Program.Main main) {
        String message = String.valueOf(
                assertThrows(AssertionError.class, () -> run(main)).getMessage());
        assertTrue(message.contains("two owners"), message);
    }

    @Test
    void assertionInMainFailsTheTest() {
        assertFailsByTheAssertion((self, all) -> {
            Thread.sleep(2000);
            failAnAssertion();
        });
    }

    @Test
    void assertionInAThreadWithAHandlerFailsTheTest() {
        assertFailsByTheAssertion((self, all) -> {
            Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> {});
            new Thread(VerdictTrials::failAnAssertion).start();
            stay();
        });
    }

    @Test
    void assertionInAnIgnoredFutureFailsTheTest() {
        assertFailsByTheAssertion((self, all) -> {
            var unused = Executors.newSingleThreadExecutor().submit(VerdictTrials::failAnAssertion);
            stay();
        });
        assertFailsByTheAssertion((self, all) -> {
            var unused = CompletableFuture.runAsync(VerdictTrials::failAnAssertion);
            stay();
        });
        assertFailsByTheAssertion((self, all) -> {
            var unused = new ForkJoinPool(1).submit(VerdictTrials::failAnAssertion);
            stay();
        });
    }

    @Test
    void assertionThatIsOnlyLoggedFailsTheTest() {
        assertFailsByTheAssertion((self, all) -> {
            assertThrows(AssertionError.class, VerdictTrials::failAnAssertion).printStackTrace();
            stay();
        });
    }

    @Test
    void handledAssertionAndOtherExceptionsPass() {
        FinishedRun run = run((self, all) -> {
            assertThrows(AssertionError.class, VerdictTrials::failAnAssertion);
            var unused = CompletableFuture.runAsync(() -> List.of().get(0));
            new Thread(() -> List.of().get(0)).start();
            stay();
        });
        assertTrue(run.result().outcome().expected());
    }

    private static Trial brokenReads() {
        return Trial.of("verdict", new Seed(0))
                .servers(1, Program.server((self, all) -> stay()))
                .clients(
                        2,
                        Program.client(all ->
                                (f, key, value) -> f.equals("read") ? List.of().get(0) : null))
                .withoutFaults();
    }

    @Test
    void operationThatNeverSucceedsFailsTheTestWithItsException() {
        String message = String.valueOf(
                assertThrows(AssertionError.class, () -> brokenReads().run(Duration.ofSeconds(2)))
                        .getMessage());
        assertTrue(
                message.contains("'read' operations succeeded") && message.contains("IndexOutOfBoundsException"),
                message);
    }

    @Test
    void operationMayBeAllowedToNeverSucceed() {
        assertTrue(brokenReads()
                .mayNeverSucceed("read")
                .run(Duration.ofSeconds(2))
                .result()
                .outcome()
                .expected());
    }

    private static void countBoots() throws Exception {
        Path file = Path.of("count");
        int count = 1 + (Files.exists(file) ? Integer.parseInt(Files.readString(file)) : 0);
        try (FileOutputStream out = new FileOutputStream("count.new")) {
            out.write(Integer.toString(count).getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
        }
        Files.move(Path.of("count.new"), file, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(Path.of("."))) {
            directory.force(true);
        }
        Journal.add("boot " + count);
        stay();
    }

    @Test
    void syncedRenameSurvivesPowerCuts() {
        for (long seed = 0; seed < 5; seed++) {
            trial(seed, 1, (self, all) -> countBoots())
                    .faults("[{kill: {disk: lose-unsynced, restart-after: 10ms}, every: 1s}]")
                    .run(Duration.ofSeconds(9));
            List<String> boots = Journal.take();
            assertTrue(boots.size() > 3, "seed " + seed);
            assertEquals(
                    IntStream.rangeClosed(1, boots.size())
                            .mapToObj(count -> "boot " + count)
                            .toList(),
                    boots,
                    "seed " + seed);
        }
    }

    /** n1 writes a byte after one second, and n2 reads it. n2 also tries a second connection at that time. */
    private static void exchangeAByte(String self) throws Exception {
        if (self.equals("n1")) {
            Socket socket = new ServerSocket(PORT).accept();
            Thread.sleep(1000);
            socket.getOutputStream().write(1);
        } else {
            Thread.sleep(100);
            Socket socket = new Socket("n1", PORT);
            Thread.sleep(1000);
            Journal.add(assertThrows(ConnectException.class, () -> new Socket("n1", PORT))
                    .toString());
            Journal.add("read " + socket.getInputStream().read());
        }
        stay();
    }

    @Test
    void rejectingPartitionRefusesNewConnectionsAndKeepsEstablishedOnes() {
        trial(0, 2, (self, all) -> exchangeAByte(self))
                .faults("[{partition: {target: {nodes: [n1]}, block: reject}, at: 1050ms, for: 100ms}]")
                .run(Duration.ofSeconds(5));
        assertEquals(List.of("java.net.ConnectException: No route to host", "read 1"), Journal.take());
    }

    /** Connects to a closed port, after it has sent a request to the open one if the operation says so. */
    private static Object reconnect(Object value) throws IOException {
        Journal.add("call");
        if (Journal.size() == 1) {
            new Socket("n1", PORT).getOutputStream().write(1);
        }
        if (Journal.size() <= 2) {
            new Socket("n1", PORT + 1).close();
        }
        return value;
    }

    @Test
    void refusedConnectionIsADefiniteFailureOnlyIfNothingWasSent() {
        Journal.take();
        FinishedRun run = Trial.of("verdict", new Seed(0))
                .servers(1, Program.server((self, all) -> {
                    try (ServerSocket listening = new ServerSocket(PORT)) {
                        listening.accept();
                        stay();
                    }
                }))
                .clients(1, Program.client(all -> (f, key, value) -> reconnect(String.valueOf(value))))
                .workload("echo")
                .rate(1)
                .withoutFaults()
                .run(Duration.ofSeconds(5));
        assertEquals(
                List.of("INFO", "FAIL", "OK"),
                run.history().operations().stream()
                        .limit(3)
                        .map(each -> each.outcome().name())
                        .toList());
    }

    /** n2 waits for data that never comes, with keep-alive probes after 2 s, and then each second. */
    private static void waitWithKeepAlive(String self) throws Exception {
        if (self.equals("n1")) {
            new ServerSocket(PORT).accept();
        } else {
            Thread.sleep(100);
            Socket socket = new Socket("n1", PORT);
            socket.setKeepAlive(true);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 2);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
            String failure = assertThrows(
                            IOException.class, () -> socket.getInputStream().read())
                    .getMessage();
            Journal.add(failure + " in second " + LocalTime.now(ZoneOffset.UTC).getSecond());
        }
        stay();
    }

    private static List<String> keepAliveWith(String fault) {
        trial(0, 2, (self, all) -> waitWithKeepAlive(self)).faults(fault).run(Duration.ofSeconds(20));
        return Journal.take();
    }

    @Test
    void keepAliveTimesOutAfterItsLastProbe() {
        assertEquals(
                List.of("Connection timed out in second 5"),
                keepAliveWith("[{partition: {target: {nodes: [n1]}}, at: 1s, for: 10s}]"));
    }

    @Test
    void keepAliveDetectsARebootedPeer() {
        assertEquals(
                List.of("Connection reset in second 2"),
                keepAliveWith("[{kill: {target: {nodes: [n1]}, disk: lose-unsynced, restart-after: 100ms}, at: 1s}]"));
    }

    @Test
    void keepAliveSurvivesAShortPartition() {
        assertEquals(List.of(), keepAliveWith("[{partition: {target: {nodes: [n1]}}, at: 1s, for: 2500ms}]"));
    }

    @Test
    void otherHostsAreNotLoopbackAddresses() {
        trial(0, 2, (self, all) -> {
                    Journal.add(InetAddress.getByName("n2").isLoopbackAddress() + " "
                            + InetAddress.getLocalHost().isLoopbackAddress());
                    stay();
                })
                .withoutFaults()
                .run(Duration.ofSeconds(2));
        assertEquals(List.of("false false", "false false"), Journal.take());
    }

    @Test
    void nodesBootWithDifferentClocks() {
        for (long seed = 0; seed < 5; seed++) {
            trial(seed, 7, (self, all) -> {
                        Journal.add("wall " + System.currentTimeMillis());
                        Journal.add("monotonic " + System.nanoTime() / 1_000_000);
                        stay();
                    })
                    .withoutFaults()
                    .run(Duration.ofSeconds(2));
            assertEquals(14, Journal.take().stream().distinct().count(), "seed " + seed);
        }
    }

    @Test
    void clientReleasesALockThatItAcquiredInAnEarlierOperation() {
        FinishedRun run = Trial.of("verdict", new Seed(0))
                .servers(1, Program.server((self, all) -> stay()))
                .clients(1, Program.client(all -> {
                    ReentrantLock lock = new ReentrantLock();
                    return (f, key, value) -> {
                        if (!lock.isLocked()) {
                            return lock.tryLock() ? value : null;
                        }
                        lock.unlock();
                        return value;
                    };
                }))
                .workload("echo")
                .withoutFaults()
                .run(Duration.ofSeconds(1));
        assertEquals(0, run.result().operations().info(), "seed 0");
    }

    /** A class that its host loads with a separate class loader. */
    public static final class Plugin {
        private Plugin() {}

        public static synchronized String time() throws InterruptedException {
            Plugin.class.wait(1500);
            return new ConcurrentHashMap<String, String>()
                    .computeIfAbsent(
                            "time",
                            key -> Instant.ofEpochSecond(System.currentTimeMillis() / 1000)
                                    .toString());
        }
    }

    @Test
    void classesOfAProgramsOwnLoaderAreSimulated() {
        run((self, all) -> {
            URL[] code = {
                VerdictTrials.class.getProtectionDomain().getCodeSource().getLocation()
            };
            Class<?> plugin =
                    new URLClassLoader(code, ClassLoader.getPlatformClassLoader()).loadClass(Plugin.class.getName());
            Journal.add(
                    (plugin == Plugin.class) + " " + plugin.getMethod("time").invoke(null));
            stay();
        });
        assertEquals(List.of("false 2026-01-01T00:00:01Z"), Journal.take());
    }

    private static final class Packet implements Serializable {
        private static final long serialVersionUID = 1;
    }

    @Test
    void serializedObjectHasTheSameHashInEachRun() {
        Program.Main main = (self, all) -> {
            Packet packet = new Packet();
            new ObjectOutputStream(new ByteArrayOutputStream()).writeObject(packet);
            System.out.println(packet.hashCode());
            stay();
        };
        assertEquals(
                run(main).result().extent().digest(),
                run(main).result().extent().digest());
    }

    @Test
    void loopThatWaitsForTheClockTakesFewEventsAndEndsNearItsDeadline() {
        FinishedRun run = run((self, all) -> {
            long start = System.nanoTime();
            long elapsed = 0;
            while (elapsed < 1_000_000_000) {
                elapsed = System.nanoTime() - start;
            }
            Journal.add(Long.toString(elapsed / 1_000_000));
            stay();
        });
        assertTrue(run.result().extent().events() < 1500, run.result().extent()::toString);
        assertTrue(Long.parseLong(Journal.take().get(0)) <= 1001);
    }
}
