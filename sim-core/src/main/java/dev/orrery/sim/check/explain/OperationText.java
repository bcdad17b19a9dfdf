package dev.orrery.sim.check.explain;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.model.RegisterStep;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.history.ControlCharacters;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats operations and values for sentences about a violation. */
public final class OperationText {
    private static final int MAX_CHARACTERS = 240;
    private static final int MAX_LISTED = 4;
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?");

    private OperationText() {}

    /** The function and index of an operation, such as {@code write #790}. */
    public static String name(Operation operation) {
        return operation.f() + " #" + operation.index();
    }

    /** An operation with its client, such as {@code write #790 by c2}. */
    public static String nameAndClient(Operation operation) {
        return name(operation) + " by " + operation.client();
    }

    /** Several operations, such as {@code write #3, write #4 and read #7}. */
    static String names(List<Operation> operations) {
        return Counted.listed(operations.stream().map(OperationText::name).toList());
    }

    /** The function and its argument, such as {@code write 2}. */
    static String invocation(Operation operation) {
        StringBuilder words = new StringBuilder(operation.f());
        if (operation.input() instanceof CompareAndSet change) {
            words.append(' ').append(value(change.from())).append(" to ").append(value(change.to()));
        } else if (operation.input() != null) {
            words.append(' ').append(value(operation.input()));
        }
        return words.toString();
    }

    /** The invocation and its response, such as {@code write 2}, {@code read: 1} or {@code cas 1 to 2: true}. */
    static String invocationAndResponse(Operation operation) {
        String words = invocation(operation);
        if (operation.outcome() != Outcome.OK) {
            return words + (operation.outcome() == Outcome.FAIL ? ": failed" : ": no response");
        }
        if (!RegisterStep.all(operation.output()).isEmpty()) {
            return operation.f() + " " + value(operation.output());
        }
        boolean returnsValue = operation.input() == null
                && switch (operation.f()) {
                    case "acquire", "release", "increment", "decrement", "inc", "dec", "incr", "decr" -> false;
                    default -> true;
                };
        return operation.output() != null || returnsValue ? words + ": " + value(operation.output()) : words;
    }

    /** A value, shortened if it is long; a transaction as its steps, such as {@code w x 1, r y nil}. */
    public static String value(@Nullable Object value) {
        if (value == null) {
            return "nothing";
        }
        List<RegisterStep> steps = RegisterStep.all(value);
        return steps.isEmpty()
                ? isMistakable(value) ? "\"" + value + "\"" : shortened(value.toString())
                : shortened(steps.stream().map(RegisterStep::toString).collect(Collectors.joining(", ")));
    }

    /** Whether a text looks like no text or like a number, so that it needs quotation marks. */
    private static boolean isMistakable(Object value) {
        return value instanceof String text
                && (text.isEmpty() || NUMBER.matcher(text).matches());
    }

    /** A text on one line; the middle of a long one is left out. */
    static String shortened(String unlimited) {
        String text = ControlCharacters.escape(unlimited);
        return text.length() <= MAX_CHARACTERS
                ? text
                : text.substring(0, MAX_CHARACTERS / 2) + " … " + text.substring(text.length() - MAX_CHARACTERS / 4);
    }

    /** A virtual time in nanoseconds, such as {@code 1.2s}. */
    static String time(long nanos) {
        return Durations.format(nanos);
    }

    /** The past tense of a function that writes: {@code wrote}, {@code enqueued}. */
    static String pastTense(String f) {
        return switch (f) {
            case "write", "cas", "txn" -> "wrote";
            case "push" -> "pushed";
            case "put", "set" -> f;
            default -> f.endsWith("e") ? f + "d" : f + "ed";
        };
    }

    /** The past participle of a function that writes: {@code written}, {@code enqueued}. */
    static String pastParticiple(String f) {
        return pastTense(f).equals("wrote") ? "written" : pastTense(f);
    }

    /** A frequency: {@code once}, {@code twice}, {@code 3 times}. */
    public static String times(long number) {
        return number == 1 ? "once" : number == 2 ? "twice" : number + " times";
    }

    /** Several values, such as {@code 3, 4 and 7}; a long list ends with the number of values left out. */
    public static String list(Collection<?> values) {
        List<String> texts = new ArrayList<>();
        for (Object value : values) {
            if (texts.size() == MAX_LISTED && values.size() > MAX_LISTED + 1) {
                texts.add((values.size() - MAX_LISTED) + " more");
                break;
            }
            texts.add(value(value));
        }
        return Counted.listed(texts);
    }

    /** The response of an operation that found a value: {@code answered 1}, or {@code answered true, so it found 1}. */
    static String response(Operation operation, Object found) {
        Object output = operation.output();
        String answered = "returned " + value(output);
        return output instanceof Collection<?>
                ? answered + " with " + found + " in it"
                : found.equals(output) ? answered : answered + ", so it found " + found;
    }
}
