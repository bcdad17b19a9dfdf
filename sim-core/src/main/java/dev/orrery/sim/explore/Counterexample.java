package dev.orrery.sim.explore;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import org.apiguardian.api.API;

/**
 * A sequence of steps that leads to a violation.
 *
 * @param invariant the name of the violated invariant
 * @param message the description of the violation
 * @param way the steps taken after all nodes have booted
 */
@API(status = STABLE, since = "0.1.0")
public record Counterexample(String invariant, String message, List<Step> way) {
    /** Copies the list. */
    public Counterexample {
        way = List.copyOf(way);
    }
}
