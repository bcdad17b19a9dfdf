package dev.orrery.sim.network;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** The policy that selects which message to drop when a link's queue is full. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public enum Overflow {
    /** The new message (tail drop). */
    NEWEST,
    /** The message that has waited longest. */
    OLDEST,
    /** A message chosen uniformly at random from the queued messages and the new message. */
    RANDOM
}
