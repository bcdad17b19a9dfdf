package dev.orrery.sim.disk;

/** The effect of a crash on a disk. Durable data survives every policy except {@link #WIPE}. */
public enum CrashPolicy {
    /**
     * The process crashes, but the machine does not: the cache survives, with all unsynced writes. They are still unsynced, so a later
     * crash of the machine can lose data that the next incarnation has already read.
     */
    KEEP,
    /**
     * The machine loses power: each unsynced write is independently kept, lost or torn, with equal probabilities.
     *
     * <p>A torn write keeps a random prefix, which is neither empty nor complete; a write of one byte is lost instead. A kept write after a
     * lost write leaves a hole that reads as zeros, or as the old data. An unsynced truncation is kept or lost. The file system has a
     * journal for directory changes (creation, rename, delete): each change is kept or lost, and once a change is lost, all later changes
     * are lost too.
     */
    LOSE_UNSYNCED,
    /** The disk is replaced by an empty one. */
    WIPE
}
