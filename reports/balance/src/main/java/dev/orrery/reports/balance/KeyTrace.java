package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.algorithms.hashing.HashFunction;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.reports.text.Format;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a file in order. Each has a key, which chooses its node, and an entry, which a cache stores. Keys have the numbers that
 * {@link KeyCounts} gives them.
 */
public final class KeyTrace {
    private static final int MAX_REQUESTS = 20_000_000;

    private final Map<Long, Integer> keyNumbers = new LinkedHashMap<>();

    /** Empty if each key is its own entry. */
    private final Map<Long, Integer> urlNumbers = new LinkedHashMap<>();

    private final BitSet uncacheable = new BitSet();
    private int[] keys = new int[1024];
    private int[] entries = new int[1024];
    private long[] largestResponses = new long[1024];
    private int size;

    /**
     * Appends a request.
     *
     * @param url the entry, or null if that is the key
     */
    void add(String key, @Nullable String url, long bytes, boolean isCacheable) {
        if (size == MAX_REQUESTS) {
            throw new IllegalArgumentException("--cache-size supports at most " + Format.count(MAX_REQUESTS, "request")
                    + "; use a part of the file");
        }
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
            entries = Arrays.copyOf(entries, 2 * size);
        }
        keys[size] = number(key, keyNumbers);
        int entry = url == null ? keys[size] : number(url, urlNumbers);
        if (entry == largestResponses.length) {
            largestResponses = Arrays.copyOf(largestResponses, 2 * entry);
        }
        largestResponses[entry] = Math.max(largestResponses[entry], isCacheable ? bytes : 0);
        entries[size] = entry;
        uncacheable.set(size++, !isCacheable);
    }

    private static int number(String text, Map<Long, Integer> numbers) {
        return numbers.computeIfAbsent(HashFunction.XXH64.of(text.getBytes(ISO_8859_1)), unused -> numbers.size());
    }

    int size() {
        return size;
    }

    int key(int request) {
        return keys[request];
    }

    int entry(int request) {
        return entries[request];
    }

    boolean isCacheable(int request) {
        return !uncacheable.get(request);
    }

    /** Returns whether the caches store URLs, although something else chooses the node. */
    boolean hasOtherEntries() {
        return !urlNumbers.isEmpty();
    }

    /** Returns the hash of each entry, if it {@linkplain #hasOtherEntries differs from the key}. */
    long[] entryHashes() {
        return urlNumbers.keySet().stream().mapToLong(hash -> hash).toArray();
    }

    /** Returns the space that each entry needs. A log's smaller responses, such as a 304, are not the whole entry. */
    long[] entrySizes(CacheSize cache, KeyCounts counts) {
        long[] sizes = new long[hasOtherEntries() ? urlNumbers.size() : keyNumbers.size()];
        boolean isTable = Arrays.stream(largestResponses).allMatch(bytes -> bytes == 0) && !hasOtherEntries();
        Arrays.setAll(
                sizes,
                entry -> !cache.isBytes()
                        ? 1
                        : isTable
                                ? counts.bytes(entry) / Math.max(1, counts.requests(entry))
                                : largestResponses[entry]);
        return sizes;
    }
}
