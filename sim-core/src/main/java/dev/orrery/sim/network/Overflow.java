package dev.orrery.sim.network;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import org.apiguardian.api.API;

/** The choice of the message that is lost when one is sent over a link whose queue is full. */
@API(status = EXPERIMENTAL, since = "0.3.0")
public enum Overflow {
    /** The new message (tail drop). */
    NEWEST,
    /** The message that has waited longest. */
    OLDEST,
    /** A random one of all waiting messages and the new one, with equal probability. */
    RANDOM
}
