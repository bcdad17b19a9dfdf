package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** A handle for responding to a request. */
@FunctionalInterface
@API(status = STABLE, since = "0.1.0")
public interface Reply {
    /** Sends the response to the requester. Further responses to the same request are ignored. */
    void with(Message answer);
}
