package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The input of a compare-and-set operation, which writes {@code to} if the current value is {@code from}. Null represents an absent value.
 * The operation returns {@link Boolean#TRUE} if the value was {@code from}, and {@link Boolean#FALSE} otherwise.
 */
@API(status = STABLE, since = "0.2.0")
public record CompareAndSet(@Nullable Object from, @Nullable Object to) {}
