package dev.orrery.algorithms.statemachine.check;

import dev.orrery.sim.check.Check;
import java.util.List;

/** The properties of a replicated state machine as scenarios name them. */
public final class ReplicaChecks {
    private ReplicaChecks() {}

    /** Returns the check that replicas are in the same state, which logs alone do not show. */
    public static Check equality() {
        return new Check.OnNodes(
                "Replicas that have applied the same entries are in the same state (Schneider 1990). This is checked"
                        + " periodically and at the end of the run. A violation means that commands are not"
                        + " deterministic, or that a snapshot is incomplete.",
                ReplicaEquality::new);
    }

    /** Returns the check that no replica lags forever. */
    public static Check catchUp() {
        return new Check.OnNodes(
                "After the heal, every replica applies in time all entries that were committed before the heal. A"
                        + " violation means that a replica lags forever, which does not affect clients until another"
                        + " replica fails. Servers that have halted or restarted since the heal are not checked.",
                ReplicasCatchUp::new);
    }

    /** Returns the check that logs do not grow without bound. */
    public static Check logBounded() {
        return new Check.OnNodes(
                "With snapshots, a replica discards the commands that they include (Raft, §7). A violation means that its log grows until"
                        + " the disk is full.",
                LogBounded::new);
    }

    /** Returns all checks of replicated state machines. */
    public static List<Check> all() {
        return List.of(
                equality(),
                catchUp(),
                logBounded(),
                new Check.OnNodes(
                        "While a replica is up, its last applied index never decreases and never exceeds its commit"
                                + " index.",
                        AppliedMonotonic::new));
    }
}
