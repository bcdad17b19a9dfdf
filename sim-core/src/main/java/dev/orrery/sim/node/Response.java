package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The callback for the result of a request. Exactly one of its methods is called, once. */
@API(status = STABLE, since = "0.1.0")
public interface Response {
    /** Called when the response arrives in time. */
    void answered(Message answer);

    /**
     * Called when the request has timed out, or was refused.
     *
     * @param failure the reason
     */
    void failed(Failure failure);

    /** The reason why a request got no response. */
    @API(status = STABLE, since = "0.1.0")
    enum Failure {
        /** No response arrived before the timeout. The request may still have been handled. */
        TIMED_OUT,
        /** A link or a stopped server refused the request, so it was definitely not handled. */
        REFUSED
    }
}
