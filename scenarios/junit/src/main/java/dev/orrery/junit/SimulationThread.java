package dev.orrery.junit;

import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Progress;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A thread for simulations of a user's code. It is abandoned if a handler does not return, and it knows the threads that were
 * started from it.
 */
final class SimulationThread extends Thread implements Progress {
    private static final List<String> FRAMEWORK = List.of(
            "java.", "javax.", "jdk.", "sun.", "dev.orrery.sim.", "dev.orrery.scenarios.", "dev.orrery.programs.");

    private static final ClassLoadingMXBean CLASSES = ManagementFactory.getClassLoadingMXBean();

    /** Measured in calls of {@link #checkProgress}, of which there are none while a debugger stops all threads. */
    private final long maxQuietChecks = Math.max(1, Settings.handlerNanos() / 1_000_000 / ParallelRuns.REPORT_MILLIS);

    private final AtomicLong reports = new AtomicLong();
    private volatile Progress cancellation = Progress.NONE;
    private volatile Consumer<BrokenRuleError> onEndless = endless -> {};
    private long seenReports;
    private long quietChecks;

    SimulationThread(String name, Runnable work) {
        super(new ThreadGroup(name), work, name);
        setDaemon(true);
    }

    /**
     * Begins a run.
     *
     * @param untilUnwanted cancels the run
     * @param receiver the receiver of an error that names the handler which does not return
     */
    void begin(Progress untilUnwanted, Consumer<BrokenRuleError> receiver) {
        cancellation = untilUnwanted;
        onEndless = receiver;
    }

    /** Abandons the run if it has made no progress for too long. */
    void checkProgress() {
        if (!isAlive() || quietChecks >= maxQuietChecks) {
            return;
        }
        // A large program loads thousands of classes before it first waits.
        long now = reports.get() + CLASSES.getTotalLoadedClassCount();
        StackTraceElement[] stack = now == seenReports ? getStackTrace() : new StackTraceElement[0];
        Optional<StackTraceElement> handler = handler(stack);
        quietChecks = handler.isPresent() ? quietChecks + 1 : 0;
        seenReports = now;
        if (quietChecks >= maxQuietChecks) {
            onEndless.accept(new BrokenRuleError(describe(handler.get(), stack), stack));
            interrupt();
        }
    }

    private static String describe(StackTraceElement handler, StackTraceElement[] stack) {
        boolean isOfProgram =
                Arrays.stream(stack).anyMatch(frame -> frame.getClassName().startsWith("dev.orrery.programs."));
        return handler.getClassName() + "." + handler.getMethodName() + "(" + handler.getFileName() + ":"
                + handler.getLineNumber()
                + (isOfProgram
                        ? ") does not return: virtual time stands still until this thread waits. A loop"
                                + " that waits for another thread must call Thread.onSpinWait"
                        : ") does not return: a handler must not block or loop forever, because virtual"
                                + " time stands still until it returns. To continue later, set a timer with"
                                + " Host.after");
    }

    /** Returns the innermost frame of the user's code that a simulation is calling; empty if it is not calling any. */
    private static Optional<StackTraceElement> handler(StackTraceElement[] stack) {
        List<StackTraceElement> called = Arrays.stream(stack)
                .takeWhile(frame -> !frame.getClassName().equals("dev.orrery.sim.engine.EventLoop"))
                .toList();
        return called.size() == stack.length
                ? Optional.empty()
                : called.stream().filter(SimulationThread::isOfUser).findFirst();
    }

    static boolean isOfUser(StackTraceElement frame) {
        String name = frame.getClassName();
        int end = name.lastIndexOf('.');
        return FRAMEWORK.stream().noneMatch(name::startsWith)
                && !name.substring(0, Math.max(0, end)).equals(SimulationThread.class.getPackageName());
    }

    /** Throws an error if simulated code, of these classes, has started a thread that still runs. */
    void requireNoOthers(List<Class<?>> classes) {
        Thread[] threads = new Thread[getThreadGroup().activeCount() + 8];
        int count = getThreadGroup().enumerate(threads);
        for (Thread other : Arrays.copyOf(threads, count)) {
            if (other != this && other.isAlive()) {
                throw new BrokenRuleError(
                        String.join(" or ", classes.stream().map(Class::getName).toList()) + " started the thread '"
                                + other.getName()
                                + "', which is still running: set a timer with Host.after, because all handlers"
                                + " run on one thread",
                        other.getStackTrace());
            }
        }
    }

    @Override
    public void report(long done, long total) {
        reports.incrementAndGet();
    }

    @Override
    public boolean isCancelled() {
        return cancellation.isCancelled();
    }
}
