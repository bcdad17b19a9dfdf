package dev.orrery.sim.metrics;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A number that only grows. */
@API(status = STABLE, since = "0.1.0")
public final class Counter {
    private long value;

    /** Adds one. */
    public void increment() {
        value++;
    }

    /**
     * Adds an amount.
     *
     * @param amount at least 0
     */
    public void add(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("amount must not be negative, but is " + amount);
        }
        value += amount;
    }

    /** Returns the count so far. */
    public long value() {
        return value;
    }
}
