package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.Trial;
import dev.orrery.programs.Journal;
import dev.orrery.programs.MachineSettings;
import dev.orrery.programs.Program;
import dev.orrery.sim.random.Seed;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Tests of native calls and of static initializers that wait. {@code JdkTest} runs them in a process with the agent. */
public final class JdkTrials {
    private static final long PAUSE_NANOS = 100_000_000;

    /** Runs a program on two servers, and returns the digest. */
    private static long run(MachineSettings settings, Program.Main main) {
        Journal.take();
        return Trial.of("jdk", new Seed(0))
                .servers(2, Program.server(main).on(settings))
                .clients(1, Program.client(all -> (f, key, value) -> value))
                .workload("echo")
                .rate(1)
                .withoutFaults()
                .run(Duration.ofSeconds(3))
                .result()
                .extent()
                .digest();
    }

    private static void assertPrintsTwice(String line, MachineSettings settings, Program.Main main) {
        long first = run(settings, main);
        assertEquals(List.of(line, line), Journal.take());
        assertEquals(first, run(settings, main));
    }

    private static void assertFails(String expected, Program.Main main) {
        Throwable failure = assertThrows(Throwable.class, () -> run(MachineSettings.DEFAULT, main));
        StringBuilder messages = new StringBuilder();
        for (Throwable each = failure; each != null; each = each.getCause()) {
            messages.append(each);
        }
        assertTrue(messages.toString().contains(expected), messages::toString);
    }

    private static void finish(String line) throws InterruptedException {
        Journal.add(line);
        System.out.println(line + " " + new Object() + " " + System.nanoTime());
        Thread.currentThread().join();
    }

    /** Prepares a call of a C function that returns an int. */
    private static MethodHandle function(String name) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(ValueLayout.JAVA_INT));
    }

    private static String call(MethodHandle function) {
        try {
            return String.valueOf((int) function.invokeExact());
        } catch (Throwable thrown) {
            return thrown.toString();
        }
    }

    @Test
    void harmlessNativeCallWorks() {
        assertPrintsTwice("4096", MachineSettings.DEFAULT, (self, all) -> finish(call(function("getpagesize"))));
    }

    @Test
    void otherNativeCallIsRejectedWithItsLine() {
        run(MachineSettings.DEFAULT, (self, all) -> finish(call(function("getpid"))));
        String thrown = Journal.take().get(0);
        assertTrue(thrown.contains("UnsupportedOperationException: native code is not simulated"), thrown);
        assertTrue(thrown.contains("com.example.JdkTrials.call(JdkTrials.java:"), thrown);
    }

    private static String pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
        return "paused";
    }

    private static final class Direct {
        static final String VALUE;

        static {
            LockSupport.parkNanos(PAUSE_NANOS);
            VALUE = "direct";
        }
    }

    private static final class Indirect {
        static final String VALUE = pause();
    }

    @Test
    void initializersOfTwoServersWaitSimultaneously() {
        assertPrintsTwice("direct", MachineSettings.DEFAULT, (self, all) -> finish(Direct.VALUE));
    }

    @Test
    void initializerOfTheUsersClassWaitsInAnotherClass() {
        assertPrintsTwice("paused", MachineSettings.DEFAULT, (self, all) -> finish(Indirect.VALUE));
    }

    private static final class Hidden {
        static final String VALUE = Optional.of("").map(unused -> pause()).orElseThrow();
    }

    @Test
    void initializerThatWaitsInALambdaExpressionMustBeListed() {
        Program.Main main = (self, all) -> finish(Hidden.VALUE);
        String advice = "add com.example.JdkTrials$Hidden to the system property orrery.initializers";
        assertFails(advice, main);
        assertPrintsTwice(
                "paused",
                MachineSettings.DEFAULT.property("orrery.initializers", "a.B, com.example.JdkTrials$Hidden"),
                main);
        // An earlier run must not change a later run.
        assertFails(advice, main);
    }

    @Test
    void monitorOfAJdkObjectDoesNotChangeHashCodesInTheFirstRun() {
        assertPrintsTwice("entered", MachineSettings.DEFAULT, (self, all) -> {
            synchronized (Journal.SHARED_LOCK) {
                finishLater("entered");
            }
        });
    }

    private static void finishLater(String line) {
        new Thread(() -> assertThrows(InterruptedException.class, () -> finish(line))).start();
    }

    private interface Constants {
        String VALUE = pause();
    }

    @Test
    void initializerOfAnInterfaceWaits() {
        assertPrintsTwice("paused", MachineSettings.DEFAULT, (self, all) -> finish(Constants.VALUE));
    }

    @Test
    void initializerThatCannotWaitEndsTheRunAlthoughTheProgramCatchesTheError() {
        assertFails("thread 'main' waits inside a static initializer", (self, all) -> {
            try {
                finish(Hidden.VALUE);
            } catch (ExceptionInInitializerError hidden) {
                finish("hidden");
            }
        });
    }

    private static final class Left {
        static final String VALUE;

        static {
            LockSupport.parkNanos(PAUSE_NANOS);
            VALUE = "left " + Right.VALUE;
        }
    }

    // The cycle is the bug that the simulation must find.
    @SuppressWarnings("ClassInitializationDeadlock")
    private static final class Right {
        static final String VALUE;

        static {
            LockSupport.parkNanos(PAUSE_NANOS);
            VALUE = "right " + Left.VALUE;
        }
    }

    @Test
    void cycleOfInitializersWorksInOneThread() {
        assertPrintsTwice("left right null", MachineSettings.DEFAULT, (self, all) -> finish(Left.VALUE));
    }

    @Test
    void cycleOfInitializersIsADeadlockInTwoThreads() {
        assertFails("deadlock: ", (self, all) -> {
            new Thread(() -> Journal.add(Right.VALUE)).start();
            finish(Left.VALUE);
        });
    }
}
