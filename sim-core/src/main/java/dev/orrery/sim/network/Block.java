package dev.orrery.sim.network;

/** The way in which a partitioned link treats messages. */
public enum Block {
    /** Messages are dropped, and the sender is not notified. */
    DROP,
    /** Messages are rejected, and the sender is notified immediately, as with a closed port. Messages in flight are lost. */
    REJECT,
    /** Messages are held, and arrive in order as soon as the link is healed. */
    QUEUE,
    /** Messages arrive, but responses are lost, so a request times out even though it was executed. */
    DELIVER_AND_TIME_OUT
}
