package dev.orrery.junit;

import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Progress;
import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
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
            "java.",
            "javax.",
            "jdk.",
            "sun.",
            "dev.orrery.sim.",
            "dev.orrery.scenarios.",
            "dev.orrery.services.",
            "dev.orrery.programs.",
            "dev.orrery.supervisor.",
            "dev.orrery.tcp.");

    /** The hosts of programs that run outside this thread. They detect infinite loops themselves, by the program's CPU time. */
    private static final List<String> HOSTS = List.of("dev.orrery.supervisor.", "dev.orrery.maelstrom.");

    private static final ClassLoadingMXBean CLASSES = ManagementFactory.getClassLoadingMXBean();
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final long maxQuietNanos = Settings.handlerNanos();
    private final ThreadActivity activity = new ThreadActivity();
    private final AtomicLong reports = new AtomicLong();
    private volatile Progress cancellation = Progress.NONE;
    private volatile Consumer<BrokenRuleError> onEndless = endless -> {};
    private long seenReports;
    private long quietNanos;
    private boolean isAbandoned;

    /** The stack at the last sample; empty if the run had made progress. */
    private StackTraceElement[] quietStack = {};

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

    /** Abandons each run that has made no progress for too long. Call it every {@link ParallelRuns#REPORT_MILLIS}. */
    static void checkProgress(List<SimulationThread> threads) {
        List<SimulationThread> watched = threads.stream()
                .filter(thread -> thread.isAlive() && !thread.isAbandoned)
                .toList();
        watched.forEach(SimulationThread::sample);
        List<ThreadActivity> all =
                watched.stream().map(thread -> thread.activity).toList();
        watched.forEach(thread -> thread.charge(thread.activity.elapsedNanos(all)));
    }

    private void sample() {
        // A large program loads thousands of classes before it first waits.
        long now = reports.get() + CLASSES.getTotalLoadedClassCount();
        quietStack = now == seenReports ? getStackTrace() : new StackTraceElement[0];
        seenReports = now;
        // The JVM also calls a thread runnable while it waits for a real socket.
        boolean isPolling = quietStack.length > 0
                && quietStack[0].isNativeMethod()
                && quietStack[0].getClassName().startsWith("sun.nio.ch.");
        activity.sample(getState() == State.RUNNABLE && !isPolling, cpuNanos());
    }

    private long cpuNanos() {
        return THREADS.isThreadCpuTimeSupported() ? THREADS.getThreadCpuTime(threadId()) : 0;
    }

    private void charge(long nanos) {
        Optional<StackTraceElement> handler = handler(quietStack);
        quietNanos = handler.isPresent() ? quietNanos + nanos : 0;
        if (handler.isPresent() && quietNanos >= maxQuietNanos) {
            isAbandoned = true;
            onEndless.accept(new BrokenRuleError(describe(handler.get(), quietStack), quietStack));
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
    static Optional<StackTraceElement> handler(StackTraceElement[] stack) {
        List<StackTraceElement> called = Arrays.stream(stack)
                .takeWhile(frame -> !frame.getClassName().equals("dev.orrery.sim.engine.EventLoop"))
                .toList();
        boolean isHosted = called.stream().anyMatch(frame -> HOSTS.stream().anyMatch(frame.getClassName()::startsWith));
        return called.size() == stack.length || isHosted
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
