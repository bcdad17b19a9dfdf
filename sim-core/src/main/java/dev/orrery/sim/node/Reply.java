package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The answer to a request. */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface Reply {
    /** Sends the answer to the sender of the request. Further answers to the same request are ignored. */
    void with(Message answer);
}
