package com.example;

import static dev.orrery.programs.RandomFaults.clockJumps;
import static dev.orrery.programs.RandomFaults.delays;
import static dev.orrery.programs.RandomFaults.fullDisks;
import static dev.orrery.programs.RandomFaults.kills;
import static dev.orrery.programs.RandomFaults.partitions;
import static dev.orrery.programs.RandomFaults.pauses;
import static dev.orrery.programs.RandomFaults.powerCuts;
import static dev.orrery.programs.RandomFaults.stops;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.orrery.programs.ActiveFault;
import dev.orrery.programs.MachineSettings;
import dev.orrery.programs.Node;
import dev.orrery.programs.NodeDownException;
import dev.orrery.programs.Pending;
import dev.orrery.programs.Program;
import dev.orrery.programs.Sim;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.random.Seed;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.InitialDirContext;
import org.junit.jupiter.api.Test;

/** What a test can do with a {@link Sim}. All runs have seed 0 unless they name another. {@code ProgramsTest} runs these tests in a process with the agent. */
// A simulated host has one address, and a fault needs no use inside its block.
@SuppressWarnings({"AddressSelection", "try"})
public final class SimTrials {
    private static final int PORT = 8080;
    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final List<String> NOTES = new ArrayList<>();

    private static FinishedRun run(Sim.Test test) {
        return Sim.run(new Seed(0), test);
    }

    /** A web server that echoes the method, the content type and the body of each request. */
    public static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 0);
            server.createContext("/", exchange -> {
                byte[] body = (exchange.getRequestMethod() + " "
                                + exchange.getRequestHeaders().getFirst("Content-Type") + " "
                                + new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                        .getBytes(UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            server.start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("goodbye")));
            System.out.println("listening " + List.of(arguments));
        }
    }

    private static Node echo(Sim sim, String name) {
        Node node = sim.start(name, Echo.class, "x", "y z");
        sim.await(() -> node.printed("listening [x, y z]"));
        return node;
    }

    private static String connect(Node from, Node to) throws IOException {
        return from.call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(to.name(), PORT), 500);
                return "connected";
            } catch (SocketTimeoutException | ConnectException failed) {
                return failed instanceof ConnectException ? "refused" : "timed out";
            }
        });
    }

    @Test
    void eachProcessHasItsOwnStaticFields() {
        run(sim -> {
            Node a = sim.start("a");
            Node b = sim.start("b");
            a.run(() -> NOTES.add("one"));
            assertEquals(
                    List.of(1, 0, 0), List.of(a.call(() -> NOTES.size()), b.call(() -> NOTES.size()), NOTES.size()));
            sim.restart(a);
            assertEquals(0, a.call(() -> NOTES.size()));
        });
    }

    @Test
    void callReleasesALockThatAnEarlierCallAcquired() {
        run(sim -> {
            Node a = sim.start("a");
            assertTrue(a.call(() -> LOCK.tryLock()));
            assertFalse(a.submit(() -> LOCK.tryLock()).get());
            a.run(() -> LOCK.unlock());
            assertTrue(a.submit(() -> LOCK.tryLock()).get());
        });
    }

    private enum Colour {
        RED
    }

    private record Order(long id, Colour colour, List<Item> items, Optional<DayOfWeek> day) {}

    private record Item(String name) {}

    private static final class OutOfStock extends Exception {
        private static final long serialVersionUID = 1;
    }

    @Test
    void valuesAreCopiedIntoANodeAndBack() {
        Order order = new Order(7, Colour.RED, List.of(new Item("tea")), Optional.of(DayOfWeek.MONDAY));
        run(sim -> assertEquals(
                Map.of("tea", order),
                sim.start("a").call(() -> Map.of(order.items().get(0).name(), order))));
    }

    @Test
    void resultDoesNotChangeWithTheNode() {
        run(sim -> {
            Node a = sim.start("a");
            List<String> before = a.call(() -> NOTES);
            a.run(() -> NOTES.add("later"));
            assertEquals(List.of(), before);
        });
    }

    @Test
    void exceptionOfACallHasTheTestsClass() {
        run(sim -> {
            Node a = sim.start("a");
            assertThrows(
                    OutOfStock.class,
                    () -> a.run(() -> {
                        throw new OutOfStock();
                    }));
        });
    }

    @Test
    void capturedTestInstanceIsRejectedWithAFix() {
        run(sim -> {
            Node a = sim.start("a");
            String message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> a.call(() -> toString()))
                    .getMessage());
            assertTrue(message.contains("make that member static"), message);
        });
    }

    @Test
    void callFailsIfItsNodeGoesDown() {
        run(sim -> {
            Node a = sim.start("a");
            Pending<Void, InterruptedException> sleeping = a.spawn(() -> Thread.sleep(1000));
            sim.sleep(ofMillis(10));
            sim.kill(a);
            assertThrows(NodeDownException.class, sleeping::get);
            assertThrows(NodeDownException.class, () -> a.call(() -> 1));
        });
    }

    @Test
    void testSendsHttpRequests() {
        run(sim -> {
            Node web = echo(sim, "web");
            assertEquals("GET null ", web.get(PORT, "/").body());
            assertEquals(
                    "POST application/json {\"é\":1}",
                    web.post(PORT, "/", "{\"é\":1}").body());
            assertEquals(
                    "PUT text/plain; charset=UTF-8 42", web.put(PORT, "/", "42").body());
            assertThrows(ConnectException.class, () -> web.get(PORT + 1, "/"));
        });
    }

    /** Resolves a name with the JDK's own DNS client, which does not use the resolver of {@link java.net.InetAddress}. */
    @SuppressWarnings({"BanJNDI", "JdkObsolete"})
    private static String lookUp(String name) throws NamingException {
        Hashtable<String, String> settings = new Hashtable<>();
        settings.put("java.naming.factory.initial", "com.sun.jndi.dns.DnsContextFactory");
        settings.put("java.naming.provider.url", "dns://127.0.0.1");
        return new InitialDirContext(settings)
                .getAttributes(name, new String[] {"A"})
                .get("A")
                .get()
                .toString();
    }

    @Test
    void nameServerKnowsNodesThatStartedLater() {
        Sim.run(new Seed(0), sim -> {
            Node a = sim.start("a");
            sim.sleep(ofSeconds(1));
            sim.start("b");
            assertEquals("198.18.0.2", a.call(() -> lookUp("b")));
            assertThrows(NameNotFoundException.class, () -> a.call(() -> lookUp("c")));
        });
    }

    @Test
    void partitionCutsOnlyItsOwnLink() {
        run(sim -> {
            Node db = echo(sim, "db");
            Node a = sim.start("a");
            try (ActiveFault cut = sim.partition(a, db)) {
                assertEquals("timed out", connect(a, db));
                assertEquals("connected", connect(sim.start("later"), db));
            }
            assertEquals("connected", connect(a, db));
        });
    }

    @Test
    void isolatedNodeIsReachableOnlyForTheTest() {
        run(sim -> {
            Node db = echo(sim, "db");
            sim.isolate(db);
            assertEquals("timed out", connect(sim.start("later"), db));
            assertEquals(200, db.get(PORT, "/").statusCode());
        });
    }

    @Test
    void delayAndLossAffectConnections() {
        run(sim -> {
            Node db = echo(sim, "db");
            Node a = sim.start("a");
            sim.delay(db, ofMillis(300));
            assertEquals("timed out", connect(a, db));
            sim.heal();
            sim.dropPackets(db, 100);
            assertEquals("timed out", connect(a, db));
            sim.heal();
            assertEquals("connected", connect(a, db));
        });
    }

    @Test
    void killedNodeRefusesConnectionsAndOneWithoutPowerDoesNotRespond() {
        run(sim -> {
            Node db = echo(sim, "db");
            Node a = sim.start("a");
            try (ActiveFault killed = sim.kill(db)) {
                sim.sleep(ofSeconds(5));
                assertEquals("refused", connect(a, db));
            }
            assertFalse(db.printed("listening"));
            sim.await(() -> db.printed("listening"));
            sim.powerCut(db);
            assertEquals("timed out", connect(a, db));
        });
    }

    @Test
    void onlyAStopRunsShutdownHooks() {
        run(sim -> {
            Node db = echo(sim, "db");
            sim.kill(db);
            assertFalse(db.printed("goodbye"));
            sim.restart(db);
            sim.await(() -> db.printed("listening"));
            sim.stop(db);
            assertTrue(db.printed("goodbye") && !db.isUp());
        });
    }

    private static void write(String name, boolean isSynced) throws IOException {
        try (FileOutputStream out = new FileOutputStream(name);
                FileChannel directory = FileChannel.open(Path.of("."))) {
            out.write(1);
            if (isSynced) {
                out.getFD().sync();
                directory.force(true);
            }
        }
    }

    @Test
    void powerCutLosesOnlyUnsyncedData() {
        List<Boolean> survived = new ArrayList<>();
        for (long seed = 0; seed < 10; seed++) {
            Sim.run(new Seed(seed), sim -> {
                Node a = sim.start("a");
                a.run(() -> write("synced", true));
                a.run(() -> write("unsynced", false));
                sim.powerCut(a).close();
                assertEquals(1, a.call(() -> Path.of("synced").toFile().length()), sim.seed()::brief);
                survived.add(a.call(() -> Path.of("unsynced").toFile().length() == 1));
            });
        }
        assertTrue(survived.contains(false), "seeds 0 to 9");
    }

    @Test
    void diskFaultsFailOrStallWrites() {
        run(sim -> {
            Node a = sim.start("a");
            try (ActiveFault full = sim.fillDisk(a)) {
                assertThrows(IOException.class, () -> a.run(() -> write("full", true)));
            }
            try (ActiveFault failing = sim.failSyncs(a)) {
                assertThrows(IOException.class, () -> a.run(() -> write("failing", true)));
            }
            sim.stallDisk(a);
            Pending<Void, IOException> writing = a.spawn(() -> write("stalled", true));
            sim.sleep(ofSeconds(5));
            assertFalse(writing.isDone());
            sim.heal();
            writing.get(ofSeconds(1));
        });
    }

    @Test
    void logHasTrueTimesWhateverHappensToTheClock() {
        run(sim -> {
            Node a = sim.start("a", () -> {
                Thread.sleep(1000);
                System.out.println(System.currentTimeMillis() / 1000 % 3600);
            });
            sim.shiftClock(a, ofMinutes(10));
            sim.sleep(ofMillis(100));
            try (ActiveFault paused = sim.pause(a)) {
                sim.sleep(ofSeconds(3));
            }
            sim.await(() -> a.printed("603"));
            assertEquals(List.of(new Node.Line(ofMillis(3100), "603")), a.log());
            assertEquals(ofMillis(3100), sim.now());
        });
    }

    @Test
    void programHasItsSettings() {
        run(sim -> assertEquals(
                "7",
                sim.start("a", Program.of(Echo.class).on(MachineSettings.DEFAULT.environment("SHARD", "7")))
                        .call(() -> System.getenv("SHARD"))));
    }

    @Test
    void eventuallyRetriesAConditionThatThrows() {
        run(sim -> {
            Node web = sim.start("web", () -> {
                Thread.sleep(2000);
                Echo.main(new String[0]);
            });
            sim.eventually(ofSeconds(3), () -> web.get(PORT, "/").statusCode() == 200);
            assertEquals(2, sim.now().toSeconds());
        });
    }

    @Test
    void testMakesCallsDuringRandomFaults() {
        run(sim -> {
            Node web = echo(sim, "web");
            List<Integer> acknowledged = new ArrayList<>();
            try (ActiveFault faults = sim.startRandomFaults(kills(web).every(ofSeconds(1)))) {
                for (int order = 0; order < 50; order++) {
                    try {
                        if (web.post(8080, "/orders", "" + order).statusCode() == 200) {
                            acknowledged.add(order);
                        }
                    } catch (IOException unknown) {
                        // The order may or may not have been stored.
                    }
                    sim.sleep(ofMillis(200));
                }
            }
            assertTrue(!acknowledged.isEmpty() && acknowledged.size() < 50, acknowledged::toString);
        });
    }

    private static FinishedRun runWithRandomFaults(long seed) {
        return Sim.run(new Seed(seed), sim -> {
            Node a = echo(sim, "a");
            Node b = echo(sim, "b");
            sim.randomFaults(
                    ofSeconds(30),
                    kills(a, b),
                    powerCuts(a, b),
                    stops(a, b),
                    pauses(a, b),
                    partitions(a, b),
                    delays(a),
                    clockJumps(b),
                    fullDisks(a));
            sim.eventually(
                    ofSeconds(35),
                    () -> connect(a, b).equals("connected") && connect(b, a).equals("connected"));
        });
    }

    @Test
    void randomFaultsOfAllKindsOccurAndEnd() {
        for (long seed = 0; seed < 3; seed++) {
            FinishedRun run = runWithRandomFaults(seed);
            assertTrue(run.faults().size() > 15, "seed " + seed);
            assertTrue(run.faults().stream().allMatch(fault -> fault.until() >= fault.at()), "seed " + seed);
        }
    }

    @Test
    void seedDeterminesTheRun() {
        long digest = runWithRandomFaults(5).result().extent().digest();
        assertEquals(digest, runWithRandomFaults(5).result().extent().digest());
        assertNotEquals(digest, runWithRandomFaults(6).result().extent().digest());
    }

    static final class Compact {
        void main() throws InterruptedException {
            IO.println("started");
            Thread.sleep(Duration.ofDays(1));
        }
    }

    @Test
    void instanceMainMethodWithoutParametersStartsAProgram() {
        run(sim -> {
            Node a = sim.start("a", Compact.class);
            sim.sleep(ofSeconds(1));
            assertTrue(a.printed("started"));
        });
    }

    /** The main class of a jar. */
    public static final class Application {
        public static final List<String> ARGUMENTS = new ArrayList<>();

        private Application() {}

        public static void main(String[] arguments) throws InterruptedException {
            ARGUMENTS.addAll(List.of(arguments));
            System.out.println("sees the test: " + (Application.class.getResource("KvServer.class") != null));
            Thread.sleep(Duration.ofDays(1).toMillis());
        }
    }

    private static String jar(Map<String, String> entries) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        entries.forEach(manifest.getMainAttributes()::putValue);
        Path jar = Files.createTempFile(Path.of("target"), "application", ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream code = Application.class.getResourceAsStream("SimTrials$Application.class")) {
            out.putNextEntry(new JarEntry("com/example/SimTrials$Application.class"));
            code.transferTo(out);
        }
        return jar.toString();
    }

    @Test
    void jarHasItsOwnClassPathAndCallsSeeItsClasses() throws IOException {
        String jar = jar(Map.of("Main-Class", Application.class.getName()));
        run(sim -> {
            Node a = sim.startJar("a", jar, "one");
            sim.await(() -> a.printed("sees the test: false"));
            assertEquals(List.of("one"), a.call(() -> Application.ARGUMENTS));
        });
    }

    @Test
    void jarWithoutAMainClassIsRejected() throws IOException {
        String jar = jar(Map.of());
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> run(sim -> sim.startJar("a", jar)))
                        .getMessage());
        assertTrue(message.contains("has no Main-Class"), message);
    }
}
