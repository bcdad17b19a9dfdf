package dev.orrery.sim.cpu;

import dev.orrery.sim.random.Distribution;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The CPU model of a server, which limits how fast it handles messages.
 *
 * @param cores number of messages handled at the same time, from 1 to {@value #MAX_CORES}
 * @param serviceTime time for which a message occupies a core, in nanoseconds
 * @param perKilobyteNanos additional nanoseconds for each full 1,024 bytes that are received, sent, or read from the server's state; at
 *     least 0
 * @param kinds service times that override {@code serviceTime} for a client operation, such as {@code read}, or for a message type, such as
 *     {@code AppendEntries}; the operation takes precedence
 * @param queue maximum number of messages that wait for a core, at least 1; further messages are dropped
 */
public record CpuConfig(
        int cores, Distribution serviceTime, long perKilobyteNanos, Map<String, Distribution> kinds, int queue) {
    /** The maximum number of cores. */
    public static final int MAX_CORES = 1024;

    /** Checks the numbers, and copies the map. */
    public CpuConfig {
        if (cores < 1 || cores > MAX_CORES) {
            throw new IllegalArgumentException("core count must be from 1 to " + MAX_CORES + ", not " + cores);
        }
        if (perKilobyteNanos < 0) {
            throw new IllegalArgumentException(
                    "time per kilobyte must be at least 0 ns, but is " + perKilobyteNanos + " ns");
        }
        if (queue < 1) {
            throw new IllegalArgumentException("queue must have room for at least 1 message, not " + queue);
        }
        kinds = Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
    }

    /** Returns a copy with the given number of cores. */
    public CpuConfig withCores(int other) {
        return new CpuConfig(other, serviceTime, perKilobyteNanos, kinds, queue);
    }

    /** Returns the CPU time in nanoseconds for the given number of bytes, counting only full kilobytes. */
    public long transferNanos(long bytes) {
        return (bytes >> 10) * perKilobyteNanos;
    }
}
