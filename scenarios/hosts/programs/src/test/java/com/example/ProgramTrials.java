package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.fppt.jedismock.RedisServer;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Journal;
import dev.orrery.programs.MachineSettings;
import dev.orrery.programs.PrintedExceptions;
import dev.orrery.programs.Program;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.SimulationConfig;
import dev.orrery.sim.SimulationException;
import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests that need the agent. {@code ProgramsTest} runs them in a process that has it. */
public final class ProgramTrials {
    private static final Seed SEED = new Seed(7);

    /** Runs a program on one node for ten seconds, and returns what it has written down. */
    private static List<String> run(Program.Main main, Seed seed) {
        return run(Program.server(main), seed);
    }

    private static List<String> run(Program program, Seed seed) {
        Simulation simulation = new Simulation(seed, SimulationConfig.DEFAULT);
        simulation.add("n1", host -> program.create(host, List.of(host.self())));
        simulation.runUntil(10_000_000_000L);
        return Journal.take();
    }

    @Test
    void sleepingTakesVirtualTime() {
        assertEquals(
                List.of("2026-01-01T00:00:00", "1500 ms"),
                run((self, all) -> sleep(), SEED).subList(0, 2));
    }

    @Test
    void methodReferencesSeeTheClockAndTheFilesOfTheNode() {
        assertEquals(List.of("2026-01-01 true"), run((self, all) -> stay(Facilities::references), SEED));
    }

    private static void sleep() throws InterruptedException {
        Facilities.clocks();
        Thread.sleep(60_000);
    }

    @Test
    void poolsAndFuturesRunTheirTasks() {
        assertEquals(
                List.of("pool-1-thread-1 to pool-1-thread-2", "terminated true", "future 42", "parallel 500500"),
                run((self, all) -> stay(Facilities::pools), SEED));
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void stay(Step step) throws Exception {
        step.run();
        Thread.sleep(60_000);
    }

    @Test
    void timersFireInVirtualTime() {
        assertEquals(List.of("300 ms"), run((self, all) -> stay(Facilities::timers), SEED));
    }

    @Test
    void threadsWaitForEachOther() {
        assertEquals(List.of("sum 10100, then TERMINATED"), run((self, all) -> stay(Facilities::locks), SEED));
    }

    @Test
    void synchronizedMethodAdmitsOneThread() {
        assertEquals(List.of("count 20"), run((self, all) -> stay(Facilities::contention), SEED));
    }

    @Test
    void valueOfAKeyIsComputedOnceThoughTheFunctionWaits() {
        assertEquals(List.of("computed", "{key=21}"), run((self, all) -> stay(Facilities::computations), SEED));
    }

    @Test
    void raceIsFoundIfThreadsMayChangeBetweenAccesses() {
        Program.Main main = (self, all) -> stay(Facilities::race);
        assertEquals(List.of("all counted"), run(main, SEED));
        assertEquals(List.of("some lost"), run(Program.server(main).interleaved(), SEED));
    }

    /** Two threads that take two locks in different order. */
    @Test
    void deadlockNamesTheThreadsAndTheirLines() {
        SimulationException failure =
                assertThrows(SimulationException.class, () -> run((self, all) -> Facilities.deadlock(), SEED));
        String message = String.valueOf(failure.getCause());
        assertTrue(
                message.matches("(?s).*deadlock: (main|other) waits at com.example.Facilities.*; .*waits at.*"),
                message);
    }

    @Test
    void threadsEndByInterruptsAndExceptions() {
        assertEquals(
                List.of("interrupted", "handled broken", "goes on, false"),
                run((self, all) -> stay(Facilities::endings), SEED));
    }

    @Test
    void chanceComesFromTheSeed() {
        Program.Main main = (self, all) -> stay(Facilities::chance);
        List<String> once = run(main, SEED);
        assertEquals(once, run(main, SEED));
        assertNotEquals(once, run(main, new Seed(8)));
    }

    @Test
    void programThatExitsStartsAgainWithoutItsStaticFields() {
        assertEquals(List.of("life 1", "life 1", "life 1"), run((self, all) -> stay(Facilities::exits), SEED));
    }

    @Test
    void programWithManyFilesFindsThemWhenItStartsAgain() {
        Program.Main main = (self, all) -> {
            Path folder = Path.of("many");
            if (Files.exists(folder)) {
                Journal.add(folder.toFile().list().length + " files");
                Thread.sleep(60_000);
            }
            Files.createDirectory(folder);
            for (int i = 0; i < 200; i++) {
                Files.createFile(folder.resolve("file" + i));
            }
        };
        assertEquals(List.of("200 files"), run(main, SEED));
    }

    @Test
    void socketsCarryStreamsAndReportFailures() {
        assertEquals(
                List.of("sum 20600", "Connection refused", "Read timed out"),
                run((self, all) -> stay(Facilities::sockets), SEED));
    }

    @Test
    void filesLoseWhatWasNotSyncedWhenTheNodeIsKilled() {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        Program program = Program.server((self, all) -> stay(Facilities::files));
        NodeId node = simulation.add("n1", host -> program.create(host, List.of(host.self())));
        simulation.at(1_000_000_000L, () -> simulation.kill(node, CrashPolicy.LOSE_UNSYNCED));
        simulation.at(2_000_000_000L, () -> simulation.restart(node));
        simulation.runUntil(3_000_000_000L);
        // Of the second line, which was not synced, the disk had only a part.
        assertEquals(List.of("42 of 16 bytes", "[synced, wr], log.txt other.txt table"), Journal.take());
    }

    @Test
    void memoryOfAFileSurvivesAPowerCutIfItIsForced() {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        Program program = Program.server((self, all) -> stay(Facilities::memory));
        NodeId node = simulation.add("n1", host -> program.create(host, List.of(host.self())));
        simulation.at(1_000_000_000L, () -> simulation.kill(node, CrashPolicy.LOSE_UNSYNCED));
        simulation.at(2_000_000_000L, () -> simulation.restart(node));
        simulation.runUntil(3_000_000_000L);
        assertEquals(List.of("memory 7, file 42", "left 8192 bytes with 42"), Journal.take());
    }

    @Test
    void classPathIsReadOnly() {
        Program.Main main = (self, all) -> {
            Path classes = Path.of(ProgramTrials.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            try {
                Files.writeString(classes.resolve("written"), "");
            } catch (FileSystemException refused) {
                Journal.add(refused.getReason() + ", "
                        + classes.resolve("com").toFile().delete());
            }
        };
        assertEquals(List.of("Read-only file system, false"), run(main, SEED).subList(0, 1));
    }

    @Test
    void stoppedProgramRunsItsHooksBeforeItStartsAgain() {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        Program program = Program.server((self, all) -> {
            Journal.add("begins");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Facilities.drain()));
            Thread.sleep(60_000);
        });
        NodeId node = simulation.add("n1", host -> program.create(host, List.of(host.self())));
        simulation.at(1_000_000_000L, () -> simulation.stop(node));
        simulation.at(1_200_000_000L, () -> simulation.restart(node));
        simulation.runUntil(3_000_000_000L);
        assertEquals(List.of("begins", "drained", "begins"), Journal.take());
    }

    @Test
    void symbolicLinkSurvivesAnExit() {
        Program.Main main = (self, all) -> {
            Path link = Path.of("/current");
            Journal.add(Files.exists(link) ? Files.readSymbolicLink(link) + " " + Files.readString(link) : "none");
            if (Files.notExists(link)) {
                Files.createSymbolicLink(link, Files.writeString(Path.of("/version 1"), "content"));
            }
            Thread.sleep(5_000);
            System.exit(0);
        };
        assertEquals(List.of("none", "/version 1 content"), run(main, SEED));
    }

    @Test
    void treeOfFilesIsVisitedInOrder() {
        assertEquals(List.of("a/b/c of 5, a/b, a"), run((self, all) -> stay(Facilities::tree), SEED));
    }

    @Test
    void machineHasTheNameAndAddressOfItsNode() {
        assertEquals(
                List.of("n1/198.18.0.1 at eth0, n1, 0:0:0:0:0:0:0:1"),
                run((self, all) -> stay(Facilities::names), SEED));
    }

    /** The first exception would be a mistake of the test; this one comes after a second. */
    @Test
    void programWhoseMainMethodThrowsStartsAgain() {
        Program.Main main = (self, all) -> {
            Journal.add("begins");
            Thread.sleep(4_000);
            throw new IllegalStateException("lost its leader");
        };
        assertEquals(List.of("begins", "begins"), run(main, SEED));
    }

    @Test
    void threadsThatAppendToOneFileLoseNothing() {
        assertEquals(List.of("20 and 20 lines"), run((self, all) -> stay(Facilities::appends), SEED));
    }

    @Test
    void datagramsReachTheirPort() {
        assertEquals(List.of("3 bytes from port 5000"), run((self, all) -> stay(Facilities::datagrams), SEED));
    }

    @Test
    void selectorWaitsForPacketsAndPipes() {
        assertEquals(List.of("[packet], 2 and 3 bytes"), run((self, all) -> stay(Facilities::packetsAndPipes), SEED));
    }

    @Test
    void packetsForAGroupReachItsMembers() {
        assertEquals(
                List.of("3 bytes from n1", "none for the other"), run((self, all) -> stay(Facilities::groups), SEED));
    }

    @Test
    void callsThatNeedTheRealMachineAreRefusedWithTheLineOfTheProgram() {
        String line = " (line)";
        String nativeCode =
                ": native code is not simulated; use a pure Java library, or run this part outside the simulation";
        assertEquals(
                List.of(
                        "asynchronous channels are not simulated; use a SocketChannel or a Socket" + line,
                        "a simulated program cannot start processes; make the other program a node, or call its main method"
                                + line,
                        "preferences are not simulated; use a properties file" + line,
                        "Unix sockets are not simulated; use a port on localhost" + line,
                        "/lib/libexample.so" + nativeCode + line,
                        "example" + nativeCode + line),
                run((self, all) -> stay(Facilities::escapes), SEED));
    }

    @Test
    void machineIsTheSameEverywhereUnlessTheTestSetsIt() {
        Program program = Program.server((self, all) -> stay(Facilities::machine));
        assertEquals(
                List.of(
                        "4 processors, 3 in the pool, 4294967296 bytes",
                        "en_US UTC en_US.UTF-8",
                        "root at n1 in /root, null null"),
                run(program, SEED));
        MachineSettings other = MachineSettings.DEFAULT
                .processors(2)
                .memoryBytes(1 << 30)
                .locale(Locale.GERMANY)
                .timeZone("Europe/Berlin")
                .user("app")
                .hostName("shop.example")
                .environment("PORT", "7000")
                .property("mode", "test");
        assertEquals(
                List.of(
                        "2 processors, 1 in the pool, 1073741824 bytes",
                        "de_DE Europe/Berlin de_DE.UTF-8",
                        "app at shop.example in /home/app, 7000 test"),
                run(program.on(other), SEED));
    }

    /** Two nodes, their second lives, and a second run. */
    @Test
    void programSeesThePropertiesOfItsTestButNotThoseThatLibrariesLeftBehind() {
        List<String> names = List.of("own.mode", "com.zaxxer.hikari.pool_number");
        names.forEach(name -> System.setProperty(name, "1"));
        try {
            assertEquals(
                    List.of("1", "null"),
                    run(
                            (self, all) ->
                                    stay(() -> names.forEach(name -> Journal.add("" + System.getProperty(name)))),
                            SEED));
        } finally {
            names.forEach(System::clearProperty);
        }
    }

    @Test
    void settingsOfAProcessEndWithIt() {
        Program program = Program.server((self, all) -> {
            ProcessSettings.changeAll();
            Thread.sleep(1_000);
            System.exit(0);
        });
        List<String> all = new ArrayList<>();
        for (long seed = 7; seed < 9; seed++) {
            Simulation simulation = new Simulation(new Seed(seed), SimulationConfig.DEFAULT);
            simulation.add("n1", host -> program.create(host, List.of(host.self())));
            simulation.add("n2", host -> program.create(host, List.of(host.self())));
            simulation.runUntil(2_500_000_000L);
            all.addAll(Journal.take());
        }
        Set<String> different = new TreeSet<>(all);
        assertEquals(8 * different.size(), all.size(), different::toString);
    }

    @Test
    void digestCoversWhatAProgramPrints() {
        assertNotEquals(
                digest((self, all) -> System.out.println("one")), digest((self, all) -> System.out.println("two")));
    }

    private static long digest(Program.Main main) {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        simulation.add("n1", host -> Program.server(main).create(host, List.of(host.self())));
        simulation.runUntil(1_000_000_000L);
        return simulation.digest().value();
    }

    @Test
    void programCannotLeaveTheSimulation() {
        assertEquals(
                List.of("No route to host 192.0.2.1: it is not in the simulation"),
                run((self, all) -> stay(Facilities::others), SEED));
    }

    @Test
    void httpServerAnswersTheClientsOfTheJdk() {
        assertEquals(List.of("hello", "200 hello"), run((self, all) -> stay(Facilities::http), SEED));
    }

    @Test
    void objectsWithoutAHashCodeHaveTheSameOrderInEachRun() {
        List<String> once = run((self, all) -> Facilities.hashes(), SEED);
        assertEquals(once, run((self, all) -> Facilities.hashes(), SEED));
    }

    @Test
    void httpServerWaitsForTheBodyOfARequest() {
        assertEquals(
                List.of("hello", "HTTP/1.1 204 No Content"), run((self, all) -> stay(Facilities::slowUpload), SEED));
    }

    @Test
    void runsWithTheHttpClientsOfTheJdkHaveOneDigest() {
        Set<Long> digests = new TreeSet<>();
        for (int i = 0; i < 5; i++) {
            Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
            Program program = Program.server((self, all) -> stay(Facilities::http));
            simulation.add("n1", host -> program.create(host, List.of(host.self())));
            simulation.runUntil(1_000_000_000L);
            digests.add(simulation.digest().value());
        }
        assertEquals(List.of("hello", "200 hello"), Journal.take().subList(0, 2));
        assertEquals(1, digests.size(), digests::toString);
    }

    @Test
    void scenarioNamesAProgramByItsClasses() {
        FinishedRun run = Trial.of("kv", SEED).scenario("""
                        name: kv
                        system:
                          name: program
                          nodes: 1
                          options: {main: com.example.KvServer, arguments: 7000, client: com.example.KvClient}
                        duration: 3s
                        workload: {name: register, clients: 2, mix: {read: 1, write: 1}}
                        """).run();
        assertEquals(
                0, run.result().operations().fail() + run.result().operations().info());
    }

    private static Trial store(long seed) {
        return Trial.of("kv", new Seed(seed))
                .servers(1, Program.server((self, all) -> KvServer.main("7000")))
                .clients(4, Program.client(KvClient::new));
    }

    /** Both sides are libraries that know nothing of a simulation: JedisMock, a Redis server in Java, and Jedis. */
    private static Trial redis(long seed) {
        return Trial.of("redis", new Seed(seed))
                .servers(1, Program.server((self, all) -> serveRedis()))
                .clients(3, Program.client(RedisClient::new));
    }

    private static void serveRedis() throws Exception {
        RedisServer.newRedisServer(6379).start();
        new CountDownLatch(1).await();
    }

    @Test
    void redisServerInMemoryLosesAcknowledgedWritesWhenItIsKilled() {
        AssertionError failure = assertThrows(AssertionError.class, () -> redis(0).run(Duration.ofSeconds(20)));
        assertTrue(
                String.valueOf(failure.getMessage()).contains("returned nothing, although write"), failure::toString);
    }

    @Test
    void runsOfARedisServerHaveOneDigest() {
        Set<Long> digests = new TreeSet<>();
        for (int i = 0; i < 10; i++) {
            digests.add(redis(7).run(Duration.ofSeconds(2)).result().extent().digest());
        }
        assertEquals(1, digests.size(), digests::toString);
    }

    @Test
    void runsOfANettyServerHaveOneDigest() {
        Set<Long> digests = new TreeSet<>();
        for (int i = 0; i < 10; i++) {
            digests.add(Trial.of("netty", SEED)
                    .servers(1, Program.server((self, all) -> NettyServer.serve(7000)))
                    .clients(3, Program.client(KvClient::new))
                    .run(Duration.ofSeconds(2))
                    .result()
                    .extent()
                    .digest());
        }
        assertEquals(1, digests.size(), digests::toString);
    }

    /** H2's storage engine, in a server that loses power every three seconds. */
    private static Trial mvStore(long seed, boolean syncs) {
        return Trial.of("mv-store", new Seed(seed))
                .servers(1, Program.server((self, all) -> new MvStoreServer(syncs).serve(7000)))
                .clients(3, Program.client(KvClient::new))
                .yaml("faults: [{kill: {disk: lose-unsynced, restart-after: 500ms}, every: 3s}]");
    }

    @Test
    void embeddedStoreSurvivesPowerCutsIfItSyncsEachWrite() {
        for (long seed = 0; seed < 3; seed++) {
            mvStore(seed, true).run(Duration.ofSeconds(10));
        }
    }

    @Test
    void embeddedStoreLosesWritesInAPowerCutIfItDoesNotSync() {
        AssertionError failure =
                assertThrows(AssertionError.class, () -> mvStore(1, false).run(Duration.ofSeconds(10)));
        assertTrue(
                String.valueOf(failure.getMessage()).contains("returned nothing, although write"), failure::toString);
    }

    private static Trial pair(long seed) {
        return Trial.of("pair", new Seed(seed))
                .servers(2, Program.server((self, all) -> PairServer.serve(self.equals("n1") ? "n2" : "n1")))
                .clients(4, Program.client(KvClient::new))
                .faults("[{partition: {shape: halves}, every: 3s, for: 1s}]");
    }

    @Test
    void pairOfServersForgetsAWriteInAPartition() {
        AssertionError failure = assertThrows(AssertionError.class, () -> pair(0).run(Duration.ofSeconds(10)));
        assertTrue(String.valueOf(failure.getMessage()).contains("had replaced"), failure::toString);
    }

    @Test
    void linesThatAProgramPrintsAreEventsOfItsNode() {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                Journal.add(node + " " + event);
            }
        });
        Program program = Program.server((self, all) -> stay(() -> System.out.println("ready")));
        simulation.add("n1", host -> program.create(host, List.of(host.self())));
        simulation.runUntil(1_000_000_000L);
        assertEquals(List.of("n1 prints \"ready\""), Journal.take());
    }

    @Test
    void roleIsReadFromAPrintedLine() {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        simulation.observe(new Observer() {
            @Override
            public void role(NodeId node, String role, long at) {
                Journal.add(node + " " + role);
            }
        });
        Program program = Program.server((self, all) -> stay(() -> System.out.println("n1 is LEADING now")))
                .role("leader", "LEADING");
        simulation.add("n1", host -> program.create(host, List.of(host.self())));
        simulation.runUntil(1_000_000_000L);
        assertEquals(List.of("n1 leader"), Journal.take());
    }

    private static void printAnException(String allowed) {
        Program.Main main = (self, all) -> stay(() -> new IllegalStateException("lost").printStackTrace());
        Trial.of("printing", SEED)
                .servers(1, Program.server(main))
                .clients(1, Program.client(servers -> (f, key, value) -> null))
                .mix("write", 1)
                .withoutFaults()
                .invariant(() -> new PrintedExceptions(allowed))
                .run(Duration.ofSeconds(1));
    }

    @Test
    void printedExceptionFailsUnlessItIsAllowed() {
        printAnException("IllegalState");
        AssertionError failure = assertThrows(AssertionError.class, () -> printAnException("java.net."));
        assertTrue(
                String.valueOf(failure.getMessage())
                        .contains("n1 printed an exception: java.lang.IllegalStateException"),
                failure::toString);
    }

    /** After the first kill, it finds its own file. */
    private static void serveOnce() throws IOException {
        if (Files.exists(Path.of("/lock"))) {
            System.out.println("/lock exists");
            new IllegalStateException("locked").printStackTrace();
            System.exit(10);
        }
        Files.createFile(Path.of("/lock"));
        KvServer.main("7000");
    }

    @Test
    void outageIsExplainedByTheLastLinesOfAProgramThatEndsItself() {
        Trial trial = Trial.of("exits", SEED)
                .servers(1, Program.server((self, all) -> serveOnce()))
                .clients(2, Program.client(KvClient::new))
                .mix("write", 1)
                .faults("[{kill: {disk: keep, restart-after: 500ms}, at: 3s}]");
        AssertionError failure = assertThrows(AssertionError.class, () -> trial.run(Duration.ofSeconds(15)));
        assertTrue(
                String.valueOf(failure.getMessage())
                        .contains(
                                "with status 10; its last lines: \"/lock exists\", \"java.lang.IllegalStateException: locked\" (before that, it had exited"),
                failure::toString);
    }

    /** Calls a server that is killed after a second, and returns what the client prints. Until half a second later, the client may be cut off. */
    private static List<String> callLostServer(CrashPolicy policy, boolean isCutOff) {
        Simulation simulation = new Simulation(SEED, SimulationConfig.DEFAULT);
        simulation.observe(new Observer() {
            @Override
            public void note(NodeId node, String event, String field, long value, long at) {
                if (node.name().equals("n2")) {
                    Journal.add(event.replaceFirst("^prints \"(.*)\"$", "$1"));
                }
            }
        });
        Program server = Program.server((self, all) -> LostServer.serve("n1", 7000));
        Program client = Program.server((self, all) -> stay(() -> LostServer.call("n1", 7000)));
        NodeId lost = simulation.add("n1", host -> server.create(host, List.of(host.self())));
        NodeId caller = simulation.add("n2", host -> client.create(host, List.of(lost, host.self())));
        simulation.runUntil(1_000_000_000L);
        if (isCutOff) {
            simulation.partition(List.of(List.of(lost), List.of(caller)));
        }
        simulation.kill(lost, policy);
        simulation.runUntil(1_500_000_000L);
        simulation.healNetwork();
        simulation.runUntil(60_000_000_000L);
        return Journal.take();
    }

    private static Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                Path.of(LostServer.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .getPath())
                        .toString(),
                LostServer.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    @Test
    void killedProcessLeavesItsConnectionsAsOnLinux() throws Exception {
        Process server = start();
        String port = server.inputReader().readLine().replace("port ", "");
        Process client = start(port);
        List<String> lines = new ArrayList<>(List.of(client.inputReader().readLine()));
        server.destroyForcibly();
        client.inputReader().lines().forEach(lines::add);
        assertEquals(lines, callLostServer(CrashPolicy.KEEP, /* isCutOff= */ false));
    }

    @Test
    void endOfAConnectionArrivesAfterAPartition() {
        List<String> lines = callLostServer(CrashPolicy.KEEP, /* isCutOff= */ true);
        assertEquals(List.of("connected", "idle: -1"), lines.subList(0, 2));
    }

    @Test
    void machineWithoutPowerAnswersNothing() {
        List<String> lines = callLostServer(CrashPolicy.LOSE_UNSYNCED, /* isCutOff= */ false);
        assertEquals(true, lines.contains("idle: java.net.SocketTimeoutException: Read timed out"), lines::toString);
        assertEquals(
                true,
                lines.contains("new connection: java.net.SocketTimeoutException: Connect timed out"),
                lines::toString);
    }

    @Test
    void storeInMemoryKeepsItsDataWhileItIsNotKilled() {
        store(1).withoutFaults().run(Duration.ofSeconds(5));
    }

    @Test
    void storeInMemoryLosesAcknowledgedWritesWhenItIsKilled() {
        AssertionError failure = assertThrows(AssertionError.class, () -> store(0).run(Duration.ofSeconds(20)));
        assertTrue(
                String.valueOf(failure.getMessage()).contains("returned nothing, although write"), failure::toString);
    }

    @Test
    void fiftyRunsOfOneSeedHaveOneDigest() {
        Set<Long> digests = new TreeSet<>();
        for (int i = 0; i < 50; i++) {
            digests.add(store(3).run(Duration.ofSeconds(2)).result().extent().digest());
        }
        assertEquals(1, digests.size(), digests::toString);
    }
}
