package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.model.RegisterStep;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.Operation;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values that an operation writes to an object or reads from it. The elements of lists and sets count one by one. */
final class OperationValues {
    private OperationValues() {}

    /** The value of one register of several. */
    private record Held(Object register, Object value) {
        @Override
        public String toString() {
            return register + " = " + value;
        }
    }

    /**
     * The values that an operation writes, adds, pushes or enqueues. An amount added to a counter is not a value. Neither is
     * the argument of a read, even where a recorded history repeats the answer in the invocation.
     */
    static Set<Object> written(Operation operation) {
        Set<Object> values = new LinkedHashSet<>();
        if (isAboutNumbers(operation)) {
            return values;
        }
        switch (operation.f()) {
            case "read",
                    "get",
                    "contains",
                    "remove",
                    "dequeue",
                    "pop",
                    "poll",
                    "peek",
                    "pop-front",
                    "pop-back",
                    "peek-front",
                    "peek-back" -> {}
            case "txn" -> addHeld(operation.input(), true, values);
            case "enqueue", "push", "push-front", "push-back", "insert", "add", "broadcast", "append" -> {
                if (operation.input() != null) {
                    values.add(operation.input());
                }
            }
            default ->
                flatten(operation.input() instanceof CompareAndSet change ? change.to() : operation.input(), values);
        }
        return values;
    }

    /** Whether an operation counts or locks: no operation wrote the numbers that these return. */
    static boolean isAboutNumbers(Operation operation) {
        return switch (operation.f()) {
            case "inc", "increment", "dec", "decrement", "incr", "decr", "acquire", "release" -> true;
            default -> false;
        };
    }

    /** The values that an answered operation observed, returned or implied: {@code contains 3: true} observed 3. */
    static Set<Object> observed(Operation operation) {
        Set<Object> values = new LinkedHashSet<>();
        if (operation.input() instanceof CompareAndSet change) {
            flatten(Boolean.TRUE.equals(operation.output()) ? change.from() : null, values);
        } else if (operation.f().equals("txn")) {
            addHeld(operation.output(), false, values);
        } else if (returnsOneValue(operation)) {
            if (operation.output() != null) {
                values.add(operation.output());
            }
        } else {
            flatten(implies(operation, true) ? operation.input() : operation.output(), values);
        }
        return values;
    }

    /** Whether an operation takes out or shows one value, which may itself be a list, such as a pair in a queue. */
    private static boolean returnsOneValue(Operation operation) {
        return switch (operation.f()) {
            case "dequeue", "pop", "poll", "peek", "pop-front", "pop-back", "peek-front", "peek-back" -> true;
            default -> false;
        };
    }

    /** Whether the answer of an operation implies that a value was absent. */
    static boolean reportsAbsent(Operation operation, Object value) {
        if (operation.input() instanceof CompareAndSet change) {
            return change.from() == null && Boolean.TRUE.equals(operation.output());
        }
        if (implies(operation, false)) {
            return value.equals(operation.input());
        }
        return (operation.output() instanceof Collection<?> all && !returnsOneValue(operation))
                ? !all.contains(value)
                : operation.input() == null && operation.output() == null;
    }

    /** Whether an operation on one element of a set implies that the element was present, or absent, before. */
    private static boolean implies(Operation operation, boolean present) {
        return switch (operation.f()) {
            case "contains", "remove" -> Boolean.valueOf(present).equals(operation.output());
            case "add" -> Boolean.valueOf(!present).equals(operation.output());
            default -> false;
        };
    }

    /** All values in the arguments and the answer of an operation, and the parts of those that are lists. */
    static Set<Object> mentioned(Operation operation) {
        Set<Object> values = new LinkedHashSet<>();
        addWithParts(operation.input(), values);
        addWithParts(operation.output(), values);
        return values;
    }

    private static void addWithParts(@Nullable Object value, Set<Object> values) {
        if (value != null && !(value instanceof Boolean)) {
            values.add(value);
        }
        if (value instanceof Collection<?> parts) {
            parts.forEach(part -> addWithParts(part, values));
        }
    }

    private static void addHeld(@Nullable Object steps, boolean written, Set<Object> values) {
        for (RegisterStep step : RegisterStep.all(steps)) {
            if (step.writes() == written && step.value() != null) {
                values.add(new Held(step.key(), step.value()));
            }
        }
    }

    private static void flatten(@Nullable Object value, Set<Object> values) {
        if (value instanceof Collection<?> collection) {
            collection.stream().filter(Objects::nonNull).forEach(values::add);
        } else if (value != null && !(value instanceof Boolean)) {
            values.add(value);
        }
    }
}
