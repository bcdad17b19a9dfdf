package dev.orrery.programs.thread;

import dev.orrery.programs.hook.Hooks;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The static initializers of one incarnation that were moved into ordinary methods. They run as in section 12.4.2 of the language specification. */
public final class Initializers {
    private final Threads threads;

    /** A list, because hashing a class would change the hash codes that the program sees. */
    private final List<Initialization> started = new ArrayList<>();

    /** Creates the initializers of an incarnation, none of which has run. */
    public Initializers(Threads threads) {
        this.threads = threads;
    }

    private static final class Initialization {
        final Class<?> type;
        final List<SimulatedThread> waiting = new ArrayList<>();

        /** The thread that runs the initializer; null afterwards. */
        @Nullable
        SimulatedThread owner;

        boolean hasFailed;

        Initialization(Class<?> type, SimulatedThread owner) {
            this.type = type;
            this.owner = owner;
        }
    }

    /** Runs the initializer of a class, or waits for the thread that runs it. */
    public void initialize(Class<?> type) {
        for (Initialization each : started) {
            if (each.type == type) {
                await(each);
                return;
            }
        }
        MethodHandle body = body(type);
        Initialization own = new Initialization(type, threads.current());
        started.add(own);
        try {
            Hooks.beforeUse(type.getSuperclass());
            if (body != null) {
                body.invokeExact();
            }
        } catch (Throwable thrown) {
            own.hasFailed = true;
            throw thrown instanceof Error error ? error : new ExceptionInInitializerError(thrown);
        } finally {
            own.owner = null;
            own.waiting.forEach(threads::wake);
        }
    }

    /** Returns the moved initializer; null if only another class with the same name has one. */
    private static @Nullable MethodHandle body(Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
                    .findStatic(type, Hooks.movedInitializer(type.getName()), MethodType.methodType(void.class));
        } catch (NoSuchMethodException notMoved) {
            return null;
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException("cannot call the static initializer of " + type.getName(), closed);
        }
    }

    private void await(Initialization other) {
        SimulatedThread self = threads.current();
        while (other.owner != null && other.owner != self) {
            other.waiting.add(self);
            self.seemsRunnable = true;
            try {
                threads.awaitLock(Thread.State.BLOCKED, () -> other.owner);
            } finally {
                self.seemsRunnable = false;
                other.waiting.remove(self);
            }
        }
        if (other.hasFailed) {
            throw new NoClassDefFoundError("Could not initialize class " + other.type.getName());
        }
    }
}
