package dev.orrery.scenarios;

import dev.orrery.sim.fault.Trigger.Comparison;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;

/**
 * A limit on a metric of a run, such as {@code op-latency.p99 < 500ms}.
 *
 * @param metric the limited metric, with the name that the scenario uses
 * @param comparison the required relation of the measured value to the limit
 * @param limit the limit, in the metric's unit
 * @param limitText the limit, as written in the scenario
 */
public record Threshold(Metric metric, Comparison comparison, BigDecimal limit, String limitText) {

    /** The name for the latency of all operations together. */
    public static final String ALL_OPERATIONS = "op";

    /** The name for the time until an element of a set appears in every read. */
    public static final String STABLE = "stable";

    /** The name for 100% minus {@link MetricKind#ANSWERED}. */
    public static final String ERROR_RATE = "error-rate";

    /** The rows of a run's table that a threshold measures. */
    public enum During {
        ALL(""),
        /** The row without a fault. */
        NO_FAULT(" without faults"),
        /** The other rows together, which include the recovery from a fault. */
        FAULTS(" with faults");

        private final String words;

        During(String words) {
            this.words = words;
        }
    }

    /**
     * The part of a run that a threshold measures.
     *
     * @param zone the zone of the clients; empty for all clients
     * @param from the start time in virtual nanoseconds; negative for the end of the warm-up
     * @param until the end time in virtual nanoseconds; {@link Long#MAX_VALUE} for the end of the run
     */
    public record Part(String zone, long from, long until, During during) {
        /** The whole run after the warm-up. */
        public static final Part WHOLE = new Part("", -1, Long.MAX_VALUE);

        /** Creates a part with and without faults. */
        public Part(String zone, long from, long until) {
            this(zone, from, until, During.ALL);
        }

        /** Returns the same time for the clients of a zone. */
        public Part inZone(String other) {
            return new Part(other, from, until, during);
        }

        /** Returns a description, such as {@code  in zone a from 2s on}; empty for the whole run. */
        @Override
        public String toString() {
            return during.words
                    + (zone.isEmpty() ? "" : " in zone " + zone)
                    + (from < 0 ? "" : " from " + Durations.format(from))
                    + (until == Long.MAX_VALUE ? from < 0 ? "" : " on" : " until " + Durations.format(until));
        }
    }

    /** Converts a value of the metric's kind to the value that this threshold limits, or back. Only an error rate differs. */
    public BigDecimal convert(BigDecimal value) {
        return metric.kind() == MetricKind.ANSWERED && metric.name().endsWith(ERROR_RATE)
                ? BigDecimal.valueOf(100).subtract(value)
                : value;
    }

    /** Returns whether a measured value, in the metric's unit, is within the limit. */
    public boolean holds(BigDecimal measured) {
        int order = measured.compareTo(limit);
        return switch (comparison) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case MORE -> order > 0;
            case AT_LEAST -> order >= 0;
        };
    }

    /** Returns whether this is an upper limit, which only larger values violate. */
    public boolean isUpperLimit() {
        return comparison == Comparison.LESS || comparison == Comparison.AT_MOST;
    }

    /** Returns whether the limit holds however bad its metric gets, as {@code unavailable > 1s} does. */
    public boolean expectsHarm() {
        int direction = metric.kind().judge(1);
        return direction != 0 && holds(convert(direction > 0 ? BigDecimal.ZERO : BigDecimal.valueOf(Long.MAX_VALUE)));
    }

    /** Returns the comparison and the limit as written in the scenario, such as {@code < 500ms}. */
    public String bound() {
        return comparison.sign() + " " + limitText;
    }

    /** Returns this limit for another period, in the scenario's nanoseconds. */
    public Threshold during(long from, long until) {
        return on(metric.in(
                new Part(metric.part().zone(), from, until, metric.part().during())));
    }

    /** Returns this limit for another metric. */
    public Threshold on(Metric other) {
        return other.limited(comparison, limit, limitText);
    }
}
