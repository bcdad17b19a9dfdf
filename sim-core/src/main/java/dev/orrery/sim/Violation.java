package dev.orrery.sim;

import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.node.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A violation of an invariant.
 *
 * @param invariant the invariant's name
 * @param kind the kind of the violation; null if only the message describes it
 * @param message description of the problem
 * @param node the node whose event revealed the violation; null if a check of all nodes found it
 * @param at virtual time in nanoseconds
 * @param event the event's position in the run, starting at 1, as counted by the digest
 */
public record Violation(
        String invariant,
        @Nullable ViolationKind kind,
        String message,
        @Nullable NodeId node,
        long at,
        long event) {}
