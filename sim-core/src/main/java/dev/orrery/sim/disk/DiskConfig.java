package dev.orrery.sim.disk;

import dev.orrery.sim.random.Distribution;

/**
 * The speed and capacity of a disk.
 *
 * @param read latency of a read in nanoseconds
 * @param write latency of an append, write, truncation, rename or deletion in nanoseconds
 * @param sync latency of a sync in nanoseconds
 * @param capacityBytes maximum size of all files together in bytes, at least 0
 */
public record DiskConfig(Distribution read, Distribution write, Distribution sync, long capacityBytes) {
    /** A solid-state drive with a cache: reads take 100 µs, writes 20 µs, syncs 1 ms; the capacity is unlimited. */
    public static final DiskConfig DEFAULT = new DiskConfig(
            Distribution.constant(100_000),
            Distribution.constant(20_000),
            Distribution.constant(1_000_000),
            Long.MAX_VALUE);

    public DiskConfig {
        if (capacityBytes < 0) {
            throw new IllegalArgumentException("disk capacity must be at least 0 bytes, not " + capacityBytes);
        }
    }
}
