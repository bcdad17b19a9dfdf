package dev.orrery.reports.wording;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.result.ImpactPeriod;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.sim.request.RequestCounts;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of a run's main table.
 *
 * @param instead the reason why the row has no requests, such as {@code no effect}; empty if there is none
 * @param period the period with its further values; null unless the row is one period
 */
record ImpactRow(
        String title,
        String instead,
        RequestCounts requests,
        @Nullable Measured p50,
        @Nullable Measured p99,
        @Nullable Measured unavailable,
        @Nullable ImpactPeriod period) {

    /** Returns the row of a period, whose time is padded to a width. */
    static ImpactRow of(ImpactPeriod period, int width, RunResult result) {
        boolean isWarmUp = period.requests().due() == 0
                && period.from() < result.requests().from();
        return new ImpactRow(
                period.faults().isEmpty()
                        ? period.label()
                        : TextLayout.padded(period.span(), width) + "  " + period.label(),
                !period.effective() ? "no effect" : isWarmUp ? "warm-up" : "",
                period.requests(),
                latency(result, result.requests(), LatencyFigures::p50),
                period.p99(),
                period.unavailable(),
                period);
    }

    /** Returns one row for several periods. Their percentiles cannot be combined. */
    static ImpactRow ofOthers(List<ImpactPeriod> periods) {
        return ofCounts(
                Format.count(periods.size(), "other period"),
                periods.stream().map(ImpactPeriod::requests).reduce(RequestCounts.NONE, RequestCounts::plus),
                periods.stream()
                        .flatMap(period -> Stream.ofNullable(period.unavailable()))
                        .max(Comparator.comparingLong(Measured::nanos))
                        .orElse(null));
    }

    static ImpactRow ofCounts(String title, RequestCounts requests, @Nullable Measured unavailable) {
        return new ImpactRow(title, "", requests, null, null, unavailable, null);
    }

    /** Returns the row of a zone's clients during the whole run. */
    static ImpactRow of(ZoneFigures zone, RunResult result) {
        return new ImpactRow(
                "whole run in zone " + zone.zone(),
                "",
                zone.requests().counts(),
                latency(result, zone.requests(), LatencyFigures::p50),
                latency(result, zone.requests(), LatencyFigures::p99),
                zone.longestOutage() == 0 ? null : result.impact().outage(zone.longestOutage()),
                null);
    }

    private static @Nullable Measured latency(
            RunResult result, RequestFigures requests, ToLongFunction<LatencyFigures> statistic) {
        return requests.latency(result.impact().operation())
                .map(latency -> result.impact().latency(latency.f(), statistic.applyAsLong(latency)))
                .orElse(null);
    }
}
