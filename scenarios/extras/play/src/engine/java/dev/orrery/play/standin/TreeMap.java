package dev.orrery.play.standin;

import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Stands for {@link java.util.TreeMap}. A new value for a present key does not disturb iterations, as in the JDK; TeaVM's map counts it as a
 * change of the keys.
 */
public class TreeMap<K, V> extends java.util.TreeMap<K, V> {
    private static final long serialVersionUID = 1;

    public TreeMap() {}

    public TreeMap(@Nullable Comparator<? super K> comparator) {
        super(comparator);
    }

    public TreeMap(Map<? extends K, ? extends V> entries) {
        putAll(entries);
    }

    public TreeMap(SortedMap<K, ? extends V> entries) {
        super(entries.comparator());
        putAll(entries);
    }

    @Override
    public @Nullable V put(K key, V value) {
        if (!containsKey(key)) {
            return super.put(key, value);
        }
        return tailMap(key, true).entrySet().iterator().next().setValue(value);
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> entries) {
        entries.forEach(this::put);
    }
}
