package dev.orrery.sim.history;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The input of a compare-and-set operation: write {@code to} if the value is {@code from}. Null stands for no value. The answer is
 * {@link Boolean#TRUE} if the value was {@code from}, otherwise {@link Boolean#FALSE}.
 */
@API(status = STABLE, since = "0.2.0")
public record CompareAndSet(@Nullable Object from, @Nullable Object to) {}
