package dev.orrery.reports.balance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.orrery.algorithms.hashing.HashFunction;
import dev.orrery.scenarios.language.keys.Sizes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** A replay of a file's requests through one LRU cache per node. The first half warms the caches, and the second half is measured. */
public final class CacheReplay {
    /**
     * The outcome of the measured requests, as fractions of them.
     *
     * @param cold the misses in caches that were not full yet, which earlier traffic might have prevented
     */
    record Result(double hitRate, double cold) {
        boolean isLowerBound() {
            return cold > 0.01;
        }
    }

    /** The size as the user wrote it. */
    final String text;

    final long size;
    final boolean isBytes;
    int requests;

    /** The key of each request. As in {@code KeyCounts}, keys are numbered in order of first appearance. */
    int[] keys = new int[1024];

    /** The space that each key needs in a cache. */
    long[] sizes = new long[1024];

    private final Map<Long, Integer> numbers = new LinkedHashMap<>();
    private final BitSet uncacheable = new BitSet();

    /** Creates an empty replay for caches of a size such as {@code 10000} keys or {@code 64MiB}. */
    public CacheReplay(String text) {
        this.text = text;
        isBytes = text.matches("\\d{1,9} ?[A-Za-z]+");
        size = isBytes ? Sizes.parse(text) : text.matches("\\d{1,12}") ? Long.parseLong(text) : 0;
        if (size < 1 || size > 1L << 47) {
            throw new IllegalArgumentException(
                    "--cache-size must be a number of keys, or from 1B to 128TiB, not '" + text + "'");
        }
    }

    /** Appends a request. A key's size is its largest response, because a 304 or a 206 is not the whole entry. */
    void add(String key, long bytes, boolean isCacheable) {
        int number = numbers.computeIfAbsent(HashFunction.XXH64.of(key.getBytes(ISO_8859_1)), unused -> numbers.size());
        keys = requests < keys.length ? keys : Arrays.copyOf(keys, 2 * requests);
        sizes = number < sizes.length ? sizes : Arrays.copyOf(sizes, 2 * number);
        sizes[number] = isBytes ? Math.max(sizes[number], bytes) : 1;
        uncacheable.set(requests, !isCacheable);
        keys[requests++] = number;
    }

    /** Returns whether several keys repeat, but only directly after themselves. */
    boolean isSorted() {
        return numbers.size() > 2
                && requests >= 2 * numbers.size()
                && IntStream.range(1, requests).allMatch(request -> keys[request] >= keys[request - 1]);
    }

    /**
     * Returns the result for each size of the caches.
     *
     * @param served the node of each request, which then stores its key
     * @param asked the node whose cache decides whether each request counts as a hit
     */
    LongFunction<Result> through(IntUnaryOperator served, IntUnaryOperator asked) {
        Map<Integer, IntStream.Builder> byNode = new LinkedHashMap<>();
        for (int request = 0; request < requests; request++) {
            // A visit is the complement of its request if it only looks at the cache. It precedes the visit that stores
            // the key.
            byNode.computeIfAbsent(asked.applyAsInt(request), node -> IntStream.builder())
                    .add(~request);
            byNode.computeIfAbsent(served.applyAsInt(request), node -> IntStream.builder())
                    .add(request);
        }
        int[][] visits =
                byNode.values().stream().map(node -> node.build().toArray()).toArray(int[][]::new);
        return capacity -> run(visits, capacity);
    }

    /** Replays one node after the other. A cache holds the keys of its visits from the oldest on, so it needs no list. */
    private Result run(int[][] visits, long capacity) {
        int[] lastVisit = new int[numbers.size()];
        Arrays.fill(lastVisit, -1);
        double hits = 0;
        double cold = 0;
        for (int node = 0, first = 0; node < visits.length; first += visits[node++].length) {
            int[] own = visits[node];
            long used = 0;
            for (int visit = 0, oldest = 0; visit < own.length; visit++) {
                int request = Math.max(own[visit], ~own[visit]);
                int key = keys[request];
                boolean isHit = lastVisit[key] >= first + oldest;
                if (uncacheable.get(request) || sizes[key] > capacity) {
                    continue;
                } else if (own[visit] >= 0) {
                    lastVisit[key] = first + visit;
                    used += isHit ? 0 : sizes[key];
                } else if (request >= requests / 2) {
                    hits += isHit ? 1 : 0;
                    cold += !isHit && oldest == 0 ? 1 : 0;
                }
                for (; used > capacity; oldest++) {
                    int old = keys[Math.max(own[oldest], ~own[oldest])];
                    used -= lastVisit[old] == first + oldest ? sizes[old] : 0;
                }
            }
        }
        return new Result(hits / (requests - requests / 2), cold / (requests - requests / 2));
    }
}
