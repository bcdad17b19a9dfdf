package dev.orrery.scenarios.run.measure;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The latencies of some requests, sorted once for all statistics and their ranges. Times are in virtual nanoseconds. */
public final class RequestLatencies {
    private static final String TIMED_OUT =
            "requests timed out: raise 'workload.timeout', or the shorter timeout of an attempt";

    /** The percentiles that a result has. */
    private static final List<Double> LISTED = List.of(0.5, 0.9, 0.99, 0.999);

    private final LatencyDistribution seen;

    /** The latencies with the {@link UnsentRequests}. */
    private final LatencyDistribution withUnsent;

    /** Those latencies as they would be if the requests that were cut short had succeeded after an endless wait. */
    private final LatencyDistribution endless;

    private final long shortestCutShort;
    private final boolean hasSuccess;

    RequestLatencies(List<Request> timed, Predicate<Request> isCutShort, UnsentRequests unsent) {
        long shortest = Long.MAX_VALUE;
        boolean hasUnsent = false;
        boolean anySuccess = false;
        for (Request request : timed) {
            shortest = isCutShort.test(request) ? Math.min(shortest, request.latency()) : shortest;
            hasUnsent |= unsent.behind(request) > 0;
            anySuccess |= request.succeeded();
        }
        shortestCutShort = shortest;
        hasSuccess = anySuccess;
        seen = LatencyDistribution.of(timed);
        List<Request> all = hasUnsent ? timed.stream().map(unsent::addTo).toList() : timed;
        withUnsent = hasUnsent ? LatencyDistribution.of(all) : seen;
        endless = shortest == Long.MAX_VALUE
                ? withUnsent
                : LatencyDistribution.of(all.stream()
                        .map(request -> isCutShort.test(request)
                                ? request.from(0).ending(Long.MAX_VALUE, Request.Outcome.LATE, 0)
                                : request)
                        .toList());
    }

    /** Returns a latency metric; empty if no request has a latency. */
    Optional<Measured> of(Metric metric) {
        if (metric.kind() != MetricKind.MEAN) {
            return percentile(metric.quantile().doubleValue());
        }
        // One endless request decides a mean.
        return range(LatencyDistribution::mean)
                .map(mean -> shortestCutShort == Long.MAX_VALUE ? mean : mean.orUpTo(Measured.UNBOUNDED, TIMED_OUT));
    }

    /** Returns the percentile for a fraction from 0 to 1; empty if no request has a latency. */
    public Optional<Measured> percentile(double fraction) {
        return range(latencies -> latencies.quantile(fraction));
    }

    private Optional<Measured> range(ToLongFunction<LatencyDistribution> statistic) {
        if (seen.count() == 0) {
            return Optional.empty();
        }
        Measured range = new Measured(statistic.applyAsLong(seen), false)
                .orUpTo(BigDecimal.valueOf(statistic.applyAsLong(withUnsent)), UnsentRequests.REASON)
                .orUpTo(BigDecimal.valueOf(statistic.applyAsLong(endless)), TIMED_OUT);
        return Optional.of(hasSuccess ? range : range.including(Measured.UNBOUNDED, "no request succeeded"));
    }

    /** Returns the latency from which the statistics of a result are lower bounds; empty if all are exact. */
    Optional<Long> atLeastFrom() {
        Stream<Long> bounds = LISTED.stream()
                .flatMap(fraction -> percentile(fraction).stream())
                .filter(Measured::atLeast)
                .map(Measured::nanos);
        return Optional.of(bounds.reduce(shortestCutShort, Math::min)).filter(nanos -> nanos < Long.MAX_VALUE);
    }
}
