package dev.orrery.reports.balance;

import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one policy under one condition.
 *
 * @param runs the runs with the most likely, the highest and the lowest capacity
 * @param cold the fraction of the requests that miss a cache that the log had not filled yet
 */
record Prediction(String condition, String policy, List<Run> runs, double cold) {
    /** The factor within which two latencies count as equal. */
    static final double TOLERANCE = 1.25;

    /** The same factor for the mean of the runs. It leaves room for the model's error. */
    private static final double NEAR = 1.1;

    /**
     * The result of one run. With a dead server, the load counts from its failure.
     *
     * @param set the values for {@code orrery run --set} that reproduce it
     * @param busyWorkers the highest number of workers that a server's requests need on average
     * @param utilisation the highest fraction of its capacity that a server's requests need
     * @param origin null without caches
     */
    record Run(
            List<String> set,
            LatencyDistribution latency,
            long errors,
            Load responses,

            double busyWorkers,
            double utilisation,
            boolean isOverloaded,
            @Nullable OriginRequests origin) {
        long p50() {
            return latency.median();
        }

        long p99() {
            return latency.quantile(0.99);
        }

        long mean() {
            return latency.count() == 0 ? 0 : latency.mean();
        }
    }

    Run likely() {
        return runs.get(0);
    }

    /** Returns the factor by which the traffic can grow at the lowest capacity. */
    double headroom() {
        return 1 / runs.get(PoolModel.LOWEST).utilisation;
    }

    /** Returns the lowest and highest value of a latency, in nanoseconds. */
    LongSummaryStatistics range(ToLongFunction<Run> latency) {
        return runs.stream().mapToLong(latency).summaryStatistics();
    }

    /** Returns the hit rate from the change on, which is 0 without caches. */
    CacheReplay.Result hits() {
        OriginRequests origin = likely().origin;
        return new CacheReplay.Result(origin == null ? 0 : origin.hitRate(), cold);
    }

    /** Whether a server is overloaded in all runs, in some runs or in none. */
    enum Overload {
        YES,
        POSSIBLE,
        NO
    }

    Overload overload() {
        long overloaded = runs.stream().filter(Run::isOverloaded).count();
        return overloaded == runs.size() ? Overload.YES : overloaded > 0 ? Overload.POSSIBLE : Overload.NO;
    }

    /** Formats a latency, as a range if the runs disagree. An overloaded server's latency only shows the length of the log. */
    String text(ToLongFunction<Run> latency) {
        long likely = latency.applyAsLong(likely());
        LongSummaryStatistics range = range(latency);
        return switch (overload()) {
            case YES -> "overloaded";
            case POSSIBLE -> Durations.brief(range.getMin()) + " to overloaded";
            case NO ->
                range.getMax() <= TOLERANCE * range.getMin()
                        ? Durations.brief(likely)
                        : Durations.brief(range.getMin()) + " to " + Durations.brief(range.getMax());
        };
    }

    /** Returns whether p99 is near another policy's p99 or below it in each run, with at most 1% more failed requests. */
    boolean keepsUpWith(Prediction other) {
        return range(Run::p99).getSum() <= NEAR * other.range(Run::p99).getSum()
                && IntStream.range(0, runs.size())
                        .allMatch(i -> runs.get(i).p99()
                                <= TOLERANCE * other.runs.get(i).p99())
                && failsNoMoreThan(other);
    }

    boolean failsNoMoreThan(Prediction other) {
        return likely().errors <= other.likely().errors + likely().latency.count() / 100;
    }

    /** Returns whether the table shows a clearly higher p99 or more errors than for another policy. */
    boolean isShownWorseThan(Prediction other) {
        return !failsNoMoreThan(other) || likely().p99() > NEAR * other.likely().p99();
    }

    /** Returns the workers with which the busiest server is not overloaded. */
    long workersNeeded() {
        return 1 + (long) likely().busyWorkers();
    }
}
