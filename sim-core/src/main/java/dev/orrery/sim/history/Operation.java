package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one client operation.
 *
 * @param index its zero-based position in the history, in invocation order
 * @param process the process that invoked it, which has at most one open operation
 * @param client the name of the client to which the process belongs
 * @param f the name of the operation, for example {@code read}
 * @param key the object that it acts on, or null if the history has only one object
 * @param input the input: the value to write, a {@link CompareAndSet}, or null
 * @param output the response if the outcome is {@link Outcome#OK}, which may be null; null for other outcomes
 * @param intendedAt the virtual time at which the client intended to invoke it, in nanoseconds; at most {@code invokedAt}
 * @param invokedAt the virtual time of its invocation, in nanoseconds
 * @param completedAt the virtual time of its completion, in nanoseconds, or {@link #NEVER}
 * @param outcome the outcome
 * @param error the reason for a failure or an unknown outcome; null for other outcomes
 * @param workNanos the time that the client spends working between its requests, in nanoseconds; it does not count as waiting time
 */
@API(status = STABLE, since = "0.1.0")
public record Operation(
        int index,
        int process,
        String client,
        String f,
        @Nullable Object key,
        @Nullable Object input,
        @Nullable Object output,
        long intendedAt,
        long invokedAt,
        long completedAt,
        Outcome outcome,
        @Nullable String error,
        long workNanos) {

    /** The completion time of an open operation. */
    public static final long NEVER = -1;

    /** The outcomes of an operation. */
    @API(status = STABLE, since = "0.1.0")
    public enum Outcome {
        /** The operation took effect between its invocation and its completion, and its response is known. */
        OK,
        /** The operation had no effect and never will. */
        FAIL,
        /** The outcome is unknown. The operation may have taken effect, may take effect at any later time, or may never take effect. */
        INFO,
        /** The operation has not completed, so its effect is unknown, as with {@link #INFO}. */
        OPEN
    }

    /** Creates an operation in which the client does no work and only waits for responses. */
    public Operation(
            int index,
            int process,
            String client,
            String f,
            @Nullable Object key,
            @Nullable Object input,
            @Nullable Object output,
            long intendedAt,
            long invokedAt,
            long completedAt,
            Outcome outcome,
            @Nullable String error) {
        this(index, process, client, f, key, input, output, intendedAt, invokedAt, completedAt, outcome, error, 0);
    }

    /**
     * Returns the key of a micro-operation in a transaction. If the transaction itself has a key, the result is the pair of both keys,
     * because each transaction key identifies a separate set of objects.
     *
     * @param part the micro-operation, as a list {@code [f key value]}
     */
    public @Nullable Object keyOf(List<?> part) {
        return key == null ? part.get(1) : Arrays.asList(key, part.get(1));
    }

    /** Returns a copy of this operation with the given response. */
    public Operation withOutput(@Nullable Object answer) {
        return completed(outcome, answer, error, completedAt);
    }

    /** Returns a copy whose key, input, output and error a function has changed. The function must turn a string into a string. */
    @API(status = API.Status.INTERNAL)
    public Operation withValues(UnaryOperator<@Nullable Object> change) {
        return new Operation(
                index,
                process,
                client,
                f,
                change.apply(key),
                change.apply(input),
                change.apply(output),
                intendedAt,
                invokedAt,
                completedAt,
                outcome,
                (String) change.apply(error),
                workNanos);
    }

    /** Returns a copy of this operation with the given name. */
    public Operation withName(String name) {
        return renamed(name, index);
    }

    /** Returns a copy of this operation with the given name and index. */
    @API(status = API.Status.INTERNAL)
    public Operation renamed(String name, int number) {
        return new Operation(
                number,
                process,
                client,
                name,
                key,
                input,
                output,
                intendedAt,
                invokedAt,
                completedAt,
                outcome,
                error,
                workNanos);
    }

    Operation completed(Outcome how, @Nullable Object answer, @Nullable String why, long at) {
        return new Operation(
                index, process, client, f, key, input, answer, intendedAt, invokedAt, at, how, why, workNanos);
    }
}
