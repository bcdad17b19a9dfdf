package dev.orrery.sim.check.transaction.log;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.KeyRange;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A single read, write or append within a transaction.
 *
 * @param kind read, write or append
 * @param key the list or register; null if the history has only one
 * @param value the value written or appended, or the result of a read, where null means that the key had no value
 */
public record MicroOperation(
        Kind kind, @Nullable Object key, @Nullable Object value) {
    private static final int PARTS = 3;

    /** A receiver of micro-operations. */
    interface Sink {
        void accept(Kind kind, @Nullable Object key, @Nullable Object value);
    }

    /** The kinds of micro-operations. */
    public enum Kind {
        /** Reads a whole list, or a register. */
        READ("r"),
        /** Adds an element at the end of a list. */
        APPEND("append"),
        /** Overwrites a register. */
        WRITE("w");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** Returns the name in histories of Jepsen and Elle, without a colon. */
        public String text() {
            return text;
        }
    }

    /** Returns the notation of Jepsen and Elle, without colons: {@code append x 5}, {@code r y [1 2]}. */
    @Override
    public String toString() {
        return kind.text() + " " + ValueText.of(key) + " " + ValueText.of(value);
    }

    /**
     * Passes on the micro-operations of an operation in order.
     *
     * <p>The input of a {@code txn}, or of any other operation whose input is a list, is a list of {@code [f key value]}, where f is
     * {@code append}, {@code r} or {@code w}, as a keyword or a string. Its output is the same list with the results of the reads;
     * without an output only the input is known, and each read has the value nil. A single operation on a register is a transaction
     * of its own: {@code read} or {@code get}; {@code write}, {@code put} or {@code set}; {@code delete}, which writes nil; and {@code cas}, which reads and writes, or has no
     * micro-operations if its answer is false.
     *
     * <p>A predicate read {@code [:rp [from to] rows]} becomes a read of each row that it returned.
     *
     * @param keys keys that predicate reads also read as nil if they did not return them
     */
    static void forEach(Operation operation, NavigableSet<Object> keys, Sink sink) throws MalformedTransaction {
        switch (operation.f()) {
            case "txn" -> transaction(operation, keys, sink);
            case "read", "get" -> sink.accept(Kind.READ, operation.key(), operation.output());
            case "write", "put", "set" -> sink.accept(Kind.WRITE, operation.key(), operation.input());
            case "delete" -> sink.accept(Kind.WRITE, operation.key(), null);
            case "cas" -> compareAndSet(operation, sink);
            default -> {
                if (!(operation.input() instanceof List)) {
                    throw new MalformedTransaction(
                            operation.index(),
                            "is " + operation.f() + ", which is not a transaction on lists or registers");
                }
                transaction(operation, keys, sink);
            }
        }
    }

    /** Returns the workload that checks of micro-operations need; null if operations with these names consist of micro-operations. */
    public static @Nullable String unmetNeed(Set<String> operations) {
        return List.of("txn", "read", "get", "write", "put", "set", "delete", "cas")
                        .containsAll(operations)
                ? null
                : "a workload on registers or lists, such as register or list-append";
    }

    private static void transaction(Operation operation, NavigableSet<Object> keys, Sink sink)
            throws MalformedTransaction {
        Object value = operation.outcome() == Outcome.OK && operation.output() != null
                ? operation.output()
                : operation.input();
        if (!(value instanceof List<?> micros)) {
            throw malformed(operation, value, "a list of micro-operations");
        }
        for (Object micro : micros) {
            if (!(micro instanceof List<?> parts) || parts.size() != PARTS) {
                throw malformed(operation, micro, "a micro-operation [f key value]");
            }
            if (isPredicateRead(parts)) {
                predicateRead(operation, parts, keys, sink);
            } else {
                sink.accept(kind(operation, parts.get(0)), operation.keyOf(parts), parts.get(2));
            }
        }
    }

    /** Returns whether a part of a transaction reads a range of keys. */
    static boolean isPredicateRead(List<?> parts) {
        return KeyRange.READ.equals(Keyword.nameOf(parts.get(0)));
    }

    private static void predicateRead(Operation operation, List<?> parts, NavigableSet<Object> keys, Sink sink)
            throws MalformedTransaction {
        KeyRange range = KeyRange.of(parts.get(1));
        if (range == null) {
            throw malformed(operation, parts.get(1), "a range of keys [from to]");
        }
        if (!(parts.get(2) instanceof List<?> rows)) {
            return;
        }
        Set<@Nullable Object> found = new LinkedHashSet<>();
        for (Object each : rows) {
            if (!(each instanceof List<?> row) || row.size() != 2) {
                throw malformed(operation, each, "a row [key value]");
            }
            found.add(TransactionLog.normalize(row.get(0)));
            sink.accept(Kind.READ, operation.keyOf(Arrays.asList(parts.get(0), row.get(0))), row.get(1));
        }
        for (Object key : keys.tailSet(range.from())) {
            if (!range.contains(key)) {
                break;
            }
            if (!found.contains(key)) {
                sink.accept(Kind.READ, key, null);
            }
        }
    }

    private static Kind kind(Operation operation, @Nullable Object f) throws MalformedTransaction {
        String name = Keyword.nameOf(f);
        return switch (name) {
            case "r", "read" -> Kind.READ;
            case "append" -> Kind.APPEND;
            case "w", "write" -> Kind.WRITE;
            default -> throw malformed(operation, name, "one of append, r and w");
        };
    }

    private static void compareAndSet(Operation operation, Sink sink) throws MalformedTransaction {
        if (!(operation.input() instanceof CompareAndSet change)) {
            throw malformed(operation, operation.input(), "a compare-and-set");
        }
        boolean hadNoEffect = operation.outcome() == Outcome.OK && !Boolean.TRUE.equals(operation.output());
        if (!hadNoEffect) {
            sink.accept(Kind.READ, operation.key(), change.from());
            sink.accept(Kind.WRITE, operation.key(), change.to());
        }
    }

    private static MalformedTransaction malformed(Operation operation, @Nullable Object value, String expected) {
        return new MalformedTransaction(
                operation.index(), "has " + ValueText.of(value) + " where " + expected + " is expected");
    }
}
