package dev.orrery.sim.workload;

import dev.orrery.sim.system.Invocation;

/**
 * An operation that a client invokes at a fixed time, in addition to its regular load. If the client is busy at that time, the operation
 * starts as soon as the client is free.
 *
 * @param client name of the client, such as {@code c1}
 * @param invocation the operation
 * @param at virtual time in nanoseconds
 */
public record PlannedOperation(String client, Invocation invocation, long at) {}
