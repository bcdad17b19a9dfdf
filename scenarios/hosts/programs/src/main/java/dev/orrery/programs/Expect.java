package dev.orrery.programs;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.rewrite.ProgramAgent;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.time.Durations;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Properties that code in a simulated program states, and that Orrery checks across all nodes and seeds. A violation fails the test even if the
 * program catches all errors.
 *
 * <pre>{@code
 * Expect.exclusive("nightly report", () -> writeReport());
 * Expect.always(balance >= 0, "no overdraft");
 * Expect.sometimes(attempt > 1, "a payment is retried");
 * }</pre>
 *
 * <p>A test with a {@link Sim} can also call {@link #always} and {@link #sometimes} itself. Outside a simulation, {@code always} is an ordinary
 * assertion, {@code exclusive} only runs its code, and {@code sometimes} does nothing.
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public final class Expect {
    /** The metrics of the run that the current thread drives. */
    static final ThreadLocal<@Nullable Metrics> OF_TEST = new ThreadLocal<>();

    private Expect() {}

    /** The code of an exclusive section. */
    @FunctionalInterface
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public interface Section<E extends Throwable> {
        /** Runs the code. */
        void run() throws E;
    }

    /** Fails the test if the condition is false. */
    public static void always(boolean condition, String description) {
        count("always", description, 1);
        if (!condition) {
            ProgramMachine machine = machine();
            AssertionError failed = new AssertionError(
                    "always \"" + description + "\" is false" + (machine == null ? "" : " on " + machine.host.self()));
            if (machine == null) {
                throw failed;
            }
            fail(machine, failed);
        }
    }

    /** Fails the test if the condition is false in all seeds. Use it to make sure that the faults lead to the state that you want to test. */
    public static void sometimes(boolean condition, String description) {
        count("sometimes", description, condition ? 1 : 0);
        ProgramMachine machine = machine();
        if (machine != null && condition) {
            machine.threads.afterwards(() -> machine.host.sometimes(description));
        }
    }

    /**
     * Runs code, and fails the test if another thread on any node is in a section with the same name meanwhile. A process that ends leaves its
     * sections, but a paused process does not. Code takes no virtual time unless it blocks, so a section must sleep or do I/O to overlap another.
     */
    public static <E extends Throwable> void exclusive(String name, Section<E> code) throws E {
        ProgramMachine machine = machine();
        if (machine == null) {
            code.run();
            return;
        }
        count("exclusive", name, 1);
        RunState run = RunState.of(machine.host);
        Thread thread = Thread.currentThread();
        RunState.Holder self = new RunState.Holder(
                machine.host.self().name(), thread.getName(), machine.id(thread), machine.threads.monotonic());
        RunState.Holder other = run.sections.putIfAbsent(name, self);
        log(machine, "enters", name);
        if (other != null && !(other.node().equals(self.node()) && other.id() == self.id())) {
            fail(
                    machine,
                    new AssertionError(self + " entered the exclusive section \"" + name + "\", but " + other
                            + " has been in it since " + Durations.brief(other.since())));
        }
        try {
            code.run();
        } finally {
            log(machine, "leaves", name);
            if (other == null) {
                run.sections.remove(name);
            }
        }
    }

    private static void log(ProgramMachine machine, String verb, String name) {
        machine.threads.afterwards(() -> machine.host.print(verb + " the exclusive section '" + name + "'"));
    }

    /** Ends the run from outside the program, which therefore cannot handle the failure. */
    private static void fail(ProgramMachine machine, AssertionError failure) {
        machine.threads.afterwards(() -> {
            throw failure;
        });
        machine.threads.pause();
    }

    private static void count(String kind, String description, int amount) {
        ProgramMachine machine = machine();
        Metrics metrics = machine == null ? OF_TEST.get() : machine.host.metrics();
        if (metrics != null) {
            metrics.counter(kind, description).add(amount);
        }
    }

    private static @Nullable ProgramMachine machine() {
        // Without the agent, the hooks must not be loaded.
        return ProgramAgent.isInstalled() && Hooks.current() instanceof ProgramMachine machine ? machine : null;
    }
}
