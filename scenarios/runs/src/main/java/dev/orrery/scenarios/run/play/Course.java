package dev.orrery.scenarios.run.play;

import dev.orrery.sim.BrokenInvariant;
import dev.orrery.sim.Violation;
import dev.orrery.sim.check.Disagreement;
import dev.orrery.sim.check.Invariant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run's record that depends on what drove it. The course of a {@link RunKind.Source} also implements
 * {@code Judge.Source} and {@code Adviser}, through which the later stages call it.
 */
public interface Course {
    /**
     * A run with built-in clients.
     *
     * @param invariants the invariants by the names of their checks
     * @param disagreements the differences between the healed replicas at the end; empty unless they have to converge
     */
    record OfWorkload(
            Map<String, Invariant> invariants,
            List<Violation> violations,
            List<BrokenInvariant> brokenInvariants,
            List<Disagreement> disagreements)
            implements Course {}

    /**
     * A run that a test's code drove.
     *
     * @param failure what the script or a node has thrown; null if neither has failed
     * @param asksForRandomFaults whether the script started a series of random faults
     * @param written the IDs of the faults that the script injected itself
     */
    record OfScript(@Nullable String failure, boolean asksForRandomFaults, List<String> written) implements Course {}
}
