package dev.orrery.algorithms.transaction.lock;

/** The rule that prevents or ends deadlocks. */
public enum DeadlockPolicy {
    /** Transactions wait. If they wait for each other in a cycle, the youngest of them is aborted. */
    DETECT("detect"),
    /** As {@link #DETECT} within a table. The caller finds deadlocks between tables with probes. */
    PROBES("probes"),
    /** A transaction waits only for younger ones; for an older one it is aborted. */
    WAIT_DIE("wait-die"),
    /** A transaction waits only for older ones; younger ones that are in its way are aborted, unless they are prepared. */
    WOUND_WAIT("wound-wait"),
    /** A transaction never waits: a conflict aborts it. */
    NO_WAIT("no-wait"),
    /** Transactions wait, and are aborted by the caller after some time. */
    TIMEOUT("timeout");

    private final String text;

    DeadlockPolicy(String text) {
        this.text = text;
    }

    /** Returns the name in options. */
    public String text() {
        return text;
    }

    /** Returns whether transactions are aborted only if they wait for each other. */
    public boolean isDetection() {
        return this == DETECT || this == PROBES;
    }

    /** Returns the policy with a name in options. */
    public static DeadlockPolicy named(String text) {
        for (DeadlockPolicy policy : values()) {
            if (policy.text.equals(text)) {
                return policy;
            }
        }
        throw new IllegalArgumentException("'" + text + "' is not a deadlock policy");
    }
}
