package dev.orrery.reports.keys;

import org.jspecify.annotations.Nullable;

/**
 * The fields to read from a key file. A column is specified by its name, or by its number from 1. A field that is null
 * is detected.
 *
 * @param key a column, a field of an access log, or {@value #LINE}
 * @param requests the column with the number of requests that a row stands for, or {@value #NONE}
 * @param bytes the column with the bytes that a row transferred, or {@value #NONE}
 */
public record KeyFields(
        @Nullable String key,
        @Nullable String requests,
        @Nullable String bytes) {

    /** The field that takes each whole line as a key. */
    public static final String LINE = "line";

    /** The column name that turns detection off. */
    public static final String NONE = "none";

    /** Specifies only the key. */
    public static KeyFields of(@Nullable String key) {
        return new KeyFields(key, null, null);
    }

    /** Returns whether the user asked for a column of requests or bytes. */
    public boolean namesNumberColumns() {
        return (requests != null && !requests.equals(NONE)) || (bytes != null && !bytes.equals(NONE));
    }

    /** Returns whether the key is a numbered column or the whole line, so that even a log is not parsed. */
    public boolean isByPosition() {
        return key != null && key.matches("\\d+|" + LINE);
    }
}
