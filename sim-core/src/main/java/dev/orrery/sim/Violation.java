package dev.orrery.sim;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.NodeId;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A violation of an invariant.
 *
 * @param invariant its name
 * @param message description of the problem
 * @param node node whose event showed it; null if a check of all nodes found it
 * @param at virtual time in nanoseconds
 * @param event ordinal of the event in the run, from 1, as the digest counts them
 */
@API(status = STABLE, since = "0.1.0")
public record Violation(
        String invariant, String message, @Nullable NodeId node, long at, long event) {}
