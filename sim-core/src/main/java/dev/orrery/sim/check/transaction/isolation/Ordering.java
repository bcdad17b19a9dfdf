package dev.orrery.sim.check.transaction.isolation;

/** The order in which transactions must take effect, in addition to the dependencies between their reads and writes. */
public enum Ordering {
    /** No additional order. */
    NONE("", 0),
    /** Transactions in the same session take effect in invocation order. */
    SESSION("-process", 1),
    /** A transaction takes effect before any transaction that was invoked after it completed. This includes session order. */
    REAL_TIME("-realtime", 2);

    private final String suffix;
    private final int strength;

    Ordering(String suffix, int strength) {
        this.suffix = suffix;
        this.strength = strength;
    }

    /** Returns the name suffix for anomalies that violate this ordering. */
    public String suffix() {
        return suffix;
    }

    /** Returns whether this ordering includes {@code other}. */
    public boolean implies(Ordering other) {
        return strength >= other.strength;
    }
}
