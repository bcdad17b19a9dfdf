package dev.orrery.algorithms.raft.specification;

import dev.orrery.algorithms.raft.Entry;
import dev.orrery.algorithms.raft.RaftMessage;
import org.jspecify.annotations.Nullable;

/**
 * A step of a run: an action of the specification.
 *
 * @param action the action
 * @param node the server that acts; for a lost or duplicated message, its receiver
 * @param peer the other server: the receiver of a message that {@code node} sends, else the sender; null without a message
 * @param message the sent, received, lost or duplicated message, with at most one entry, or null
 * @param entry the entry that a leader appends, or null
 * @param after the variables of {@code node} after the step
 * @param at virtual time in nanoseconds
 */
public record Step(
        Action action,
        String node,
        @Nullable String peer,
        @Nullable RaftMessage message,
        @Nullable Entry entry,
        ServerVars after,
        long at) {}
