package dev.orrery.sim.check.certificate;

/** The kinds of violations that an {@link Explanation} can report. */
public enum Anomaly {
    STALE_READ("stale-read", "A read returned a value that had been overwritten before the read started."),
    FRACTURED_READ("fractured-read", "A transaction read some of another transaction's writes, but not all of them."),
    LOST_VALUE("lost-value", "A value was written and never removed, but it is missing."),
    GARBAGE_VALUE(
            "garbage-value",
            "A response contains a value that no operation wrote, or that only a failed operation wrote."),
    FUTURE_READ("future-read", "A response contains a value that was not written until later."),
    DUPLICATE_VALUE("duplicate-value", "A value was removed or returned more often than it was added."),
    OUT_OF_TURN(
            "out-of-turn",
            "The order of values in a queue, stack or list contradicts the order of the operations that"
                    + " added them."),
    TWO_HOLDERS("two-holders", "A lock was granted to a client while another client held it."),
    SECOND_ENTRY("second-entry", "A lock was granted to its holder more times than its reentrancy limit allows."),
    UNHELD_RELEASE("unheld-release", "A client successfully released a lock or a permit that it did not hold."),
    WRONG_REFUSAL(
            "wrong-refusal", "An operation was rejected although the lock or permit was free, or held by that client."),
    TOO_MANY_PERMITS("too-many-permits", "A semaphore granted more permits than it has."),
    FENCE_REGRESSION(
            "fence-regression", "A lock was granted with a fencing token that is not greater than an earlier one."),
    WRONG_COUNT("wrong-count", "A counter was read outside the range that its increments and decrements allow."),
    NO_ORDER("no-order", "No order explains all responses, and no more specific anomaly applies.");

    private final String code;
    private final String description;

    Anomaly(String code, String description) {
        this.code = code;
        this.description = description;
    }

    /** Returns the name used in results, in lower case with hyphens. */
    public String code() {
        return code;
    }

    /** Returns a one-sentence description of the violation. */
    public String description() {
        return description;
    }
}
