package dev.orrery.algorithms.transaction;

import dev.orrery.sim.node.Host;

/**
 * The identity of a client's request, by which a server recognizes a duplicate and a client the answer to its latest request.
 *
 * @param session the random number of an incarnation of a client. A restarted client counts from 0 again, and must not get the answers to
 *     requests of earlier incarnations
 * @param number the number of the request in this session, from 1
 */
public record RequestId(long session, long number) {

    /** Returns the identity before the first request of a new session. */
    public static RequestId newSession(Host host) {
        return new RequestId(host.random().next(), 0);
    }

    /** Returns the identity of the next request in this session. */
    public RequestId next() {
        return new RequestId(session, number + 1);
    }
}
