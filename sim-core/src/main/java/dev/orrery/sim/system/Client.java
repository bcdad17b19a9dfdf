package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import org.apiguardian.api.API;

/**
 * The client library of a system. It runs inside a client's process, whose workload gives it one operation at a time. It chooses the
 * server, retries, and interprets the responses.
 */
@API(status = STABLE, since = "0.1.0")
public interface Client {

    /**
     * Starts an operation.
     *
     * @param invocation the operation, one of the system's {@link SystemProvider#operations}
     * @param timeoutNanos timeout in nanoseconds on the client's own clock, greater than 0
     * @param completion called exactly once with the result, no later than the timeout
     */
    void invoke(Invocation invocation, long timeoutNanos, Completion completion);

    /** Handles a message that is not the response to a request. The default ignores it. */
    default void receive(NodeId from, Message message) {}

    /** Called when a link or a stopped server refuses a message. The default implementation treats the message as lost. */
    default void refused(NodeId to, Message message) {}

    /**
     * Starts a graceful shutdown, like {@link dev.orrery.sim.node.Process#beginStop}. If it returns true, the client gets no further
     * operations, and runs until it calls {@code Host.exit}. The default returns false, so the client ends immediately.
     */
    @API(status = API.Status.EXPERIMENTAL, since = "0.8.0")
    default boolean beginStop() {
        return false;
    }

    /** Called when the client's process has ended, like {@link dev.orrery.sim.node.Process#dispose}. The default does nothing. */
    default void dispose() {}
}
