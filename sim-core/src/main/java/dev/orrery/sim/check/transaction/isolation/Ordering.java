package dev.orrery.sim.check.transaction.isolation;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The order in which transactions must take effect, in addition to the dependencies between their reads and writes. */
@API(status = STABLE, since = "0.1.0")
public enum Ordering {
    /** No additional order. */
    NONE("", 0),
    /** Transactions of one session take effect in the order of their invocations. */
    SESSION("-process", 1),
    /** A transaction takes effect before those that were invoked after it completed; this includes the order of sessions. */
    REAL_TIME("-realtime", 2);

    private final String suffix;
    private final int strength;

    Ordering(String suffix, int strength) {
        this.suffix = suffix;
        this.strength = strength;
    }

    /** Returns the end of the names of anomalies that violate this order. */
    public String suffix() {
        return suffix;
    }

    /** Returns whether this order includes the other one. */
    public boolean implies(Ordering other) {
        return strength >= other.strength;
    }
}
