package dev.orrery.sim.request;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A set of latencies in nanoseconds, with exact percentiles. The statistics require at least one latency.
 *
 * <p>Each statistic is the larger of its values for all requests and for the successes, so that quick rejections cannot make a system look
 * fast.
 */
public final class LatencyDistribution {
    private final SortedLatencies successes;
    private final SortedLatencies failures;

    /** A number of further requests that fared like one of the distribution's requests. */
    public record Repeat(long latency, boolean succeeded, long times) {}

    private LatencyDistribution(SortedLatencies successes, SortedLatencies failures) {
        this.successes = successes;
        this.failures = failures;
    }

    /** Returns the distribution of the given latencies. */
    public static LatencyDistribution of(LongStream latencies) {
        return owning(latencies.toArray(), new long[0]);
    }

    /** Returns the distribution of the latencies of all the given requests. */
    public static LatencyDistribution of(List<Request> requests) {
        List<Request> successes = new ArrayList<>(requests.size());
        List<Request> failures = new ArrayList<>();
        for (Request request : requests) {
            (request.succeeded() ? successes : failures).add(request);
        }
        return new LatencyDistribution(SortedLatencies.of(successes), SortedLatencies.of(failures));
    }

    /** Returns the distribution of two arrays, which it sorts and keeps, because a copy may not fit in memory. */
    public static LatencyDistribution owning(long[] successes, long[] failures) {
        return new LatencyDistribution(
                new SortedLatencies(successes, List.of()), new SortedLatencies(failures, List.of()));
    }

    /** Returns the distribution of the same arrays, in which some requests are repeated. */
    public LatencyDistribution with(List<Repeat> repeats) {
        return repeats.isEmpty()
                ? this
                : new LatencyDistribution(
                        successes.with(
                                repeats.stream().filter(Repeat::succeeded).toList()),
                        failures.with(repeats.stream()
                                .filter(repeat -> !repeat.succeeded())
                                .toList()));
    }

    /** Returns the number of requests. */
    public long count() {
        return successes.count() + failures.count();
    }

    /** Returns the smallest latency that at least this fraction of the requests did not exceed. */
    public long quantile(double fraction) {
        return quantile(fraction, 0, 0);
    }

    /** Returns a quantile as it would be with further successes, of which some take no time and the others {@link Long#MAX_VALUE}. */
    public long quantile(double fraction, long instant, long endless) {
        long rank = rank(fraction, count() + instant + endless) - instant;
        long further = successes.count() + instant + endless;
        long successRank = further == 0 ? 0 : rank(fraction, further) - instant;
        if (rank > count() || successRank > successes.count()) {
            return Long.MAX_VALUE;
        }
        return Math.max(rank < 1 ? 0 : at(rank), successRank < 1 ? 0 : successes.at(successRank));
    }

    private static long rank(double fraction, long count) {
        // In binary arithmetic, 0.07 times 100 would be more than 7.
        return Math.max(
                1,
                BigDecimal.valueOf(fraction)
                        .multiply(BigDecimal.valueOf(count))
                        .setScale(0, RoundingMode.CEILING)
                        .longValue());
    }

    /** Returns the latency with a rank among all requests, by bisecting the durations. */
    private long at(long rank) {
        if (failures.count() == 0) {
            return successes.at(rank);
        }
        long low = 0;
        long high = Long.MAX_VALUE;
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (successes.countUpTo(middle) + failures.countUpTo(middle) >= rank) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the median; 0 if there are no latencies. */
    public long median() {
        return count() == 0 ? 0 : quantile(0.5);
    }

    /** Returns the maximum. */
    public long max() {
        return at(count());
    }

    /** Returns the mean, rounded down. */
    public long mean() {
        BigInteger ofSuccesses = successes.sum();
        return ofSuccesses
                .add(failures.sum())
                .divide(BigInteger.valueOf(count()))
                .max(ofSuccesses.divide(BigInteger.valueOf(Math.max(1, successes.count()))))
                .longValue();
    }
}
