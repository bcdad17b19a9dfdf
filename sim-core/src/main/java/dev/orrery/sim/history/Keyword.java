package dev.orrery.sim.history;

import org.jspecify.annotations.Nullable;

/**
 * An EDN keyword among the values of a history, such as {@code :append} in {@code [:append "x" 3]}.
 *
 * @param name the name without the colon
 */
public record Keyword(String name) {
    /** Returns a keyword's name or another value's string, because JSON has strings where EDN has keywords. */
    public static String nameOf(@Nullable Object value) {
        return value instanceof Keyword keyword ? keyword.name : String.valueOf(value);
    }

    /** Returns the EDN form, with the colon. */
    @Override
    public String toString() {
        return ":" + name;
    }
}
