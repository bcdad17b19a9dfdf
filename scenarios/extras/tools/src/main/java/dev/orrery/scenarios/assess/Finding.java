package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.result.Verdict;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * The runs of one failure mode. A metric is NaN if no run measured it.
 *
 * @param samples the runs, ordered by seed; empty if the failure mode was not run
 */
public record Finding(FailureMode mode, List<Sample> samples) {
    /** The shortest outage that counts as an impact, in nanoseconds. */
    static final double NOTICEABLE = 5e8;

    /** The factor by which latency must grow to count as an impact. */
    private static final double MUCH_SLOWER = 10;

    /** Copies the list. */
    public Finding {
        samples = List.copyOf(samples);
    }

    private DoubleStream values(ToDoubleFunction<Sample> metric) {
        return samples.stream().mapToDouble(metric).filter(value -> !Double.isNaN(value));
    }

    /** Returns the mean of a metric. */
    public double mean(ToDoubleFunction<Sample> metric) {
        return values(metric).average().orElse(Double.NaN);
    }

    /** Returns the maximum of a metric. */
    public double worst(ToDoubleFunction<Sample> metric) {
        return values(metric).max().orElse(Double.NaN);
    }

    /** Returns the number of runs in which the outage lasted until the fault ended. */
    public long stuck() {
        return samples.stream().filter(Sample::isStuck).count();
    }

    /** Returns the percentage of errors beyond the baseline's, which include compare-and-set operations that found another value. */
    public double errorsBeyond(Finding baseline) {
        return Math.max(0, mean(Sample::errors) - baseline.mean(Sample::errors));
    }

    /** Returns the number of runs in which another server became the leader. */
    public long failovers() {
        return samples.stream().filter(Sample::failedOver).count();
    }

    /** Returns the runs that failed a check or missed a threshold. */
    public List<Sample> failures() {
        return samples.stream()
                .filter(sample -> sample.verdict() == Verdict.FAIL)
                .toList();
    }

    /** Returns the checks and thresholds that failed in any run. */
    public List<String> broken() {
        return samples.stream()
                .flatMap(sample -> sample.violations().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns whether no run failed, but some run had no verdict. */
    public boolean isInconclusive() {
        return failures().isEmpty() && samples.stream().anyMatch(sample -> sample.verdict() == Verdict.INCONCLUSIVE);
    }

    /** Returns whether clients fare noticeably worse than in the baseline, in any run. */
    public boolean hasImpact(Finding baseline) {
        return worst(Sample::outage) >= Math.max(NOTICEABLE, 2 * baseline.worst(Sample::outage))
                || worst(Sample::lost) > 0
                || mean(Sample::latency) >= MUCH_SLOWER * baseline.mean(Sample::latency)
                || errorsBeyond(baseline) >= 1
                || !failures().isEmpty();
    }
}
