package dev.orrery.sim.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys from one to another, both included, which a predicate read {@code [:rp [from to] rows]} looks for. Its answer consists of the rows
 * {@code [key value]} that exist, in the order of their keys.
 *
 * @param from the first key
 * @param to the last key
 */
public record KeyRange(Object from, Object to) {
    /** The name of predicate reads in transactions, as in Elle's {@code closed-predicate}. */
    public static final String READ = "rp";

    /** The order of keys: numbers by value, then all others by their text. */
    public static final Comparator<@Nullable Object> ORDER = KeyRange::compare;

    /** Returns the range in the place of a step's key; null if there is a single key. */
    public static @Nullable KeyRange of(@Nullable Object key) {
        return key instanceof List<?> ends && ends.size() == 2 && ends.get(0) != null && ends.get(1) != null
                ? new KeyRange(ends.get(0), ends.get(1))
                : null;
    }

    /** Returns whether a key is in the range. */
    public boolean contains(@Nullable Object key) {
        return compare(from, key) <= 0 && compare(key, to) <= 0;
    }

    /** Returns the entries in this range, without visiting the others. The map must be sorted by {@link #ORDER}. */
    public Map<@Nullable Object, Object> within(NavigableMap<@Nullable Object, Object> values) {
        return compare(from, to) > 0 ? Collections.emptyMap() : values.subMap(from, true, to, true);
    }

    /** Returns the rows {@code [key value]} in this range, in the order of their keys; those without a value do not exist. */
    public List<Object> rows(Map<?, ?> values) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        values.forEach((key, value) -> {
            if (value != null && contains(key)) {
                rows.add(Collections.unmodifiableList(Arrays.asList(key, value)));
            }
        });
        rows.sort((one, other) -> compare(one.get(0), other.get(0)));
        return Collections.unmodifiableList(rows);
    }

    private static int compare(@Nullable Object one, @Nullable Object other) {
        boolean isNumber = one instanceof Number;
        if (one instanceof Number first && other instanceof Number second) {
            return Long.compare(first.longValue(), second.longValue());
        }
        return isNumber != other instanceof Number
                ? (isNumber ? -1 : 1)
                : Keyword.nameOf(one).compareTo(Keyword.nameOf(other));
    }
}
