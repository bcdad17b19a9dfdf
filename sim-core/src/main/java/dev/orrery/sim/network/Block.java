package dev.orrery.sim.network;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The treatment of messages by a cut link. */
@API(status = STABLE, since = "0.1.0")
public enum Block {
    /** Messages are lost without notice to their sender. */
    DROP,
    /** Messages are refused, and their sender learns it at once, as with a closed port. Messages in flight are lost. */
    REJECT,
    /** Messages are held, and arrive in order as soon as the link is healed. */
    QUEUE,
    /**
     * Messages arrive, but answers to requests are lost on the way back: a request times out although it was carried out.
     */
    DELIVER_AND_TIME_OUT
}
