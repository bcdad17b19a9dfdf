package dev.orrery.reports.balance;

import dev.orrery.reports.balance.CacheReplay.Result;
import dev.orrery.sim.workload.CacheEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** One LRU cache for each node, with the requests that a route sends to it. A request also misses while an earlier miss is fetching its entry. */
final class RoutedCaches {
    /** The requests that hit, and the requests that missed a cache that was not full yet. */
    record Lookups(BitSet hits, BitSet cold) {
        Result between(int from, int until) {
            double requests = until - from;
            return new Result(
                    hits.get(from, until).cardinality() / requests,
                    cold.get(from, until).cardinality() / requests);
        }
    }

    private final CacheReplay replay;

    /** The cacheable requests of each node, in order. */
    private final int[][] visits;

    RoutedCaches(CacheReplay replay, IntUnaryOperator route) {
        this.replay = replay;
        List<IntStream.Builder> byNode = new ArrayList<>();
        for (int request = 0; request < replay.requests; request++) {
            int node = route.applyAsInt(request);
            while (byNode.size() <= node) {
                byNode.add(IntStream.builder());
            }
            if (replay.isCacheable(request)) {
                byNode.get(node).add(request);
            }
        }
        visits = byNode.stream().map(node -> node.build().toArray()).toArray(int[][]::new);
    }

    /**
     * Replays one node after the other. A cache holds the entries of its visits from the oldest on, so it needs no list.
     *
     * @param size the keys or bytes of each cache
     */
    Lookups lookups(long size) {
        long capacity = replay.capacity(size);
        int[] lastVisit = new int[replay.entries];
        Arrays.fill(lastVisit, -1);
        long[] storedAt = new long[replay.entries];
        Lookups lookups = new Lookups(new BitSet(replay.requests), new BitSet(replay.requests));
        for (int node = 0, first = 0; node < visits.length; first += visits[node++].length) {
            int[] own = visits[node];
            long used = 0;
            for (int visit = 0, oldest = 0; visit < own.length; visit++) {
                int entry = replay.entryOf(own[visit]);
                if (replay.sizeOf(entry) > capacity) {
                    continue;
                }
                if (lastVisit[entry] >= first + oldest) {
                    lookups.hits.set(own[visit], !replay.startsBefore(own[visit], storedAt[entry]));
                } else {
                    storedAt[entry] = replay.storedAt(own[visit]);
                    lookups.cold.set(own[visit], oldest == 0);
                    used += replay.sizeOf(entry);
                }
                lastVisit[entry] = first + visit;
                for (; used > capacity; oldest++) {
                    int old = replay.entryOf(own[oldest]);
                    used -= lastVisit[old] == first + oldest ? replay.sizeOf(old) : 0;
                }
            }
        }
        return lookups;
    }

    /**
     * Returns what a node's cache holds before a request, the least recently used entry first.
     *
     * @param needed the entries that will be requested again. Other entries only take up space, so neighbours are merged
     */
    List<CacheEntry> contents(int node, int request, BitSet needed) {
        long capacity = replay.capacity(replay.size);
        int[] own = node < visits.length ? visits[node] : new int[0];
        int position = Arrays.binarySearch(own, request);
        List<CacheEntry> newestFirst = new ArrayList<>();
        BitSet seen = new BitSet();
        long used = 0;
        for (int visit = Math.max(position, ~position) - 1; visit >= 0; visit--) {
            int entry = replay.entryOf(own[visit]);
            long size = replay.sizeOf(entry);
            if (seen.get(entry) || size > capacity) {
                continue;
            }
            seen.set(entry);
            used += size;
            if (used > capacity) {
                break;
            }
            boolean merges = !needed.get(entry)
                    && !newestFirst.isEmpty()
                    && !needed.get((int) newestFirst.getLast().id());
            newestFirst.add(new CacheEntry(
                    entry, size + (merges ? newestFirst.removeLast().size() : 0)));
        }
        return newestFirst.reversed();
    }
}
