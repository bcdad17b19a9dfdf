package dev.orrery.algorithms.transaction.timestamp;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.sim.node.Message;
import org.jspecify.annotations.Nullable;

/** The messages between clients and the servers that coordinate their transactions. */
sealed interface ClientMessage extends Message {

    /**
     * The request to execute a transaction.
     *
     * @param seen the latest timestamp that the client has seen
     * @param sentAt the client's monotonic clock, in nanoseconds
     */
    record Run(RequestId request, Procedure procedure, long timeoutNanos, long seen, long sentAt)
            implements ClientMessage {}

    /**
     * The result of a transaction. If it was aborted, it has no effect.
     *
     * @param timestamp its place in the order of transactions
     */
    record Result(boolean isCommitted, @Nullable Object answer, String error, long timestamp)
            implements ClientMessage {}

    /** The question what has become of a request. The answer is its result, if there is one. */
    record Question(RequestId request) implements ClientMessage {}

    /** The answer to a {@link Question} about a request without a result. */
    record Progress(boolean isWorking) implements ClientMessage {}
}
