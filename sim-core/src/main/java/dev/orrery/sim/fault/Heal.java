package dev.orrery.sim.fault;

import static dev.orrery.sim.fault.Parameters.notNegative;
import static dev.orrery.sim.fault.Parameters.someTime;

import java.util.List;

/**
 * The end of fault injection, when a core set of servers is healed and must make progress. Faults outside the core continue until the end
 * of the run.
 *
 * @param at virtual time in nanoseconds, at least 0
 * @param core names of the servers to heal; empty for a random quorum, the smallest majority of all servers that are not removed;
 *     {@link #ALL} for all servers present at that time
 * @param convergeWithin time in which the core must respond, in nanoseconds, greater than 0
 */
public record Heal(long at, List<String> core, long convergeWithin) {
    /** A value that selects all servers that are not removed, including those that joined during the run. No server has this name. */
    public static final List<String> ALL = List.of("*");

    /** Creates a heal after checking its numbers. */
    public Heal {
        notNegative("the heal time", at);
        core = List.copyOf(core);
        someTime("the convergence time", convergeWithin);
    }
}
