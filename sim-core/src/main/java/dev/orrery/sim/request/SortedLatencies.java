package dev.orrery.sim.request;

import dev.orrery.sim.collection.Bisection;
import dev.orrery.sim.request.LatencyDistribution.Repeat;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Latencies in nanoseconds, in ascending order. An entry can stand for several requests. */
final class SortedLatencies {
    private final long[] sorted;

    /** For each position in {@link #sorted}, the number of requests up to and including it. Empty without repeats. */
    private final long[] ranks;

    /** Sorts and keeps an array, because a copy may not fit in memory. It includes the latency of each repeat. */
    SortedLatencies(long[] latencies, List<Repeat> repeats) {
        sorted = latencies;
        Arrays.sort(sorted);
        ranks = new long[repeats.isEmpty() ? 0 : sorted.length];
        for (Repeat repeat : repeats) {
            ranks[Arrays.binarySearch(sorted, repeat.latency())] += repeat.times();
        }
        for (int i = 0; i < ranks.length; i++) {
            ranks[i] += 1 + (i == 0 ? 0 : ranks[i - 1]);
        }
    }

    static SortedLatencies of(List<Request> requests) {
        long[] latencies = new long[requests.size()];
        List<Repeat> repeats = new ArrayList<>();
        for (int i = 0; i < latencies.length; i++) {
            Request request = requests.get(i);
            latencies[i] = request.latency();
            if (request.count() > 1) {
                repeats.add(new Repeat(request.latency(), request.succeeded(), request.count() - 1));
            }
        }
        return new SortedLatencies(latencies, repeats);
    }

    /** Returns these latencies with other repeats. */
    SortedLatencies with(List<Repeat> repeats) {
        return new SortedLatencies(sorted, repeats);
    }

    long count() {
        return countBefore(sorted.length);
    }

    private long countBefore(int position) {
        return ranks.length == 0 || position == 0 ? position : ranks[position - 1];
    }

    /** Returns the number of requests that took at most some nanoseconds. */
    long countUpTo(long nanos) {
        return countBefore(Bisection.first(sorted.length, position -> sorted[position] > nanos));
    }

    /** Returns the latency of the request with a rank from 1 to {@link #count}. */
    long at(long rank) {
        return sorted[Bisection.first(sorted.length, position -> countBefore(position + 1) >= rank)];
    }

    BigInteger sum() {
        BigInteger sum = BigInteger.ZERO;
        long small = 0;
        for (int i = 0; i < sorted.length; i++) {
            long requests = countBefore(i + 1) - countBefore(i);
            if (requests == 1 && sorted[i] >= 0 && sorted[i] <= Long.MAX_VALUE - small) {
                small += sorted[i];
            } else {
                sum = sum.add(BigInteger.valueOf(sorted[i]).multiply(BigInteger.valueOf(requests)));
            }
        }
        return sum.add(BigInteger.valueOf(small));
    }
}
