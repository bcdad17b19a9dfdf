package dev.orrery.scenarios.result;

import dev.orrery.scenarios.Threshold;
import dev.orrery.sim.check.Fact;
import java.util.List;
import java.util.Map;

/**
 * The requests of a run in each stretch of time between the starts and ends of its faults.
 *
 * @param operation the operation whose latency the periods show: {@value LatencyFigures#ALL}, or the acquisition of a lock
 * @param periods the time without a fault, and then the stretches and the faults without effect, by start time; empty if the run has no requests
 * @param atLeastFrom by operation, the latency in nanoseconds from which its statistics are lower bounds
 * @param openOutages the lengths in nanoseconds of the outages whose start or end no client saw
 * @param slowFrom the latency in nanoseconds from which a request is slow
 * @param facts what the system and its nodes recorded, by start time; empty in a sweep
 */
public record ImpactTable(
        String operation,
        List<ImpactPeriod> periods,
        Map<String, Long> atLeastFrom,
        List<Long> openOutages,
        long slowFrom,
        List<Fact> facts) {
    /** The table of a result that did not record the impact. */
    public static final ImpactTable NONE =
            new ImpactTable(LatencyFigures.ALL, List.of(), Map.of(), List.of(), 0, List.of());

    /** Returns a latency percentile of an operation, marked as a lower bound if it depends on a request that was cut short. */
    public Measured latency(String name, long nanos) {
        return new Measured(
                nanos,
                nanos
                        >= atLeastFrom.getOrDefault(
                                name.equals(Threshold.ALL_OPERATIONS) ? LatencyFigures.ALL : name, Long.MAX_VALUE));
    }

    /** Returns the length of an outage, marked as a lower bound if it may have lasted longer. */
    public Measured outage(long nanos) {
        return new Measured(nanos, openOutages.contains(nanos));
    }

    /** Returns the heading of a latency statistic, such as {@code acquire p99}. */
    public String heading(String statistic) {
        return operation.equals(LatencyFigures.ALL) ? statistic : operation + " " + statistic;
    }
}
