package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/**
 * A record of a process that exited voluntarily.
 *
 * @param at virtual time in nanoseconds
 * @param reason the reason that it gave, as a clause such as {@code with status 1}
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record ProcessExit(NodeId node, long at, String reason) {}
