package dev.orrery.scenarios.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** A function with a cache of limited size. Most lines of a log repeat the URL of an earlier line. */
public final class Memo<V> {
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_KEY_LENGTH = 500;

    private final Map<String, V> known = new LinkedHashMap<>();
    private final Function<String, V> function;

    /** Wraps a function that always returns the same value for a string. */
    public Memo(Function<String, V> function) {
        this.function = function;
    }

    /** Returns the function's value. */
    public V of(String key) {
        V value = known.get(key);
        if (value == null) {
            value = function.apply(key);
            if (known.size() < MAX_ENTRIES && key.length() <= MAX_KEY_LENGTH) {
                known.put(key, value);
            }
        }
        return value;
    }
}
