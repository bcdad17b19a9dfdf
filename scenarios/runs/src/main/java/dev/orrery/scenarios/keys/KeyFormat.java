package dev.orrery.scenarios.keys;

import dev.orrery.scenarios.input.Anomalies;
import dev.orrery.scenarios.input.Lines;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A layout of a key file. */
interface KeyFormat {

    /**
     * The content of a line.
     *
     * @param requests the number of requests that the line stands for
     * @param bytes the bytes that these requests transferred in total
     */
    record Entry(String key, long requests, long bytes) {}

    /**
     * Parses the line that was just read.
     *
     * @param rest the following lines, for an entry that continues on them
     * @return null if the line has no key
     */
    @Nullable
    Entry parse(String line, Lines rest, Anomalies anomalies) throws IOException;

    /** Returns the format and the chosen fields in words, such as {@code access log, key: url}. */
    String description();

    /** Returns whether entries have a size in bytes. */
    default boolean hasBytes() {
        return false;
    }
}
