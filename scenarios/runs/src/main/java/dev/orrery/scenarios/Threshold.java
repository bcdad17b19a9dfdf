package dev.orrery.scenarios;

import static org.apiguardian.api.API.Status.EXPERIMENTAL;

import dev.orrery.sim.fault.Trigger.Comparison;
import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import org.apiguardian.api.API;

/**
 * A limit for a measured value of a run, such as {@code op-latency.p99 < 500ms}.
 *
 * @param name the name of the measured value, as in the scenario
 * @param measure the kind of value
 * @param f for a latency: the operation, {@link #ALL_OPERATIONS} or {@link #STABLE}
 * @param comparison the required relation of the measured value to the limit
 * @param limit the limit, in the unit of the measure
 * @param limitText the limit, as in the scenario
 * @param part the operations and the time that are measured
 */
@API(status = EXPERIMENTAL, since = "0.3.0")
public record Threshold(
        String name, Measure measure, String f, Comparison comparison, BigDecimal limit, String limitText, Part part) {

    /** The name for the latency of all operations together. */
    public static final String ALL_OPERATIONS = "op";

    /** The name for the time until an element of a set is in every read. */
    public static final String STABLE = "stable";

    /**
     * A part of a run.
     *
     * @param zone the zone of the clients; empty for all clients
     * @param from the virtual time of its beginning in nanoseconds; negative for the end of the warm-up
     * @param until the virtual time of its end in nanoseconds; {@link Long#MAX_VALUE} for the end of the run
     */
    @API(status = EXPERIMENTAL, since = "0.3.0")
    public record Part(String zone, long from, long until) {
        /** The whole run after the warm-up. */
        public static final Part WHOLE = new Part("", -1, Long.MAX_VALUE);

        /** Returns a description, such as {@code  in zone a from 2s on}; empty for the whole run. */
        @Override
        public String toString() {
            return (zone.isEmpty() ? "" : " in zone " + zone)
                    + (from < 0 ? "" : " from " + Durations.format(from))
                    + (until == Long.MAX_VALUE ? from < 0 ? "" : " on" : " until " + Durations.format(until));
        }
    }

    /** Returns the name in results: that of the measured value, with the part of the run if it is not the whole. */
    public String label() {
        return name + part;
    }

    /** Returns the share of operations that a percentile names, from 0 to 1: 0.95 for {@code op-latency.p95}. */
    public BigDecimal quantile() {
        String digits = name.substring(name.lastIndexOf(".p") + 2);
        return new BigDecimal("0." + digits);
    }

    /** Returns whether a measured value, in the unit of the measure, is within the limit. */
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

    /** Returns whether greater values than the limit are violations, and smaller ones are not. */
    public boolean isUpperLimit() {
        return comparison == Comparison.LESS || comparison == Comparison.AT_MOST;
    }

    /** Returns comparison and limit as in the scenario, such as {@code < 500ms}. */
    public String bound() {
        return comparison.sign() + " " + limitText;
    }
}
