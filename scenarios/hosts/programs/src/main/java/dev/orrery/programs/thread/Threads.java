package dev.orrery.programs.thread;

import dev.orrery.programs.hook.Hooks;
import dev.orrery.programs.hook.Machine;
import dev.orrery.programs.hook.ThreadSwitch;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.StatePanel;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.runtime.OutsideTheClockwork;
import dev.orrery.tcp.Scheduler;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one incarnation of a node, and their scheduler. A thread that can run does so after a short random time, so the seed decides how
 * threads interleave.
 *
 * <p>A program runs inside of an event, and time stands still meanwhile. What it does to the simulation, such as sending, is done {@linkplain
 * #afterwards when it waits}: the simulation allows only its own thread to touch it.
 */
@OutsideTheClockwork("It creates the threads of programs, which run one at a time on the thread of the simulation.")
public final class Threads implements Scheduler {
    /** The maximum time until a thread that can run does so, in nanoseconds. */
    private static final long MAX_DELAY_NANOS = 20_000;

    /** The number of clock readings in one event after which time must pass, since some loops wait for it. */
    private static final int MAX_LOOKS = 100;

    private static final long LOOK_NANOS = 10_000;

    /** A loop that keeps reading the clock advances by this fraction of its time so far, so it overshoots a deadline by at most an eighth. */
    private static final int LOOK_GROWTH = 8;

    /** The longest such step. A loop that does real work, and only reads the clock in each turn, must not seem to pause. */
    private static final long MAX_LOOK_NANOS = 1_000_000;

    /** The number of turns of a loop without a pause, after which other threads run. The JDK makes up to 128 before it parks a thread. */
    private static final int MAX_SPINS = 256;

    private static final int LOOPS_BETWEEN_PAUSES = 10_000;

    /** The prefixes of the names of classes that are not those of a program. */
    private static final List<String> PLATFORM = List.of("java.", "jdk.", "sun.", "dev.orrery.");

    private static final Comparator<SimulatedThread> BY_ID = Comparator.comparingLong(thread -> thread.id);

    /** Whether a debugger can attach to this virtual machine. */
    private static final boolean IS_DEBUGGED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(argument -> argument.contains("jdwp"));

    private static final ThreadSwitch SWITCH = threadSwitch();

    private final Host host;
    private final Machine machine;
    private final RandomStream random;
    private final Watchdog watchdog;
    private final Consumer<Throwable> uncaught;
    private final Runnable ended;
    private final IdentityHashMap<Thread, SimulatedThread> threads = new IdentityHashMap<>();
    /** The ids of all threads, including those that never start. */
    private final Map<Thread, Long> ids = new WeakHashMap<>();

    private final Deque<Runnable> effects = new ArrayDeque<>();
    /** The threads that the current one has woken. */
    private final List<SimulatedThread> woken = new ArrayList<>();

    private @Nullable SimulatedThread current;
    private long lastId;
    private long lastNumber;
    private int users;
    private long monotonic;
    private long wall;
    private int looks;
    private int spins;
    private int loops;

    /**
     * Creates the threads of an incarnation, at first none.
     *
     * @param machine the machine that these threads see
     * @param uncaught receives the exception that ends a thread
     * @param ended called when all threads but daemons have ended
     */
    public Threads(Host host, Machine machine, Consumer<Throwable> uncaught, Runnable ended) {
        this.host = host;
        this.machine = machine;
        this.uncaught = uncaught;
        this.ended = ended;
        random = new RandomStream(host.random().next());
        watchdog = Watchdog.of(Thread.currentThread());
    }

    private static ThreadSwitch threadSwitch() {
        try {
            return Class.forName("dev.orrery.programs.hook.JdkThreadSwitch")
                    .asSubclass(ThreadSwitch.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException("the agent for simulated programs is missing", missing);
        }
    }

    /** Starts a thread, from another one or from outside. */
    public void start(Thread thread, @Nullable Object container) {
        if (threads.containsKey(thread)) {
            throw new IllegalThreadStateException();
        }
        // Assigned now, not at first use: initializers of the JDK ask for it only in the first run of a process.
        id(thread);
        ThreadFields.setRandomSeed(thread, random.next());
        SimulatedThread started =
                new SimulatedThread(thread, ++lastId, container, SWITCH.continuation(() -> run(thread)));
        threads.put(thread, started);
        users += thread.isDaemon() ? 0 : 1;
        if (container != null) {
            ThreadFields.add(container, thread);
        }
        afterwards(() -> {
            started.timer = host.timer(started.toString(), () -> resume(started));
            schedule(started);
        });
    }

    // It runs on the simulation's own thread, as a part of it.
    @SuppressWarnings("DoNotCall")
    private void run(Thread thread) {
        try {
            thread.run();
        } catch (Throwable thrown) {
            handle(thread, thrown);
        }
        // The JDK notifies the monitor of a thread when the thread ends.
        machine.enter(thread);
        machine.signal(thread, /* all= */ true);
        machine.exit(thread);
    }

    /** Does what the JDK does with an exception that ends a thread. */
    public void handle(Thread thread, Throwable thrown) {
        if (thrown instanceof AssertionError failed) {
            assertionFailed(failed);
        }
        Thread.UncaughtExceptionHandler handler = thread.getUncaughtExceptionHandler();
        if (handler instanceof ThreadGroup && Thread.getDefaultUncaughtExceptionHandler() == null) {
            uncaught.accept(thrown);
        }
        try {
            handler.uncaughtException(thread, thrown);
        } catch (Throwable ignored) {
            // As in the JDK, what a handler throws is lost.
            return;
        }
    }

    /** Fails the run as soon as the current thread waits or ends. */
    public void assertionFailed(AssertionError failed) {
        String message = "an assertion failed in thread '" + current() + "': " + failed;
        afterwards(() -> {
            throw new IllegalStateException(message, failed);
        });
    }

    /** Runs a thread until it waits or ends. */
    private void resume(SimulatedThread next) {
        if (next.isWaiting()) {
            next.state = Thread.State.RUNNABLE;
        }
        next.place = null;
        monotonic = host.clock().monotonic();
        wall = host.clock().wall();
        looks = 0;
        spins = 0;
        loops = 0;
        Thread carrier = Thread.currentThread();
        current = next;
        if (IS_DEBUGGED) {
            ThreadFields.show(next.thread, carrier);
        }
        ThreadFields.lendProbe(next.thread, carrier);
        Hooks.enter(machine);
        SWITCH.setCurrent(carrier, next.thread);
        watchdog.begin(next);
        try {
            SWITCH.run(next.continuation);
        } finally {
            SWITCH.setCurrent(carrier, carrier);
            Hooks.enter(null);
            if (IS_DEBUGGED) {
                ThreadFields.hide(next.thread);
            }
            watchdog.end();
            current = null;
        }
        if (SWITCH.isDone(next.continuation)) {
            end(next);
        } else if (!next.isWaiting()) {
            schedule(next);
        } else if (next.limit > 0) {
            Objects.requireNonNull(next.timer).set(next.limit);
        }
        // The JDK's pools interrupt their threads in the order of a hash set, which differs between runs.
        woken.sort(BY_ID);
        woken.forEach(this::schedule);
        woken.clear();
        while (!effects.isEmpty()) {
            effects.remove().run();
        }
    }

    private void end(SimulatedThread over) {
        over.state = Thread.State.TERMINATED;
        over.joining.forEach(this::wake);
        if (over.container != null) {
            ThreadFields.remove(over.container, over.thread);
        }
        users -= over.thread.isDaemon() ? 0 : 1;
        if (users == 0) {
            effects.add(ended);
        }
    }

    private void schedule(SimulatedThread ready) {
        Objects.requireNonNull(ready.timer).set(1 + random.below(MAX_DELAY_NANOS));
    }

    /** Does something to the simulation: now, or when the current thread waits. */
    @Override
    public void afterwards(Runnable effect) {
        if (current == null) {
            effect.run();
        } else {
            effects.add(effect);
        }
    }

    /** Returns the current thread. */
    public SimulatedThread current() {
        return Objects.requireNonNull(current, "no thread of the program is running");
    }

    /**
     * Lets the current thread wait.
     *
     * @param nanos the maximum time; 0 for no limit
     * @return whether it was woken before
     */
    public boolean await(long nanos) {
        return await(nanos > 0 ? Thread.State.TIMED_WAITING : Thread.State.WAITING, nanos);
    }

    /** Lets the current thread wait for input, in which the JDK shows it as one that runs. */
    public boolean awaitInput(long nanos) {
        SimulatedThread waiting = current();
        waiting.seemsRunnable = true;
        try {
            return await(nanos);
        } finally {
            waiting.seemsRunnable = false;
        }
    }

    @Override
    public void await(List<Runnable> wakers, long nanos) {
        SimulatedThread self = current();
        Runnable waker = () -> wake(self);
        wakers.add(waker);
        try {
            awaitInput(nanos);
        } finally {
            wakers.remove(waker);
        }
    }

    @Override
    public void requireUnableToWait(RuntimeException thrown) {
        if (!(thrown instanceof PinnedException pinned)) {
            throw thrown;
        }
        pinned.ignore();
    }

    /** Ends the input of a virtual thread that was interrupted. The JDK closes its socket then. */
    @Override
    public void requireUninterrupted() throws InterruptedIOException {
        Thread thread = current().thread;
        if (thread.isVirtual() && ThreadFields.isInterrupted(thread)) {
            throw new InterruptedIOException();
        }
    }

    boolean await(Thread.State state, long nanos) {
        SimulatedThread waiting = current();
        waiting.state = state;
        waiting.limit = nanos;
        waiting.wasWoken = false;
        waiting.spunNanos = 0;
        try {
            SWITCH.suspend();
        } catch (IllegalStateException refused) {
            waiting.state = Thread.State.RUNNABLE;
            PinnedException pinned = new PinnedException(waiting);
            effects.add(pinned::endRun);
            throw pinned;
        }
        return waiting.wasWoken;
    }

    /** Lets a waiting thread continue. */
    public void wake(SimulatedThread waiting) {
        if (waiting.isWaiting()) {
            waiting.state = Thread.State.RUNNABLE;
            waiting.wasWoken = true;
            if (current == null) {
                schedule(waiting);
            } else {
                woken.add(waiting);
            }
        }
    }

    /** Lets other threads run, if the current one is not in a static initializer or a native method. */
    public void pause() {
        try {
            SWITCH.suspend();
        } catch (IllegalStateException pinned) {
            // A pinned thread continues, as if the scheduler had not preempted it.
            return;
        }
    }

    /** Lets other threads run now and then, in a loop that waits for one of them. */
    public void spin() {
        if (++spins > MAX_SPINS) {
            pause();
        }
    }

    /** Lets other threads run now and then, in any loop that stores nothing. */
    public void loop() {
        if (++loops > LOOPS_BETWEEN_PAUSES) {
            pause();
        }
    }

    /** Lets the current thread sleep. */
    public void sleep(long nanos) throws InterruptedException {
        throwIfInterrupted("sleep interrupted");
        current().waitedCount++;
        await(Thread.State.TIMED_WAITING, Math.max(1, nanos));
        throwIfInterrupted("sleep interrupted");
    }

    /** Throws, and clears the mark, if the current thread was interrupted. */
    void throwIfInterrupted() throws InterruptedException {
        throwIfInterrupted(null);
    }

    private void throwIfInterrupted(@Nullable String message) throws InterruptedException {
        Thread thread = current().thread;
        if (ThreadFields.isInterrupted(thread)) {
            ThreadFields.setInterrupted(thread, false);
            throw new InterruptedException(message);
        }
    }

    /** Waits for the end of a thread. */
    public void join(Thread thread, long millis) throws InterruptedException {
        throwIfInterrupted();
        SimulatedThread joined = threads.get(thread);
        if (joined != null && joined.state != Thread.State.TERMINATED) {
            joined.joining.add(current());
            current().lock = thread;
            current().waitedCount++;
            await(millis * 1_000_000);
            current().lock = null;
            joined.joining.remove(current());
            throwIfInterrupted();
        }
    }

    /**
     * Parks the current thread.
     *
     * @param lock what it waits for, if it is a lock with an owner
     */
    public void park(@Nullable Object lock, long nanos) {
        SimulatedThread parking = current();
        if (!parking.hasPermit && !ThreadFields.isInterrupted(parking.thread)) {
            parking.isParked = true;
            parking.waitedCount++;
            if (lock instanceof AbstractOwnableSynchronizer owned && nanos == 0) {
                awaitLock(Thread.State.WAITING, () -> threads.get(ThreadFields.owner(owned)));
            } else {
                await(nanos);
            }
            parking.isParked = false;
        }
        parking.hasPermit = false;
    }

    /**
     * Waits for a lock.
     *
     * @param owner returns the thread that has it
     */
    void awaitLock(Thread.State state, Supplier<@Nullable SimulatedThread> owner) {
        SimulatedThread self = current();
        self.blocker = owner;
        List<SimulatedThread> cycle = new ArrayList<>(List.of(self));
        SimulatedThread next = owner.get();
        while (next != null && !cycle.contains(next) && next.isWaiting() && next.blocker != null) {
            cycle.add(next);
            next = next.blocker.get();
        }
        if (next == self && cycle.size() > 1) {
            effects.add(() -> {
                throw new IllegalStateException("deadlock: "
                        + cycle.stream().map(each -> each + " " + place(each)).collect(Collectors.joining("; ")));
            });
        }
        await(state, 0);
        self.blocker = null;
    }

    /** Returns the line of the program that the current thread executes, for the end of a message; empty if there is none. */
    public String place() {
        return frame(new Throwable().getStackTrace())
                .map(frame -> " (" + frame + ")")
                .orElse("");
    }

    private static Optional<StackTraceElement> frame(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> PLATFORM.stream().noneMatch(frame.getClassName()::startsWith))
                .findFirst();
    }

    /** Returns where in the program a waiting thread is. */
    private String place(SimulatedThread waiting) {
        if (waiting.place == null) {
            waiting.place = frame(SWITCH.stack(waiting.continuation))
                    .map(frame -> "waits at " + frame)
                    .orElse("waits");
        }
        return waiting.place;
    }

    /** Lets a parked thread continue. */
    public void unpark(Thread thread) {
        SimulatedThread parked = threads.get(thread);
        if (parked != null) {
            parked.hasPermit = true;
            if (parked.isParked) {
                wake(parked);
            }
        }
    }

    /** Interrupts a thread. A thread that waits for a monitor or a socket keeps waiting. */
    public void interrupt(Thread thread) {
        ThreadFields.setInterrupted(thread, true);
        SimulatedThread interrupted = threads.get(thread);
        if (interrupted != null
                && (interrupted.state == Thread.State.WAITING || interrupted.state == Thread.State.TIMED_WAITING)) {
            wake(interrupted);
        }
        ThreadFields.closeChannel(thread);
    }

    /** Returns the state of a thread. */
    public Thread.State state(Thread thread) {
        SimulatedThread known = threads.get(thread);
        if (known == null) {
            return Thread.State.NEW;
        }
        if (known.needsMonitor && known.state == Thread.State.RUNNABLE) {
            // It was woken, but has not entered the monitor yet.
            return Thread.State.BLOCKED;
        }
        return known.seemsRunnable ? Thread.State.RUNNABLE : known.state;
    }

    /** Returns the simulated thread for a thread that was started. */
    SimulatedThread of(Thread thread) {
        return Objects.requireNonNull(threads.get(thread));
    }

    /** Returns the number of a thread. */
    public long id(Thread thread) {
        return ids.computeIfAbsent(thread, first -> ++lastNumber);
    }

    private List<SimulatedThread> living() {
        List<SimulatedThread> living = new ArrayList<>(threads.values());
        living.removeIf(thread -> thread.state == Thread.State.TERMINATED);
        living.sort(BY_ID);
        return living;
    }

    /** Returns the threads that live, in the order of their starts. */
    public List<Thread> all() {
        return living().stream().map(each -> each.thread).toList();
    }

    /** Returns the stack of a thread; empty if it is not alive. */
    public StackTraceElement[] stack(Thread thread) {
        SimulatedThread known = threads.get(thread);
        return known == null || known.state == Thread.State.TERMINATED
                ? new StackTraceElement[0]
                : withoutSimulation(SWITCH.stack(known.continuation));
    }

    private static StackTraceElement[] withoutSimulation(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> !frame.getClassName().startsWith("dev.orrery.programs."))
                .toArray(StackTraceElement[]::new);
    }

    /** Returns the monotonic clock. */
    @Override
    public long monotonic() {
        return monotonic(LOOK_NANOS);
    }

    /** Returns the monotonic clock to the program itself, which may be waiting for it in a loop. */
    public long nanoTime() {
        return monotonic(MAX_LOOK_NANOS);
    }

    private long monotonic(long maxStepNanos) {
        if (current == null) {
            return host.clock().monotonic();
        }
        look(maxStepNanos);
        return monotonic;
    }

    /** Returns the wall clock, in nanoseconds since the beginning of the simulation. */
    public long wall() {
        if (current == null) {
            return host.clock().wall();
        }
        look(MAX_LOOK_NANOS);
        return wall;
    }

    private void look(long maxStepNanos) {
        if (++looks > MAX_LOOKS) {
            SimulatedThread spinning = current();
            long spun = spinning.spunNanos;
            long step = Math.min(maxStepNanos, Math.max(LOOK_NANOS, spun / LOOK_GROWTH));
            try {
                awaitInput(step);
                spinning.spunNanos = spun + step;
            } catch (PinnedException pinned) {
                // Time stands still until it can wait again.
                pinned.ignore();
            }
        }
    }

    /** Returns the random numbers of this incarnation. */
    public RandomStream random() {
        return random;
    }

    /** Shows what each living thread does, in the order of their starts. */
    public void describe(StatePanel panel) {
        living().forEach(thread -> panel.show(
                "thread " + thread.id + " " + thread.thread.getName(), thread.isWaiting() ? place(thread) : "runs"));
    }
}
