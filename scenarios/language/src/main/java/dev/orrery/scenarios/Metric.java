package dev.orrery.scenarios;

import dev.orrery.scenarios.Threshold.Part;
import dev.orrery.sim.fault.Trigger.Comparison;
import dev.orrery.sim.request.LatencyDistribution;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry of the catalogue, with the details that make it one number: {@code read-latency.p99 in zone a}.
 *
 * @param f for a latency: the operation, {@link Threshold#ALL_OPERATIONS} or {@link Threshold#STABLE}
 */
public record Metric(String name, MetricKind kind, String f, Part part) {
    /** The part of a latency's name between the operation and the statistic. */
    static final String LATENCY = "-latency.";

    /** Returns a metric of the whole run. For a percentile, this is the p99. */
    public static Metric of(MetricKind kind) {
        return new Metric(kind.example(), kind, Threshold.ALL_OPERATIONS, Part.WHOLE);
    }

    /** Returns the number of times that a system reports an event in the whole run. */
    public static Metric ofEvent(String event) {
        return new Metric(event, MetricKind.EVENT, Threshold.ALL_OPERATIONS, Part.WHOLE);
    }

    /** Returns the usual metrics of a catalogue entry: three for a percentile, and otherwise one. */
    public static List<Metric> usual(MetricKind kind, String f, Part part) {
        return (kind == MetricKind.PERCENTILE ? Stream.of("p50", "p99", "p999") : Stream.of(kind.word()))
                .map(word -> new Metric(kind.isLatency() ? f + LATENCY + word : word, kind, f, part))
                .toList();
    }

    /** Returns the operation in the name of a latency. */
    public static String operationIn(String latency) {
        String name = MetricKind.standardName(latency);
        return name.substring(0, name.indexOf(LATENCY));
    }

    /** Returns the name, followed by the measured part unless that is the whole run. */
    public String label() {
        return name + part;
    }

    /** Returns the catalogue's entry for a {@link #label}; empty for an event. */
    public static Optional<MetricKind> kindOf(String label) {
        return MetricKind.named(label.split(" ", 2)[0]);
    }

    /** Returns this metric for another part of the run. */
    public Metric in(Part other) {
        return new Metric(name, kind, f, other);
    }

    /** Returns a threshold for this metric, whose limit is in the metric's unit. */
    public Threshold limited(Comparison comparison, BigDecimal limit, String limitText) {
        return new Threshold(this, comparison, limit, limitText);
    }

    /** Returns the percentile as a fraction from 0 to 1, for example 0.95 for {@code op-latency.p95}. */
    public BigDecimal quantile() {
        String standard = MetricKind.standardName(name);
        return kind == MetricKind.MAX
                ? BigDecimal.ONE
                : new BigDecimal("0." + standard.substring(standard.lastIndexOf(".p") + 2));
    }

    /** Returns this metric under the name that results list it by, such as {@code answered} for {@code error-rate}. */
    public Metric standard() {
        boolean isShort = kind.isLatency() || kind.isBalance();
        return new Metric(kind.isShare() ? kind.word() : isShort ? MetricKind.standardName(name) : name, kind, f, part);
    }

    /** Returns the value of a latency metric; empty if there are no latencies. */
    public Optional<BigDecimal> statistic(LatencyDistribution latencies) {
        if (latencies.count() == 0) {
            return Optional.empty();
        }
        long nanos = kind == MetricKind.MEAN
                ? latencies.mean()
                : latencies.quantile(quantile().doubleValue());
        return Optional.of(BigDecimal.valueOf(nanos));
    }
}
