package com.example.replicated;

import dev.orrery.sim.node.Message;

/** The messages between clients and replicas. Each response has the ID of its request, and every request is safe to resend. */
sealed interface Protocol extends Message {
    /** A request for the durable version of a key. */
    record Query(long id, String key) implements Protocol {}

    /** The response to a {@link Query}. */
    record Found(long id, Version version) implements Protocol {}

    /** A request to store a version, unless the replica has a newer version. */
    record Store(long id, String key, Version version) implements Protocol {}

    /** The response to a {@link Store}, which guarantees that its version or a newer version is durable. */
    record Stored(long id) implements Protocol {}
}
