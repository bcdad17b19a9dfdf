package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.statemachine.Command;
import org.jspecify.annotations.Nullable;

/**
 * A write in the log.
 *
 * @param term the term of the primary that accepted it. A primary that restarts under monitors keeps its term but may have lost entries, so it sets the upper 32
 *     bits at random, like a replication ID in Redis
 * @param command the write; null for the mark with which each primary starts
 */
record Entry(long term, @Nullable Command command) {
    /** Returns a value of {@link #term} without its random bits. */
    static long plain(long term) {
        return term & 0xFFFF_FFFFL;
    }

    /** Returns the size in bytes. */
    int size() {
        return 8 + (command == null ? 0 : command.size());
    }
}
