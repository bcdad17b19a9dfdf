package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Arrays;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one operation of a client.
 *
 * @param index its position in the history, from 0 in the order of invocation
 * @param process the process that invoked it, which has at most one open operation
 * @param client the name of the client to which the process belongs
 * @param f the name of the operation, for example {@code read}
 * @param key the object concerned; null if the history has only one
 * @param input the input: the value to write, a {@link CompareAndSet}, or null
 * @param output the answer of an {@link Outcome#OK} operation, which may be null; null for all others
 * @param intendedAt the virtual time at which the client intended to invoke it, in nanoseconds; at most {@code invokedAt}
 * @param invokedAt the virtual time of its invocation, in nanoseconds
 * @param completedAt the virtual time of its completion, in nanoseconds, or {@link #NEVER}
 * @param outcome the outcome
 * @param error the reason for a failure or an unknown outcome; null for other outcomes
 * @param workNanos the time for which the client works between its requests, in nanoseconds; it is not a time of waiting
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

    /** The completion time of an operation that is open. */
    public static final long NEVER = -1;

    /** The outcomes of an operation. */
    @API(status = STABLE, since = "0.1.0")
    public enum Outcome {
        /** It took effect between its invocation and its completion, and the answer is known. */
        OK,
        /** It had no effect and never will. */
        FAIL,
        /** Unknown: it may have taken effect, may do so at any later time, or never. */
        INFO,
        /** It has not completed, so its effect is as unknown as with {@link #INFO}. */
        OPEN
    }

    /** Creates an operation in which the client only waits for answers. */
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
     * Returns the key of a part of a transaction. If the transaction itself has a key, the result is the pair of both keys, since each
     * key of transactions is a separate set of objects.
     *
     * @param part a list {@code [f key value]}
     */
    public @Nullable Object keyOf(List<?> part) {
        return key == null ? part.get(1) : Arrays.asList(key, part.get(1));
    }

    /** Returns the same operation with another answer. */
    public Operation withOutput(@Nullable Object answer) {
        return completed(outcome, answer, error, completedAt);
    }

    /** Returns the same operation under another name. */
    public Operation withName(String name) {
        return new Operation(
                index,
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
