package dev.orrery.sim.network;

/** The policy that selects which message to drop when a link's queue is full. */
public enum Overflow {
    /** The new message (tail drop). */
    NEWEST,
    /** The message that has waited longest. */
    OLDEST,
    /** A message chosen uniformly at random from the queued messages and the new message. */
    RANDOM
}
