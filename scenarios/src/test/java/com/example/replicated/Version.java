package com.example.replicated;

import org.jspecify.annotations.Nullable;

/**
 * A value and its position in the order of writes to its key.
 *
 * @param writeId a random ID that orders concurrent writes with the same counter
 * @param value null if the key has never been written
 */
record Version(long counter, long writeId, @Nullable Long value) {
    static final Version INITIAL = new Version(0, 0, null);

    boolean isNewerThan(Version other) {
        return counter > other.counter || (counter == other.counter && writeId > other.writeId);
    }

    Version max(Version other) {
        return other.isNewerThan(this) ? other : this;
    }
}
