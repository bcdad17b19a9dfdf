package dev.orrery.sim.metrics;

/**
 * Counts of a node's activity since it was added, across restarts. They show whether a fault affected the node.
 *
 * @param delayedEvents messages, timers and disk completions that had to wait for a paused or busy process, or for its CPU
 * @param delayedDiskOperations disk operations that a slow or stalled disk delayed
 * @param clockUses reads of any clock, and timers that were set or adjusted
 * @param wallClockReads reads of the wall clock
 */
public record NodeActivity(long delayedEvents, long delayedDiskOperations, long clockUses, long wallClockReads) {}
