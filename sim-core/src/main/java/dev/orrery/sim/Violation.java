package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A violation of an invariant.
 *
 * @param invariant the invariant's name
 * @param message description of the problem
 * @param node the node whose event revealed the violation; null if a check of all nodes found it
 * @param at virtual time in nanoseconds
 * @param event the event's position in the run, starting at 1, as counted by the digest
 */
@API(status = STABLE, since = "0.1.0")
public record Violation(
        String invariant, String message, @Nullable NodeId node, long at, long event) {}
