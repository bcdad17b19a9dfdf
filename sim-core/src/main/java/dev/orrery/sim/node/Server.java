package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A process that responds to requests. You need to implement only one method:
 *
 * <pre>{@code
 * final class Counter implements Server {
 *     private long count;
 *
 *     public void receive(NodeId from, Message request, Reply reply) {
 *         reply.with(new Count(++count));
 *     }
 * }
 * }</pre>
 *
 * <p>Unlike {@link Process}, this name does not clash with a class in {@code java.lang}, so a wildcard import of this package is enough.
 */
@API(status = STABLE, since = "0.2.0")
public interface Server extends Process {
    /** Called after the node has booted. The default does nothing. */
    @Override
    default void start() {}

    /** Handles a message that expects no response, such as a message from another server. The default ignores it. */
    @Override
    default void receive(NodeId from, Message message) {}

    @Override
    void receive(NodeId from, Message request, Reply reply);
}
