package dev.orrery.real;

import dev.orrery.sim.system.Completion;
import dev.orrery.sim.system.Invocation;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request.
 *
 * @param value the response; null if the request has failed
 * @param isUnknown whether a failed request may have taken effect
 */
record Result<T>(@Nullable T value, String error, boolean isUnknown) {
    static <T> Result<T> of(T value) {
        return new Result<>(value, "", false);
    }

    static <T> Result<T> failed(String error) {
        return new Result<>(null, error, false);
    }

    static <T> Result<T> unknown(String error) {
        return new Result<>(null, error, true);
    }

    /** Interprets the response, or passes on the failure. */
    <U> Result<U> then(Function<T, Result<U>> next) {
        return value == null ? new Result<>(null, error, isUnknown) : next.apply(value);
    }

    /** Completes an operation on a register. A read without a response has no effect. */
    void complete(Invocation invocation, Completion completion, Function<T, @Nullable Object> meaning) {
        if (value != null) {
            completion.ok(meaning.apply(value));
        } else if (isUnknown && !invocation.f().equals("read")) {
            completion.info(error);
        } else {
            completion.fail(error);
        }
    }

    /** Returns the value of a register. A string that no client has written is returned as it is, so the check reports it. */
    static Object register(String text) {
        return text.matches("-?\\d{1,18}") ? Long.valueOf(text) : text;
    }
}
