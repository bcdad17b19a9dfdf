package dev.orrery.sim.check.model;

import dev.orrery.sim.history.Operation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads arguments and answers of operations for the models in this package. */
final class OperationReader {
    /** The fencing token of an acquisition that did not return one; real tokens are greater. */
    static final long NO_FENCE = 0;

    private OperationReader() {}

    /** Whether the operation was answered, so that its output counts. */
    static boolean wasAnswered(Operation operation) {
        return operation.outcome() == Operation.Outcome.OK;
    }

    /** Whether the operation was answered {@code false}: the state did not allow it, and it changed nothing. */
    static boolean wasRefused(Operation operation) {
        return wasAnswered(operation) && Boolean.FALSE.equals(operation.output());
    }

    /** Whether the operation was answered with this value, or its answer is unknown. */
    static boolean allowsAnswer(Operation operation, @Nullable Object answer) {
        return !wasAnswered(operation) || Objects.equals(operation.output(), answer);
    }

    /** The argument; an {@link IllegalArgumentException} if it is missing. */
    static Object requireInput(Operation operation) {
        if (operation.input() == null) {
            throw new IllegalArgumentException(
                    "operation " + operation.index() + ", " + operation.f() + ", needs an argument");
        }
        return operation.input();
    }

    /** The argument as a whole number, or a default value if it is missing. */
    static long number(Operation operation, long defaultValue) {
        if (operation.input() == null) {
            return defaultValue;
        }
        if (operation.input() instanceof Number number) {
            return number.longValue();
        }
        throw new IllegalArgumentException("operation " + operation.index() + ", " + operation.f()
                + ", has the argument " + operation.input() + ", which is not a number");
    }

    /** The exception for an operation that a model does not support. */
    static IllegalArgumentException unsupported(Operation operation, String object) {
        return new IllegalArgumentException("operation " + operation.index() + " is '" + operation.f() + "', which the "
                + object + " model does not support");
    }

    /** Whether the operation acquires or else releases a lock; an {@link IllegalArgumentException} if neither. */
    static boolean acquires(Operation operation) {
        return switch (operation.f()) {
            case "acquire" -> true;
            case "release" -> false;
            default -> throw OperationReader.unsupported(operation, "lock");
        };
    }

    /** The fencing token that an acquisition was answered with. */
    static long fence(Operation operation) {
        return operation.output() instanceof Number number ? number.longValue() : NO_FENCE;
    }
}
