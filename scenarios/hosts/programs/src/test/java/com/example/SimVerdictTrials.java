package com.example;

import static dev.orrery.programs.RandomFaults.kills;
import static dev.orrery.programs.RandomFaults.partitions;
import static dev.orrery.programs.RandomFaults.pauses;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.sun.net.httpserver.HttpServer;
import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.ActiveFault;
import dev.orrery.programs.Expect;
import dev.orrery.programs.Node;
import dev.orrery.programs.Program;
import dev.orrery.programs.Sim;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.random.Seed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Wrong tests with a {@link Sim} fail with a useful message, and correct ones pass. All runs have seed 0 unless they name another. */
public final class SimVerdictTrials {
    private static void assertPasses(Sim.Test test) {
        assertTrue(Sim.run(new Seed(0), test).result().outcome().expected());
    }

    private static void assertFails(String expected, Sim.Test test) {
        assertContains(
                expected,
                String.valueOf(assertThrows(AssertionError.class, () -> Sim.run(new Seed(0), test))
                        .getMessage()));
    }

    private static void assertContains(String expected, String message) {
        assertTrue(message.contains(expected), message);
    }

    private static void work(long startMillis) throws InterruptedException {
        Thread.sleep(startMillis);
        Expect.exclusive("task", () -> Expect.exclusive("task", () -> Thread.sleep(1000)));
    }

    @Test
    void overlappingSectionsFail() {
        assertFails(
                "at 500ms, b (thread 'main') entered the exclusive section \"task\", but a (thread 'main')", sim -> {
                    sim.start("a", () -> work(0));
                    sim.start("b", () -> work(500));
                    sim.sleep(ofSeconds(3));
                });
    }

    @Test
    void consecutiveSectionsPass() {
        assertPasses(sim -> {
            sim.start("a", () -> work(0));
            sim.start("b", () -> work(1100));
            sim.sleep(ofSeconds(3));
        });
    }

    @Test
    void killedProcessLeavesItsSection() {
        assertPasses(sim -> {
            Node a = sim.start("a", () -> work(0));
            sim.start("b", () -> work(500));
            sim.sleep(ofMillis(100));
            sim.kill(a);
            sim.sleep(ofSeconds(3));
        });
    }

    @Test
    void pausedProcessStaysInItsSection() {
        assertFails("entered the exclusive section", sim -> {
            Node a = sim.start("a", () -> work(0));
            sim.start("b", () -> work(2000));
            sim.sleep(ofMillis(100));
            sim.pause(a);
            sim.sleep(ofSeconds(3));
        });
    }

    @Test
    void testCannotSwallowTheFailureOfANode() {
        assertFails("always \"in stock\" is false on a", sim -> {
            Node a = sim.start("a");
            assertThrows(Throwable.class, () -> a.run(() -> Expect.always(false, "in stock")));
        });
    }

    @Test
    void assertionInCodeThatNobodyWaitsForFails() {
        assertFails("a failed: an assertion failed in thread 'test-task'", sim -> {
            sim.start("a").spawn(() -> assertEquals(1, 2));
            sim.sleep(ofSeconds(1));
        });
    }

    @Test
    void exceptionInCodeThatNobodyWaitsForFails() {
        assertFails("code that the test started on a threw java.nio.file.NoSuchFileException", sim -> {
            sim.start("a").submit(() -> Files.size(Path.of("missing")));
            sim.sleep(ofSeconds(1));
        });
    }

    @Test
    void codeThatNeverRanFails() {
        assertFails(
                "the test ended before its code on a could run",
                sim -> sim.start("a").spawn(() -> assertEquals(1, 2)));
    }

    @Test
    void wrappedAssertionInAFutureFails() {
        assertFails("expected: <1>", sim -> {
            sim.start(
                    "a",
                    () -> new FutureTask<Void>(() -> {
                                throw new IllegalStateException(
                                        assertThrows(AssertionError.class, () -> assertEquals(1, 2)));
                            })
                            .run());
            sim.sleep(ofSeconds(1));
        });
    }

    @Test
    void exceptionThatTheTestRetrievesPasses() {
        assertPasses(sim -> {
            var size = sim.start("a").submit(() -> Files.size(Path.of("missing")));
            sim.sleep(ofSeconds(1));
            assertThrows(IOException.class, size::get);
        });
    }

    @SuppressWarnings("UseCorrectAssertInTests")
    private static void requirePositive(int number) {
        assert number > 0 : "negative";
    }

    @Test
    void assertStatementIsEnabled() {
        assertFails("negative", sim -> sim.start("a").run(() -> requirePositive(-1)));
    }

    private static void swallow(Runnable task) {
        try {
            task.run();
        } catch (Throwable any) {
            System.out.println("a task failed");
        }
    }

    @Test
    void assertionThatACatchAllHandlerSwallowsFails() {
        assertFails("negative", sim -> sim.start("a").run(() -> swallow(() -> requirePositive(-1))));
        assertFails("expected: <1>", sim -> sim.start("a").run(() -> swallow(() -> assertEquals(1, 2))));
    }

    private static void failWithAResource() throws IOException {
        try (var in = new ByteArrayInputStream(new byte[0])) {
            requirePositive(in.read());
        }
    }

    @Test
    void assertionThatIsRethrownAndThenHandledPasses() {
        assertPasses(sim ->
                sim.start("a").run(() -> assertThrows(AssertionError.class, SimVerdictTrials::failWithAResource)));
    }

    private static void serveWithAnAssertion() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
        server.createContext("/", exchange -> requirePositive(-1));
        server.start();
    }

    @Test
    void assertionInAHandlerOfTheJdksHttpServerFails() {
        assertFails("negative", sim -> {
            Node web = sim.start("web");
            web.run(SimVerdictTrials::serveWithAnAssertion);
            assertThrows(IOException.class, () -> web.get(80, "/"));
        });
    }

    private static int countInTwoThreads() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        Runnable add = () -> {
            for (int i = 0; i < 100; i++) {
                count.set(count.get() + 1);
            }
        };
        Thread other = new Thread(add);
        other.start();
        add.run();
        other.join();
        return count.get();
    }

    @Test
    void interleavedProgramShowsARaceBetweenAtomicCalls() {
        assertFails("expected: <200>", sim -> {
            Node a = sim.start("a", Program.of(() -> {}).interleaved());
            assertEquals(200, a.call(SimVerdictTrials::countInTwoThreads));
        });
    }

    @Test
    void exitsAreCounted() {
        FinishedRun run = Sim.run(new Seed(0), sim -> {
            sim.start("a", Program.of(() -> System.exit(3)).exitsByDesign());
            sim.sleep(ofMillis(1500));
        });
        assertEquals(
                List.of("a 2"),
                run.result().metrics().counters().stream()
                        .filter(counter -> counter.name().equals("node"))
                        .map(counter -> counter.label() + " " + counter.value())
                        .toList());
    }

    private static void crashLater() throws InterruptedException {
        Thread.sleep(5000);
        throw new IllegalStateException("no database");
    }

    @Test
    void exceptionInMainBeforeAnyFaultFails() {
        assertFails("a failed: the program's main method threw java.lang.IllegalStateException: no database", sim -> {
            sim.start("a", SimVerdictTrials::crashLater);
            sim.sleep(ofSeconds(10));
        });
    }

    @Test
    void exceptionInMainAfterAFaultRestartsTheProcess() {
        assertPasses(sim -> {
            Node a = sim.start("a", SimVerdictTrials::crashLater);
            sim.sleep(ofSeconds(4));
            ActiveFault pause = sim.pause(a);
            sim.sleep(ofSeconds(2));
            pause.close();
            sim.await(() -> !a.isUp());
            sim.eventually(ofSeconds(2), a::isUp);
        });
    }

    @Test
    void conditionThatStaysFalseFailsWithItsLastException() {
        assertFails(
                "at 2s, the condition was not true within 2s; its last attempt threw java.net.ConnectException: cannot connect to a:80",
                sim -> {
                    Node a = sim.start("a");
                    sim.eventually(ofSeconds(2), () -> a.get(80, "/").statusCode() == 200);
                });
    }

    @Test
    void callThatHangsFailsWithItsLine() {
        assertFails(
                "the call on a did not return within 5m: it waits at com.example.SimVerdictTrials",
                sim -> sim.start("a").run(() -> Thread.currentThread().join()));
    }

    @Test
    void testInWhichNoTimePassesFails() {
        assertFails("the test ended before its nodes could run", sim -> sim.start("a", () -> assertEquals(1, 2)));
    }

    @Test
    void loopThatWaitsWithoutSleepingFails() {
        assertFails("use sim.await", sim -> {
            Node a = sim.start("a");
            while (!a.printed("never")) {
                Thread.onSpinWait();
            }
        });
    }

    /** Simulation tests that the tests below launch as a build tool does. */
    static final class Launched {
        private static final AtomicInteger COUNT = new AtomicInteger();

        private Node a;

        @BeforeEach
        void start(Sim sim) {
            a = sim.start("a", () -> System.out.println("booted"));
        }

        @SimulationTest(seeds = 3)
        void countSurvives(Sim sim) {
            Node b = sim.start("b");
            a.run(() -> COUNT.set(1));
            sim.randomFaults(ofSeconds(60), kills(a, b), pauses(a, b), partitions(a, b));
            assertEquals(1, a.call(() -> COUNT.get()));
        }

        @SimulationTest(seeds = 1)
        void dependsOnEarlierRuns(Sim sim) {
            sim.sleep(ofSeconds(COUNT.incrementAndGet()));
            a.run(() -> assertEquals(1, 2));
        }

        @SimulationTest(seeds = 5)
        void endsBeforeItsFaults(Sim sim) {
            try (ActiveFault _ = sim.startRandomFaults(kills(a))) {
                a.run(() -> {});
            }
        }

        /** The first kill is due within 6 s, so only some of the seeds 0 to 9 have one. */
        @SimulationTest(seeds = 10)
        void hasFaultsInSomeSeeds(Sim sim) {
            sim.randomFaults(ofSeconds(2), kills(a));
        }

        @SimulationTest(seeds = 10)
        void rare(Sim sim) {
            boolean isRare = sim.seed().value() == 7;
            a.run(() -> Expect.sometimes(isRare, "rare"));
        }

        @SimulationTest(seeds = 5)
        void tooRare(Sim sim) {
            rare(sim);
        }
    }

    /** Returns the message of a launched test; empty if it passes. */
    private static String launch(String method) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Launched.class, method, Sim.class.getName()))
                                .build(),
                        listener);
        assertEquals(1, listener.getSummary().getTestsStartedCount());
        return listener.getSummary().getFailures().stream()
                .map(failure -> String.valueOf(failure.getException().getMessage()))
                .findFirst()
                .orElse("");
    }

    private static String last(String label, String message) {
        Matcher found = Pattern.compile("(?s).*\n  " + label + " +(\\S+)").matcher(message);
        assertTrue(found.find(), message);
        return found.group(1);
    }

    @Test
    void randomFaultsMustTakePlaceInSomeSeed() {
        assertContains("(nemesis)", launch("endsBeforeItsFaults"));
        assertEquals("", launch("hasFaultsInSomeSeeds"));
    }

    @Test
    void injectedFaultMustTouchSomething() {
        assertFails("(faults.partition)", sim -> {
            Node a = sim.start("a");
            sim.partition(a, sim.start("b"));
            sim.kill(a);
            sim.sleep(ofSeconds(1));
        });
        assertPasses(sim -> {
            sim.shiftClock(sim.start("a"), ofSeconds(60));
            sim.sleep(ofSeconds(1));
        });
    }

    @Test
    void failureIsShrunkToOneFaultAndHasItsSeedLogAndReport() throws IOException {
        String message = launch("countSurvives");

        assertContains("seed 0x0 fails: at 1m, expected: <1> but was: <0>", message);
        assertContains(" random faults to 1:", message);
        assertEquals(false, message.contains("warning"), message);
        assertContains("Launched#countSurvives' -Dorrery.seed=0x0", message);
        assertEquals(
                "booted|a is killed|a restarts|booted",
                String.join(
                        "|",
                        Files.readAllLines(Path.of(last("log", message))).stream()
                                .filter(line -> line.matches(" *\\S+ (a|fault) .*"))
                                .map(line -> line.replaceFirst(" *\\S+ \\S+ +", ""))
                                .toList()));
        assertContains("a is killed", Files.readString(Path.of(URI.create(last("report", message)))));
    }

    @Test
    void failureThatReplaysDifferentlyHasAWarning() {
        assertContains("warning: this seed ran differently", launch("dependsOnEarlierRuns"));
    }

    @Test
    void sometimesPassesIfOneSeedMakesItTrue() {
        assertEquals("", launch("rare"));
    }

    @Test
    void sometimesFailsIfNoSeedMakesItTrue() {
        assertContains("sometimes \"rare\" was never true in 5 seeds", launch("tooRare"));
    }

    private static Sim.Test exiting(UnaryOperator<Program> declaration) {
        return sim -> {
            sim.start("a", declaration.apply(Program.of(() -> {
                Thread.sleep(4000);
                System.exit(7);
            })));
            sim.sleep(ofSeconds(20));
        };
    }

    @Test
    void exitWithoutAFaultFails() {
        assertFails("status 7", exiting(program -> program));
    }

    @Test
    void exitByDesignPasses() {
        assertPasses(exiting(Program::exitsByDesign));
    }
}
