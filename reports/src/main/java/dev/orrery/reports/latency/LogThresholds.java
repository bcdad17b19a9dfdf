package dev.orrery.reports.latency;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.language.keys.ThresholdOption;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.ThresholdResult;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Limits on the metrics of a log, with the names that they have in scenarios. */
public final class LogThresholds {
    static final String SERVER_ERRORS = "failed.5xx";

    /** The metrics that need nothing but requests. */
    private static final List<MetricKind> METRICS = MetricKind.LIMITED.stream()
            .filter(measure -> measure.isLatency() || measure.isShare() || measure == MetricKind.THROUGHPUT)
            .toList();

    private LogThresholds() {}

    /**
     * Parses a limit such as {@code p99<500ms}, {@code failed<1%} or {@code GET /cart:p99<1s}.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static Threshold parse(String text) {
        ThresholdOption option = ThresholdOption.parse(text);
        return option.threshold(kindOf(option));
    }

    static MetricKind kindOf(ThresholdOption option) {
        return MetricKind.named(option.name().equals(SERVER_ERRORS) ? "failed" : option.name())
                .filter(kind -> METRICS.contains(kind) || kind == MetricKind.UNAVAILABLE)
                .orElseThrow(() -> new IllegalArgumentException("a log has no metric '" + option.name()
                        + "'. The metrics are "
                        + METRICS.stream().map(MetricKind::word).collect(Collectors.joining(", ")) + ", "
                        + Threshold.ERROR_RATE + ", " + SERVER_ERRORS + " and other percentiles"));
    }

    /** Returns a threshold whose scope is one of some zones as a limit on that zone, and any other threshold unchanged. */
    static Threshold inZones(Threshold threshold, Set<String> zones) {
        Metric scoped = threshold.metric();
        String zone = scoped.f();
        if (!zones.contains(zone) || !scoped.name().startsWith(zone + ":")) {
            return threshold;
        }
        String name = scoped.name().substring(zone.length() + 1);
        String operation = scoped.kind().isLatency() ? Metric.operationIn(name) : Threshold.ALL_OPERATIONS;
        return new Metric(name, scoped.kind(), operation, Threshold.Part.WHOLE.inZone(zone))
                .limited(threshold.comparison(), threshold.limit(), threshold.limitText());
    }

    /** Judges a threshold, given the values of each zone in which a run's limits have to hold. */
    static RunResult.Threshold check(Threshold threshold, LogAnalysis log, Map<String, ZoneValues> zones) {
        Metric metric = threshold.metric();
        String zone = metric.part().zone();
        ThresholdResult result = zone.isEmpty()
                ? checkAll(threshold, new LogValues(log), zones)
                : Optional.ofNullable(zones.get(zone))
                        .flatMap(values -> values.of(metric))
                        .map(found -> ThresholdResult.of(threshold, found, Map.of()))
                        .orElseGet(() -> ThresholdResult.unmeasured(threshold, "nothing to measure"));
        return result.threshold();
    }

    private static ThresholdResult checkAll(Threshold threshold, LogValues values, Map<String, ZoneValues> zones) {
        Metric metric = threshold.metric();
        // As in a run, a single zone's outage counts, also for a limit that expects harm.
        Stream<Measured> ofZones = zones.values().stream()
                .filter(_ -> metric.kind() == MetricKind.UNAVAILABLE && threshold.expectsHarm())
                .flatMap(own -> own.of(metric).stream());
        Optional<Measured> found =
                Stream.concat(values.of(metric).stream(), ofZones).max(Comparator.comparing(Measured::value));
        if (found.isEmpty()) {
            return ThresholdResult.unmeasured(threshold, values.whyAbsent(metric));
        }
        Map<String, Measured> byZone = new LinkedHashMap<>();
        if (metric.kind() != MetricKind.THROUGHPUT && !threshold.expectsHarm()) {
            zones.forEach(
                    (zone, own) -> own.orWorseThan(found.get(), metric).ifPresent(value -> byZone.put(zone, value)));
        }
        return ThresholdResult.of(threshold, found.get(), byZone);
    }
}
