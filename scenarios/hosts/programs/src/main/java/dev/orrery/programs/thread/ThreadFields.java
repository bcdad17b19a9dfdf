package dev.orrery.programs.thread;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import org.jspecify.annotations.Nullable;

/** Internal parts of {@link Thread}, which the agent has opened. */
final class ThreadFields {
    private static final VarHandle INTERRUPTED;
    private static final VarHandle NATIVE_THREAD;
    private static final VarHandle RANDOM_SEED;
    private static final VarHandle RANDOM_PROBE;
    private static final VarHandle RANDOM_SECONDARY_SEED;
    private static final VarHandle OWNER;
    private static final VarHandle CHANNEL;
    private static final MethodHandle INTERRUPT;
    private static final MethodHandle AFTER_INTERRUPT;
    private static final MethodHandle ADD;
    private static final MethodHandle REMOVE;

    static {
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup());
            INTERRUPTED = lookup.findVarHandle(Thread.class, "interrupted", boolean.class);
            NATIVE_THREAD = lookup.findVarHandle(Thread.class, "eetop", long.class);
            RANDOM_SEED = lookup.findVarHandle(Thread.class, "threadLocalRandomSeed", long.class);
            RANDOM_PROBE = lookup.findVarHandle(Thread.class, "threadLocalRandomProbe", int.class);
            RANDOM_SECONDARY_SEED = lookup.findVarHandle(Thread.class, "threadLocalRandomSecondarySeed", int.class);
            Class<?> interruptible = Class.forName("sun.nio.ch.Interruptible");
            CHANNEL = lookup.findVarHandle(Thread.class, "nioBlocker", interruptible);
            INTERRUPT = find(interruptible, "interrupt");
            AFTER_INTERRUPT = MethodHandles.dropArguments(
                    MethodHandles.lookup()
                            .findVirtual(interruptible, "postInterrupt", MethodType.methodType(void.class))
                            .asType(MethodType.methodType(void.class, Object.class)),
                    1,
                    Thread.class);
            OWNER = MethodHandles.privateLookupIn(AbstractOwnableSynchronizer.class, MethodHandles.lookup())
                    .findVarHandle(AbstractOwnableSynchronizer.class, "exclusiveOwnerThread", Thread.class);
            Class<?> container = Class.forName("jdk.internal.vm.ThreadContainer");
            ADD = find(container, "add");
            REMOVE = find(container, "remove");
        } catch (ReflectiveOperationException other) {
            throw new ExceptionInInitializerError(other);
        }
    }

    private ThreadFields() {}

    /** Returns a method that takes a thread, in the form that {@link #call} needs. */
    private static MethodHandle find(Class<?> type, String name) throws ReflectiveOperationException {
        return MethodHandles.lookup()
                .findVirtual(type, name, MethodType.methodType(void.class, Thread.class))
                .asType(MethodType.methodType(void.class, Object.class, Thread.class));
    }

    /** Closes the channel in which a thread waits, as the JDK does when it is interrupted. */
    static void closeChannel(Thread interrupted) {
        Object channel = CHANNEL.getVolatile(interrupted);
        if (channel != null) {
            call(INTERRUPT, channel, interrupted);
            call(AFTER_INTERRUPT, channel, interrupted);
        }
    }

    /** Returns the thread that has a lock; null if none has. */
    static @Nullable Thread owner(AbstractOwnableSynchronizer lock) {
        return (Thread) OWNER.get(lock);
    }

    /** Marks a thread as alive for a debugger, which would otherwise end the virtual machine. */
    static void show(Thread running, Thread carrier) {
        NATIVE_THREAD.setVolatile(running, (long) NATIVE_THREAD.getVolatile(carrier));
    }

    /** Ends {@link #show}. */
    static void hide(Thread waiting) {
        NATIVE_THREAD.setVolatile(waiting, 0L);
    }

    static boolean isInterrupted(Thread thread) {
        return (boolean) INTERRUPTED.getVolatile(thread);
    }

    static void setInterrupted(Thread thread, boolean interrupted) {
        INTERRUPTED.setVolatile(thread, interrupted);
    }

    /** Sets the state of {@code ThreadLocalRandom}, which otherwise begins with numbers that all threads of the process share. */
    static void setRandomSeed(Thread thread, long seed) {
        RANDOM_SEED.set(thread, seed);
        // Neither seed nor probe may be 0, which means unset.
        RANDOM_PROBE.set(thread, (int) (seed >>> 32) | 1);
        RANDOM_SECONDARY_SEED.set(thread, (int) seed | 1);
    }

    /** Copies a thread's probe, by which it picks queues and counters, to its carrier: the JDK reads the carrier's. */
    static void lendProbe(Thread running, Thread carrier) {
        RANDOM_PROBE.set(carrier, (int) RANDOM_PROBE.get(running));
    }

    /** Tells a container of the JDK that a thread begins. */
    static void add(Object container, Thread thread) {
        call(ADD, container, thread);
    }

    /** Tells a container of the JDK that a thread has ended. */
    static void remove(Object container, Thread thread) {
        call(REMOVE, container, thread);
    }

    private static void call(MethodHandle method, Object container, Thread thread) {
        try {
            method.invokeExact(container, thread);
        } catch (RuntimeException | Error thrown) {
            throw thrown;
        } catch (Throwable checked) {
            throw new IllegalStateException(checked);
        }
    }
}
