package dev.orrery.sim.history.synthetic;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Initially empty registers with the operations {@code read}, {@code write} and optionally {@code cas}.
 *
 * <p>The injected error is a wrong answer to a read: with unique values, the value that was overwritten a hundred writes ago, otherwise
 * the least value that is never written.
 */
public final class AtomicRegister implements AtomicObject {
    private static final int STALE = 100;

    /** The operations that clients invoke. */
    public enum Operations {
        /** Reads and writes, equally often. */
        READ_WRITE,
        /** Reads, writes and compare-and-sets, equally often. */
        READ_WRITE_CAS
    }

    private final Operations operations;
    private final int keys;
    private final int values;
    private final InjectedError error = new InjectedError();
    private final Map<Optional<Object>, ArrayDeque<Long>> written = new LinkedHashMap<>();
    private long lastValue;

    private AtomicRegister(Operations operations, int keys, int values) {
        this.operations = operations;
        this.keys = keys;
        this.values = values;
    }

    /** Creates one register with a few values, numbered from 0. */
    public static AtomicRegister ofFewValues(Operations operations, int values) {
        return new AtomicRegister(operations, 0, values);
    }

    /**
     * Creates registers to which each value is written once.
     *
     * @param keys the number of registers; 0 for a single one without a key
     */
    public static AtomicRegister ofUniqueValues(Operations operations, int keys) {
        return new AtomicRegister(operations, keys, 0);
    }

    /** Injects a wrong response after this number of operations, and returns this object. */
    public AtomicRegister withErrorAfter(long operation) {
        error.injectAfter(operation);
        return this;
    }

    @Override
    public Request nextRequest(int client, RandomStream random) {
        Object key = keys == 0 ? null : (Object) random.below((long) keys);
        int choice = random.below(operations == Operations.READ_WRITE ? 2 : 3);
        return switch (choice) {
            case 0 -> new Request(client, "read", key, null);
            case 1 -> new Request(client, "write", key, value(random));
            default -> new Request(client, "cas", key, new CompareAndSet(expected(key, random), value(random)));
        };
    }

    private long value(RandomStream random) {
        return values == 0 ? ++lastValue : random.below((long) values);
    }

    /** Returns the value that a compare-and-set expects: the latest one if values are unique, since a random one would never match. */
    private @Nullable Long expected(@Nullable Object key, RandomStream random) {
        return values == 0 ? register(key).peekLast() : Long.valueOf(random.below((long) values));
    }

    @Override
    public Reply serve(Request request, boolean answered) {
        ArrayDeque<Long> register = register(request.key());
        error.served();
        return new Reply.Done(
                switch (request.f()) {
                    case "read" -> error.isDue(answered) ? falseAnswer(register) : register.peekLast();
                    case "write" -> {
                        write(register, Objects.requireNonNull((Long) request.input()));
                        yield null;
                    }
                    default -> compareAndSet(register, Objects.requireNonNull((CompareAndSet) request.input()));
                });
    }

    private ArrayDeque<Long> register(@Nullable Object key) {
        return written.computeIfAbsent(Optional.ofNullable(key), unused -> new ArrayDeque<>());
    }

    private @Nullable Long falseAnswer(ArrayDeque<Long> register) {
        return values == 0 ? register.peekFirst() : Long.valueOf(values);
    }

    private static void write(ArrayDeque<Long> register, Long value) {
        register.addLast(value);
        if (register.size() > STALE) {
            register.removeFirst();
        }
    }

    private static boolean compareAndSet(ArrayDeque<Long> register, CompareAndSet change) {
        if (!Objects.equals(register.peekLast(), change.from())) {
            return false;
        }
        write(register, Objects.requireNonNull((Long) change.to()));
        return true;
    }
}
