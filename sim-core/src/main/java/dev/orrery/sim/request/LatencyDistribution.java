package dev.orrery.sim.request;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** A set of latencies in nanoseconds, with exact percentiles. The statistics require at least one latency. */
public final class LatencyDistribution {

    private final long[] sorted;

    /** The number of positions in {@link #sorted} that are used. */
    private final int size;

    /** For each position in {@link #sorted}, the number of requests up to and including it. Empty without batches. */
    private final long[] ranks;

    private LatencyDistribution(long[] latencies, int size, List<Request> batches) {
        sorted = latencies;
        this.size = size;
        Arrays.sort(sorted, 0, size);
        ranks = new long[batches.isEmpty() ? 0 : size];
        for (Request batch : batches) {
            ranks[Arrays.binarySearch(sorted, batch.latency())] += batch.count() - 1;
        }
        for (int i = 0; i < ranks.length; i++) {
            ranks[i] += 1 + (i == 0 ? 0 : ranks[i - 1]);
        }
    }

    /** Returns the distribution of the given latencies. */
    public static LatencyDistribution of(LongStream latencies) {
        long[] all = latencies.toArray();
        return owning(all, all.length);
    }

    /** Returns the distribution of the latencies of all the given requests. */
    public static LatencyDistribution of(List<Request> requests) {
        long[] latencies = new long[requests.size()];
        Arrays.setAll(latencies, index -> requests.get(index).latency());
        return new LatencyDistribution(
                latencies, latencies.length, RequestLedger.select(requests, request -> request.count() > 1));
    }

    /** Returns the distribution of the start of an array, which it sorts and keeps, because a copy may not fit in memory. */
    public static LatencyDistribution owning(long[] latencies, int size) {
        return new LatencyDistribution(latencies, size, List.of());
    }

    /** Returns the number of requests. */
    public long count() {
        return ranks.length == 0 ? size : ranks[ranks.length - 1];
    }

    /** Returns the smallest latency that at least this fraction of the requests did not exceed. */
    public long quantile(double fraction) {
        // In binary arithmetic, 0.07 times 100 would be more than 7.
        long rank = BigDecimal.valueOf(fraction)
                .multiply(BigDecimal.valueOf(count()))
                .setScale(0, RoundingMode.CEILING)
                .longValue();
        int found = ranks.length == 0 ? (int) Math.max(0, rank - 1) : Arrays.binarySearch(ranks, rank);
        return sorted[found < 0 ? -found - 1 : found];
    }

    /** Returns the median; 0 if there are no latencies. */
    public long median() {
        return size == 0 ? 0 : quantile(0.5);
    }

    /** Returns the maximum. */
    public long max() {
        return sorted[size - 1];
    }

    /** Returns the mean, rounded down. */
    public long mean() {
        BigInteger sum = BigInteger.ZERO;
        long small = 0;
        for (int i = 0; i < size; i++) {
            long requests = ranks.length == 0 ? 1 : ranks[i] - (i == 0 ? 0 : ranks[i - 1]);
            if (requests == 1 && sorted[i] >= 0 && sorted[i] <= Long.MAX_VALUE - small) {
                small += sorted[i];
            } else {
                sum = sum.add(BigInteger.valueOf(sorted[i]).multiply(BigInteger.valueOf(requests)));
            }
        }
        return sum.add(BigInteger.valueOf(small))
                .divide(BigInteger.valueOf(count()))
                .longValue();
    }
}
