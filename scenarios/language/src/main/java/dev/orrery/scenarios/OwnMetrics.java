package dev.orrery.scenarios;

import dev.orrery.sim.metrics.Counter;
import dev.orrery.sim.metrics.Gauge;
import dev.orrery.sim.metrics.Metrics;
import dev.orrery.sim.system.SystemProvider;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * The statistics of the metrics that a user's system records with {@code Host.metrics}, such as {@code commit-lag.p99}. They cover all
 * labels, and the time until the scenario's duration.
 */
public record OwnMetrics(Metrics recorded, long endNanos) {
    /** The regular expression for a metric's name and statistic. */
    public static final String NAME = "[A-Za-z][A-Za-z0-9_.-]*\\.(p[0-9]{2,9}|max|mean|total)";

    /** Returns whether a system is a user's, whose metrics are known only after a run. */
    public static boolean existIn(SystemProvider system) {
        return !system.getClass().getName().matches("dev\\.orrery\\.(?!junit\\.).*");
    }

    /** Returns the main statistics of each recorded metric, without the simulator's counters. */
    public List<Metric> usual() {
        return Stream.of(
                        usual(recorded.counters(), MetricKind.OWN_NUMBER, "total")
                                .filter(each -> !each.name().startsWith("disk-")),
                        usual(recorded.gauges(), MetricKind.OWN_NUMBER, "mean", "max"),
                        usual(recorded.histograms(), MetricKind.OWN_DURATION, "p50", "p99"))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    private static Stream<Metric> usual(Map<Metrics.Key, ?> metrics, MetricKind kind, String... statistics) {
        return metrics.keySet().stream()
                .flatMap(key -> Stream.of(statistics).map(statistic -> key.name() + "." + statistic))
                .filter(name -> name.matches(NAME))
                .map(name -> new Metric(name, kind, Threshold.ALL_OPERATIONS, Threshold.Part.WHOLE));
    }

    /** Returns a statistic; empty if the system recorded no metric that has it. */
    public Optional<BigDecimal> value(Metric metric) {
        String name = nameOf(metric);
        Metrics merged = new Metrics();
        named(recorded.histograms(), name)
                .forEach(each -> merged.histogram(name, "").add(each));
        Optional<Histogram> samples =
                merged.histograms().values().stream().findFirst().filter(all -> all.getTotalCount() > 0);
        Stream<Gauge> gauges = named(recorded.gauges(), name).filter(gauge -> gauge.points() > 0);
        return switch (metric.name().substring(name.length() + 1).replaceFirst("^p100+$", "max")) {
            case "total" ->
                named(recorded.counters(), name)
                        .map(Counter::value)
                        .reduce(Long::sum)
                        .map(BigDecimal::valueOf);
            case "max" ->
                samples.map(Histogram::getMaxValue)
                        .or(() -> gauges.map(Gauge::highest).max(Long::compare))
                        .map(BigDecimal::valueOf);
            case "mean" ->
                samples.map(Histogram::getMean)
                        .or(() -> gauges.mapToDouble(gauge -> gauge.mean(endNanos)).average().stream()
                                .boxed()
                                .findFirst())
                        .map(mean -> new BigDecimal(mean).round(MathContext.DECIMAL64));
            default ->
                samples.map(all -> BigDecimal.valueOf(all.getValueAtPercentile(
                        metric.quantile().movePointRight(2).doubleValue())));
        };
    }

    /** Returns the distance by which the rounding of a histogram may have moved a statistic; 0 if it is exact. */
    public long rounding(Metric metric, BigDecimal value) {
        return named(recorded.histograms(), nameOf(metric))
                .mapToLong(samples -> samples.sizeOfEquivalentValueRange(value.longValue()) - 1)
                .reduce(0, Math::max);
    }

    private static String nameOf(Metric metric) {
        return metric.name().substring(0, metric.name().lastIndexOf('.'));
    }

    private static <T> Stream<T> named(Map<Metrics.Key, T> metrics, String name) {
        return metrics.entrySet().stream()
                .filter(each -> each.getKey().name().equals(name))
                .map(Map.Entry::getValue);
    }
}
