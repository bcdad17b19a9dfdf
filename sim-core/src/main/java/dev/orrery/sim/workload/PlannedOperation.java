package dev.orrery.sim.workload;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.system.Invocation;
import org.apiguardian.api.API;

/**
 * An operation that a client invokes at a fixed time, in addition to its regular load. If the client is busy at that time, the operation
 * starts as soon as the client is free.
 *
 * @param client name of the client, such as {@code c1}
 * @param invocation the operation
 * @param at virtual time in nanoseconds
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record PlannedOperation(String client, Invocation invocation, long at) {}
