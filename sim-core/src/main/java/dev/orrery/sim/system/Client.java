package dev.orrery.sim.system;

import static org.apiguardian.api.API.Status.STABLE;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import org.apiguardian.api.API;

/**
 * The client library of a system. It runs inside a client's process, whose workload gives it one operation at a time. It chooses the server,
 * retries, and interprets the answers.
 */
@API(status = STABLE, since = "0.1.0")
public interface Client {

    /**
     * Starts an operation.
     *
     * @param invocation the operation, one of the system's {@link SystemProvider#operations}
     * @param timeoutNanos timeout in nanoseconds by the client's own clock, more than 0
     * @param completion called exactly once with the result, at the latest at the timeout
     */
    void invoke(Invocation invocation, long timeoutNanos, Completion completion);

    /** Handles a message that is not the answer to a request. The default ignores it. */
    default void receive(NodeId from, Message message) {}

    /** Called when a link refused a message. The default treats it as lost. */
    default void refused(NodeId to, Message message) {}

    /** Called when the client's process is over, as {@link dev.orrery.sim.node.Process#dispose} is. The default does nothing. */
    default void dispose() {}
}
