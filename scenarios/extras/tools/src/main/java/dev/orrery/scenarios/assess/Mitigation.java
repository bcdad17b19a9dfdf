package dev.orrery.scenarios.assess;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A remedy with its gains and its costs.
 *
 * @param effects the noticeable differences, in the order of the failure modes
 */
public record Mitigation(Remedy remedy, List<Effect> effects) {
    /** The ratio of the smaller value to the larger value below which a difference is reported. */
    private static final double CLEARLY_LESS = 0.8;

    /** The smallest change of an outage that is reported, in nanoseconds. */
    private static final double MIN_OUTAGE_CHANGE = 1e8;

    /** The metrics that a remedy can change. */
    public enum Metric {
        GUARANTEES,
        WRITES_LOST,
        OUTAGE,
        FAILOVERS,
        LATENCY,
        ERRORS
    }

    /** The change of one metric in one failure mode. */
    public record Effect(Finding without, Finding with, Metric metric, boolean isGain) {}

    /** Copies the list. */
    public Mitigation {
        effects = List.copyOf(effects);
    }

    /** Returns the gains or the costs. */
    public List<Effect> effects(boolean gains) {
        return effects.stream().filter(effect -> effect.isGain() == gains).toList();
    }

    /** Returns whether the remedy causes an outage or errors without any fault. */
    boolean disrupts(Finding baseline) {
        return effects(false).stream()
                .anyMatch(cost -> cost.without().equals(baseline)
                        && (cost.metric() == Metric.OUTAGE || cost.metric() == Metric.ERRORS));
    }

    /**
     * Returns the differences that a remedy makes in a failure mode. A gain must be consistent across the seeds. A cost need not be, so that a rare
     * cost is not hidden.
     *
     * @param hasImpact whether the failure mode affects clients without the remedy; otherwise there is nothing to gain
     * @param judgesLatency whether latency may count as a cost. A cost that the baseline shows is not repeated for each failure mode
     */
    static List<Effect> between(Finding without, Finding with, boolean hasImpact, boolean judgesLatency) {
        Pair pair = new Pair(without, with, hasImpact, new ArrayList<>());
        pair.add(
                Metric.GUARANTEES,
                with.failures().isEmpty()
                        && pair.isLess(sample -> sample.violations().isEmpty() ? 0 : 1, 0),
                !without.broken().containsAll(with.broken()));
        pair.add(Metric.WRITES_LOST, pair.isLess(Sample::lost, 0), pair.isMore(Sample::lost, 0));
        double worstBefore = without.worst(Sample::outage);
        pair.add(
                Metric.OUTAGE,
                pair.isLess(Sample::outage, MIN_OUTAGE_CHANGE),
                pair.isMore(Sample::outage, Finding.NOTICEABLE)
                        || with.worst(Sample::outage) > 2 * worstBefore + Finding.NOTICEABLE);
        // A failover during a long fault is what the cluster is for.
        pair.add(
                Metric.FAILOVERS,
                false,
                without.mode().faultEnd() == 0
                        && 3 * (with.failovers() - without.failovers())
                                >= with.samples().size());
        // Latency and errors follow the outage, so they add nothing if that has changed.
        if (pair.effects.isEmpty()) {
            // During an outage, a lower latency only means that clients give up sooner.
            pair.add(
                    Metric.LATENCY,
                    worstBefore < Finding.NOTICEABLE && pair.isLess(Sample::latency, 0),
                    judgesLatency && pair.isMore(Sample::latency, 0));
            pair.add(Metric.ERRORS, pair.isLess(Sample::errors, 1), pair.isMore(Sample::errors, 1));
        }
        return pair.effects;
    }

    /** The runs of a failure mode without and with a remedy, which have the same seeds. */
    private record Pair(Finding without, Finding with, boolean hasImpact, List<Effect> effects) {
        void add(Metric metric, boolean isGain, boolean isCost) {
            if (isCost || (isGain && hasImpact)) {
                effects.add(new Effect(without, with, metric, !isCost));
            }
        }

        boolean isMore(ToDoubleFunction<Sample> metric, double minimum) {
            return isClearlyLess(without.mean(metric), with.mean(metric), minimum);
        }

        boolean isLess(ToDoubleFunction<Sample> metric, double minimum) {
            int runs = with.samples().size();
            double gain = without.mean(metric) - with.mean(metric);
            double squares = 0;
            for (int i = 0; i < runs; i++) {
                double deviation = metric.applyAsDouble(without.samples().get(i))
                        - metric.applyAsDouble(with.samples().get(i))
                        - gain;
                squares += deviation * deviation;
            }
            double standardError = Math.sqrt(squares / Math.max(1, runs - 1) / runs);
            return isClearlyLess(with.mean(metric), without.mean(metric), minimum) && gain > 2 * standardError;
        }

        private static boolean isClearlyLess(double less, double more, double minimum) {
            return less < CLEARLY_LESS * more && more - less > minimum;
        }
    }
}
