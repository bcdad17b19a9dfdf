package dev.orrery.sim.node;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * A message from one process to another.
 *
 * <p>It must be an immutable record of primitives, strings, enums, byte arrays that are never modified, {@link NodeId}s, other such
 * records, and lists of these. This lets the trace print the message, the network corrupt it, and a paranoid run detect later mutation.
 */
@API(status = STABLE, since = "0.1.0")
public interface Message {
    /**
     * Returns the size in bytes on the wire, for links with limited bandwidth and servers with limited CPUs.
     *
     * @return at least 1
     */
    default int size() {
        return 128;
    }

    /**
     * Returns the client's operation that this message requests, such as {@code read}; empty if it requests none. A server's CPU may need
     * more time for some operations than for others.
     */
    default String operation() {
        return "";
    }
}
