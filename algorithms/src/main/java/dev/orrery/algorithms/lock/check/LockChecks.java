package dev.orrery.algorithms.lock.check;

import dev.orrery.sim.check.Check;
import java.util.List;

/** The properties of locks that are checked on the nodes during a run. */
public final class LockChecks {
    private static final List<Check> ALL = List.of(
            new Check.OnNodes(
                    "mutual-exclusion",
                    "No two processes hold the lock at the same time (Dijkstra, Solution of a Problem in Concurrent"
                            + " Programming Control, 1965). The check uses the holders' own state: a process holds"
                            + " the lock from the grant until it releases the lock or its lease expires by its own"
                            + " clock. A violation means that two critical sections overlapped.",
                    MutualExclusion::new),
            new Check.OnNodes(
                    "mutual-exclusion-at-resource",
                    "The protected resource never accepts a write that overwrites a value the writer has not read"
                            + " (Kleppmann, How to do distributed locking, 2016). A violation is a lost update: a"
                            + " client wrote after its lock had passed to another client, and no fencing stopped it.",
                    MutualExclusionAtResource::new),
            new Check.OnNodes(
                    "fencing-monotonic",
                    "Each acquisition has a higher fencing token than all earlier acquisitions (Kleppmann 2016). A"
                            + " violation means that a resource that compares tokens could accept a write from a"
                            + " former holder. Locks without fencing tokens are not checked.",
                    FencingMonotonic::new));

    private LockChecks() {}

    /** Returns all checks of locks. */
    public static List<Check> all() {
        return ALL;
    }
}
