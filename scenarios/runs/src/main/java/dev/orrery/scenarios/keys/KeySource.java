package dev.orrery.scenarios.keys;

import dev.orrery.scenarios.input.Anomalies;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The origin of a {@link KeyReader}'s entries. */
interface KeySource {
    /** Returns the next entry, or null after the last entry. */
    KeyFormat.@Nullable Entry next(Anomalies anomalies) throws IOException;

    /** Returns the number of the current line, from 1. */
    long line();

    /** Returns whether entries have a size in bytes. */
    boolean hasBytes();

    /** Returns the format and the chosen fields in words. */
    String description();

    /** Returns the warnings that the source has collected itself. */
    default List<String> warnings() {
        return List.of();
    }
}
