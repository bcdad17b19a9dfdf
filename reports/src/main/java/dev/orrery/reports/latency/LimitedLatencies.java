package dev.orrery.reports.latency;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.run.measure.UnsentRequests;
import dev.orrery.sim.request.LatencyDistribution;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The latencies of a log that thresholds limit. Their ranges cover the requests whose durations the log lacks or cuts short. */
final class LimitedLatencies {
    private static final String TIMED_OUT = "requests may have timed out";

    /** A mean has no worst case. If at most one in this many requests has no duration, they count like the slowest request. */
    private static final int REQUESTS_PER_GAP = 1000;

    private final List<Metric> metrics;
    private final Map<Metric, Measured> values = new LinkedHashMap<>();

    /**
     * A number of requests without a duration.
     *
     * @param mayBeFaster whether they can also lower a statistic
     */
    private record Gap(long requests, boolean mayBeFaster, String reason) {}

    LimitedLatencies(List<Metric> metrics) {
        this.metrics =
                metrics.stream().filter(metric -> metric.kind().isLatency()).toList();
    }

    /** Returns a metric's value; null if no request has a latency. */
    @Nullable
    Measured of(Metric metric) {
        return values.get(metric);
    }

    /** Measures the metrics of an endpoint, or of {@link Threshold#ALL_OPERATIONS}. */
    void measure(String endpoint, RequestGroup group, LatencyDistribution seen, RequestTable table) {
        RunRequests run = table.runRequests;
        List<Metric> own = metrics.stream()
                .filter(metric -> endpoint.equals(run == null ? metric.f() : run.limitedEndpoint(metric)))
                .toList();
        if (own.isEmpty() || seen.count() == 0) {
            return;
        }
        List<Gap> gaps = gaps(group, table);
        int number = table.endpoints.getOrDefault(endpoint, -1);
        IntPredicate isOwn = request -> endpoint.equals(Threshold.ALL_OPERATIONS) || table.endpoint(request) == number;
        LatencyDistribution withUnsent = seen.with(new Grouping(table, table::duration).unsent(isOwn));
        for (Metric metric : own) {
            Measured value = widened(Measured.exactly(metric.statistic(seen).orElseThrow()), metric, seen, gaps)
                    .orUpTo(metric.statistic(withUnsent).orElseThrow(), UnsentRequests.REASON);
            values.put(metric, widened(value, metric, withUnsent, gaps));
        }
        if (group.isLowerBound(LatencyFigures::max)) {
            Grouping endless =
                    new Grouping(table, request -> table.timedOut(request) ? Long.MAX_VALUE : table.duration(request));
            endless.by(List.of(endpoint), request -> isOwn.test(request) ? 0 : -1, (_, latencies) -> {
                LatencyDistribution all = latencies.with(endless.unsent(isOwn));
                own.forEach(metric -> values.computeIfPresent(
                        metric, (_, value) -> widened(ifEndless(value, metric, all), metric, all, gaps)));
            });
        }
    }

    private static Measured ifEndless(Measured value, Metric metric, LatencyDistribution endless) {
        // One endless request decides a mean.
        return value.orUpTo(
                metric.kind() == MetricKind.MEAN
                        ? Measured.UNBOUNDED
                        : metric.statistic(endless).orElseThrow(),
                TIMED_OUT);
    }

    private static List<Gap> gaps(RequestGroup group, RequestTable table) {
        long unreadable =
                table.sources.stream().mapToLong(LogSource::unreadable).sum();
        long untimed = group.requests() - group.timed();
        long dropped = table.sources.stream().mapToLong(LogSource::dropped).sum();
        List<Gap> gaps = new ArrayList<>(List.of(
                new Gap(unreadable, true, LogSource.unreadable(unreadable)),
                new Gap(untimed, true, "the log has no duration for " + Format.count(untimed, "request")),
                new Gap(dropped, false, "the load test dropped " + Format.count(dropped, "iteration"))));
        RunRequests run = table.runRequests;
        if (run != null) {
            gaps.add(new Gap(run.lacking(), true, run.whyLacking()));
        }
        gaps.removeIf(gap -> gap.requests() == 0);
        return gaps;
    }

    /** Widens a range by each gap in turn, together with the gaps before it. */
    private static Measured widened(Measured value, Metric metric, LatencyDistribution latencies, List<Gap> gaps) {
        Measured range = value;
        long faster = 0;
        long endless = 0;
        for (Gap gap : gaps) {
            faster += gap.mayBeFaster() ? gap.requests() : 0;
            endless += gap.requests();
            range = range.including(BigDecimal.valueOf(lowest(metric, latencies, faster)), gap.reason())
                    .including(BigDecimal.valueOf(highest(metric, latencies, endless)), gap.reason());
        }
        return range;
    }

    private static long lowest(Metric metric, LatencyDistribution latencies, long faster) {
        return metric.kind() == MetricKind.MEAN
                ? latencies.mean() - Math.round(latencies.mean() * (faster / (double) (latencies.count() + faster)))
                : latencies.quantile(metric.quantile().doubleValue(), faster, 0);
    }

    private static long highest(Metric metric, LatencyDistribution latencies, long endless) {
        if (metric.kind() != MetricKind.MEAN) {
            return latencies.quantile(metric.quantile().doubleValue(), 0, endless);
        }
        double fraction = endless / (double) (latencies.count() + endless);
        return endless > latencies.count() / REQUESTS_PER_GAP
                ? Long.MAX_VALUE
                : latencies.mean() + (long) (fraction * (latencies.max() - latencies.mean()));
    }
}
