package dev.orrery.algorithms.proxy;

import dev.orrery.algorithms.proxy.ProxyMessage.Get;
import dev.orrery.algorithms.proxy.ProxyMessage.Lookup;
import dev.orrery.sim.workload.CacheEntry;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A backend's cache, which evicts the least recently used entries. */
final class LruCache {
    private final long capacity;

    /** The size of each entry, the least recently used first. */
    private final Map<String, Long> sizes = new LinkedHashMap<>();

    private long used;

    LruCache(long capacity, List<CacheEntry> initial) {
        this.capacity = capacity;
        initial.forEach(entry -> store(name(entry.id()), entry.size()));
    }

    /** Returns the name of a numbered entry. No key has a line break. */
    static String name(long id) {
        return "\n" + id;
    }

    Lookup lookUp(Get request) {
        if (capacity == 0 || request.entrySize() <= 0) {
            return Lookup.NONE;
        }
        return sizes.containsKey(request.entry()) ? Lookup.HIT : Lookup.MISS;
    }

    /** Stores an entry as the most recently used, unless it exceeds the whole cache. */
    void store(String name, long size) {
        if (size > capacity) {
            return;
        }
        used += size - Objects.requireNonNullElse(sizes.remove(name), 0L);
        sizes.put(name, size);
        for (Iterator<Long> oldest = sizes.values().iterator(); used > capacity; oldest.remove()) {
            used -= oldest.next();
        }
    }

    int entries() {
        return sizes.size();
    }
}
