package dev.orrery.sim.network;

import dev.orrery.sim.node.Message;

/**
 * A request on a TCP connection. If a link loses the request or its response, the sender resends that message, and doubles the delay each
 * time. The connection stays open for as long as the requester waits for the response.
 *
 * <p>Unlike a {@link dev.orrery.sim.connection.Connection}, such a request needs no acknowledgements and no timers while nothing is lost.
 */
public interface TcpRequest extends Message {
    /** Returns the nanoseconds between the first loss and the resend. The default is Linux's minimum retransmission timeout. */
    default long firstResendNanos() {
        return 200_000_000;
    }
}
