package dev.orrery.reports.log;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** A function with a cache of limited size. Most lines of a log repeat the URL of an earlier line. */
public final class Memo<V> {
    private static final int USUAL_ENTRIES = 10_000;
    private static final int MAX_KEY_LENGTH = 500;

    private final Map<String, V> known = new LinkedHashMap<>();
    private final Function<String, V> function;
    private final int maxEntries;

    /** The number of misses beyond the hits after which the cache is bypassed, because searching it costs more than it saves. */
    private long credit;

    /** Wraps a function that always returns the same value for a string. */
    public Memo(Function<String, V> function) {
        this(function, USUAL_ENTRIES);
    }

    /** Also sets the size of the cache. */
    public Memo(Function<String, V> function, int maxEntries) {
        this.function = function;
        this.maxEntries = maxEntries;
        credit = 2L * maxEntries;
    }

    /** Frees the memory of the cache. */
    public void clear() {
        known.clear();
    }

    /** Returns the function's value. */
    public V of(String key) {
        if (credit < 0) {
            return function.apply(key);
        }
        V value = known.get(key);
        credit += value == null ? -1 : 1;
        if (value == null) {
            value = function.apply(key);
            if (known.size() < maxEntries && key.length() <= MAX_KEY_LENGTH) {
                known.put(key, value);
            }
        }
        return value;
    }
}
