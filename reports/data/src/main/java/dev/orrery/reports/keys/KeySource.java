package dev.orrery.reports.keys;

import dev.orrery.reports.input.Anomalies;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The origin of a {@link KeyReader}'s entries. */
interface KeySource {
    /** A line's key, the number of requests that the line stands for, and the bytes that they transferred in total. */
    record Entry(String key, long requests, long bytes) {}

    /** Returns the next entry, or null after the last entry. */
    @Nullable
    Entry next(Anomalies anomalies) throws IOException;

    /** Returns the number of the current line, from 1. */
    long line();

    /** Returns whether entries have a size in bytes. */
    default boolean hasBytes() {
        return false;
    }

    /** Returns the format and the chosen fields in words. */
    String description();

    /** Returns the warnings that the source has collected itself. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns the doubts that the source has itself, given the number of requests that were kept. */
    default List<String> doubts(long kept) {
        return List.of();
    }
}
