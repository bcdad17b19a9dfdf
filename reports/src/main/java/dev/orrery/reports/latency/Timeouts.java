package dev.orrery.reports.latency;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The requests of a log that waited long and got no response. As in a run, their durations are only lower bounds. */
final class Timeouts {
    /** A duration in nanoseconds that exceeds every limit. */
    private static final long ENDLESS = Long.MAX_VALUE / 4;

    private Timeouts() {}

    /** Returns whether a latency would miss its upper limit if these requests had waited longer. */
    static boolean mayMiss(Threshold threshold, RequestTable table) {
        return threshold.metric().kind().isLatency()
                && threshold.isUpperLimit()
                && (!table.unanswered.isEmpty()
                        || table.sources.stream().anyMatch(source -> source.withoutDuration() > 0))
                && isMissedIfEndless(threshold, table);
    }

    /** Counts the requests that took longer than the shortest unknown outcome of at least some nanoseconds. */
    static long outlasting(RequestTable table, long minNanos) {
        long shortest = table.unanswered.stream()
                .filter(request -> table.outcome(request) == Outcome.UNKNOWN)
                .mapToLong(table::duration)
                .filter(nanos -> nanos >= minNanos)
                .min()
                .orElse(ENDLESS);
        return IntStream.range(0, shortest == ENDLESS ? 0 : table.size())
                .filter(request -> table.duration(request) > shortest)
                .count();
    }

    private static boolean isMissedIfEndless(Threshold threshold, RequestTable table) {
        boolean isOfAll = threshold.metric().f().equals(Threshold.ALL_OPERATIONS);
        List<String> names = isOfAll ? List.of(threshold.metric().f()) : List.copyOf(table.endpoints.keySet());
        IntPredicate isLimited = request -> isOfAll
                || names.get(table.endpoint(request)).equals(threshold.metric().f());
        if (threshold.metric().kind() == MetricKind.MEAN) {
            // One endless request decides a mean.
            return IntStream.range(0, table.size()).filter(isLimited).anyMatch(table::timedOut);
        }
        long untimed = IntStream.range(0, table.size())
                .filter(isLimited)
                .filter(request -> table.duration(request) < 0)
                .count();
        List<String> missed = new ArrayList<>();
        Grouping grouping = new Grouping(table, request -> table.timedOut(request) ? ENDLESS : table.duration(request));
        grouping.by(names, isOfAll ? request -> 0 : table::endpoint, (name, latencies) -> {
            if (!holds(threshold, latencies, untimed)) {
                missed.add(name);
            }
        });
        return missed.contains(threshold.metric().f());
    }

    /** Judges a percentile as if the requests without a duration were the slowest. */
    private static boolean holds(Threshold threshold, LatencyDistribution latencies, long untimed) {
        if (threshold.metric().kind() != MetricKind.PERCENTILE || latencies.count() == 0) {
            return threshold.metric().statistic(latencies).map(threshold::holds).orElse(true);
        }
        double fraction = threshold.metric().quantile().doubleValue() * (1 + untimed / (double) latencies.count());
        return fraction <= 1 && threshold.holds(BigDecimal.valueOf(latencies.quantile(fraction)));
    }
}
