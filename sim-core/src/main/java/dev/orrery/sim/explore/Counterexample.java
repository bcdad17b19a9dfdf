package dev.orrery.sim.explore;

import java.util.List;

/**
 * A sequence of steps that leads to a violation.
 *
 * @param invariant the name of the violated invariant
 * @param message the description of the violation
 * @param way the steps taken after all nodes have booted
 */
public record Counterexample(String invariant, String message, List<Step> way) {
    /** Copies the list. */
    public Counterexample {
        way = List.copyOf(way);
    }
}
