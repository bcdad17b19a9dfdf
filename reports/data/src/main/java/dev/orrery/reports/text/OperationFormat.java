package dev.orrery.reports.text;

import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.Operation;
import org.jspecify.annotations.Nullable;

/** Formats operations of a history for people. */
public final class OperationFormat {
    private static final int MAX_VALUE_CHARACTERS = 24;

    private OperationFormat() {}

    /** Formats the client, the operation and its result in one line: {@code c3 write x=5 → ok}. */
    public static String brief(Operation operation) {
        Object key = operation.key();
        Object input = operation.input();
        StringBuilder text = new StringBuilder(operation.client()).append(' ').append(operation.f());
        if (key != null) {
            text.append(' ').append(value(key));
        }
        if (input != null) {
            text.append(key == null ? " " : "=").append(value(input));
        }
        text.append(" → ");
        return switch (operation.outcome()) {
            case OK ->
                text.append(input != null && !(input instanceof CompareAndSet) ? "ok" : value(operation.output()))
                        .toString();
            case FAIL -> text.append("failed").toString();
            case INFO -> text.append("unknown").toString();
            case OPEN -> text.append("no result").toString();
        };
    }

    /** Formats an operation in several lines, with its number, its times and its error. */
    public static String full(Operation operation) {
        boolean open = operation.completedAt() == Operation.NEVER;
        String times = "invoked at " + Format.time(operation.invokedAt())
                + (open ? ", still open at the end" : ", completed at " + Format.time(operation.completedAt()));
        String why = operation.error() == null ? "" : "\n" + operation.error();
        return "operation " + operation.index() + ": " + brief(operation) + "\n" + times + why;
    }

    private static String value(@Nullable Object value) {
        if (value instanceof CompareAndSet change) {
            return value(change.from()) + "⇒" + value(change.to());
        }
        String text = value == null ? "nothing" : value.toString();
        return Format.brief(text, MAX_VALUE_CHARACTERS);
    }
}
