package dev.orrery.sim.metrics;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A metric whose value only increases. */
@API(status = STABLE, since = "0.1.0")
public final class Counter {
    private long value;

    /** Increments this counter by 1. */
    public void increment() {
        value++;
    }

    /**
     * Increments this counter by the given amount.
     *
     * @param amount the amount to add; must not be negative
     */
    public void add(long amount) {
        if (amount < 0) {
            throw new IllegalArgumentException("amount must not be negative, but is " + amount);
        }
        value += amount;
    }

    /** Returns the current count. */
    public long value() {
        return value;
    }
}
