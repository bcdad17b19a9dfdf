package dev.orrery.reports.balance;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A replay of requests through one LRU cache per node. The first half warms the caches, and the second half is measured. */
final class CacheReplay {
    /**
     * The outcome of the measured requests.
     *
     * @param cold the misses in caches that were not full yet, which earlier traffic might have prevented
     */
    record Result(int requests, int misses, int cold) {
        double hitRate() {
            return 1 - (double) misses / requests;
        }

        /** Returns the hit rate that the best warm-up would give. */
        double upperBound() {
            return 1 - (double) (misses - cold) / requests;
        }

        /** Returns whether a longer warm-up could raise the hit rate by more than one percentage point. */
        boolean isLowerBound() {
            return cold > requests / 100;
        }
    }

    private final KeyTrace trace;
    private final long[] sizes;
    private final int[] asked;

    /** The requests that reach each node, in order. A request that only looks at the cache is stored as its complement. */
    private final int[][] visits;

    /**
     * Prepares a replay.
     *
     * @param sizes the space that each entry needs
     * @param served the node of each request, which then stores its entry
     * @param asked the node whose cache decides whether each request counts as a hit
     */
    CacheReplay(KeyTrace trace, long[] sizes, int[] served, int[] asked) {
        this.trace = trace;
        this.sizes = sizes;
        this.asked = asked;
        int nodes = 1
                + IntStream.concat(Arrays.stream(served), Arrays.stream(asked))
                        .max()
                        .orElseThrow();
        IntStream.Builder[] byNode =
                Stream.generate(IntStream::builder).limit(nodes).toArray(IntStream.Builder[]::new);
        for (int request = 0; request < served.length; request++) {
            byNode[served[request]].add(request);
            if (asked[request] != served[request]) {
                byNode[asked[request]].add(~request);
            }
        }
        visits = Arrays.stream(byNode).map(node -> node.build().toArray()).toArray(int[][]::new);
    }

    static int warmUp(KeyTrace trace) {
        return trace.size() / 2;
    }

    /** Replays one node after the other. A cache holds the entries of its visits from the oldest on, so it needs no list. */
    Result run(long capacity) {
        int[] lastVisit = new int[sizes.length];
        Arrays.fill(lastVisit, -1);
        int warmUp = warmUp(trace);
        int misses = 0;
        int cold = 0;
        for (int node = 0, first = 0; node < visits.length; first += visits[node++].length) {
            int[] own = visits[node];
            int oldest = 0;
            long used = 0;
            for (int visit = 0; visit < own.length; visit++) {
                int request = Math.max(own[visit], ~own[visit]);
                int entry = trace.entry(request);
                boolean fits = trace.isCacheable(request) && sizes[entry] <= capacity;
                boolean isHit = fits && lastVisit[entry] >= first + oldest;
                if (!isHit && request >= warmUp && asked[request] == node) {
                    misses++;
                    cold += fits && oldest == 0 ? 1 : 0;
                }
                if (fits && own[visit] >= 0) {
                    lastVisit[entry] = first + visit;
                    used += isHit ? 0 : sizes[entry];
                }
                for (; used > capacity; oldest++) {
                    int old = trace.entry(Math.max(own[oldest], ~own[oldest]));
                    used -= lastVisit[old] == first + oldest ? sizes[old] : 0;
                }
            }
        }
        return new Result(trace.size() - warmUp, misses, cold);
    }
}
