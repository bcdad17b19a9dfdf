package dev.orrery.sim.check.transaction.isolation;

/**
 * The degree to which concurrent transactions are isolated, defined by the anomalies that Adya's dependency graphs may not contain
 * (Weak Consistency: A Generalized Theory and Optimistic Implementations for Distributed Transactions, 1999).
 */
public enum Isolation {
    /** PL-1: no cycle consists only of write dependencies. */
    READ_UNCOMMITTED("read-uncommitted", 0b00001),
    /** PL-2: no aborted or intermediate reads, and no circular information flow. */
    READ_COMMITTED("read-committed", 0b00011),
    /**
     * Generalized PL-SI: each transaction reads from a snapshot, which may be stale. If two overlapping transactions write the same key,
     * one of them aborts.
     */
    SNAPSHOT_ISOLATION("snapshot-isolation", 0b00111),
    /** PL-2.99: serializable for operations on single objects, but not for predicates. */
    REPEATABLE_READ("repeatable-read", 0b01011),
    /** PL-3: all transactions have the same results as in some serial order. */
    SERIALIZABLE("serializable", 0b11111);

    private final String text;
    private final int implied;

    Isolation(String text, int implied) {
        this.text = text;
        this.implied = implied;
    }

    /** Returns the usual name, in lower case with hyphens. */
    public String text() {
        return text;
    }

    /** Returns whether every history that satisfies this degree of isolation also satisfies {@code other}. Every degree implies itself. */
    public boolean implies(Isolation other) {
        return (implied & other.implied) == other.implied;
    }
}
