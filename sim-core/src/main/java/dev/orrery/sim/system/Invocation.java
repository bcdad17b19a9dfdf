package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The invocation of an operation.
 *
 * @param f name of the operation, such as {@code write}
 * @param key key of the object, or null if there is only one
 * @param value argument: a value to write, a {@link dev.orrery.sim.history.CompareAndSet}, or null
 * @param interaction the times of its steps if it is an interactive transaction, otherwise null
 */
@API(status = STABLE, since = "0.1.0")
public record Invocation(
        String f,
        @Nullable Object key,
        @Nullable Object value,
        @Nullable Interaction interaction) {

    /** Creates the invocation of an operation that is sent as a whole. */
    public Invocation(String f, @Nullable Object key, @Nullable Object value) {
        this(f, key, value, null);
    }
}
