package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import java.util.List;
import java.util.Optional;

/** The thresholds of all variants, which decide what matters most in a comparison. */
record Limits(List<Threshold> all) {
    static Limits of(List<Variant> variants) {
        return new Limits(variants.stream()
                .flatMap(variant -> variant.subject().scenario().thresholds().stream())
                .distinct()
                .toList());
    }

    /** Returns the name that a comparison has for a threshold's metric. */
    static String nameOf(Threshold limit) {
        return limit.metric().standard().label();
    }

    /** Returns whether a threshold states an objective. Others allow or require harm, or only make sure that an event occurred. */
    static boolean isObjective(Threshold limit) {
        return !limit.expectsHarm() && (limit.isUpperLimit() || limit.metric().kind() != MetricKind.EVENT);
    }

    /** Returns the direction in which the objectives want a metric; empty if there are none, or if they limit it on both sides. */
    private Optional<Integer> wanted(ComparedMeasure metric) {
        List<Integer> directions = all.stream()
                .filter(limit -> isObjective(limit) && nameOf(limit).equals(metric.name()))
                .map(Limits::direction)
                .distinct()
                .toList();
        return directions.size() == 1 ? Optional.of(directions.getFirst()) : Optional.empty();
    }

    /** Returns 1 if more of a metric is better, -1 if less is, and otherwise 0. */
    int direction(ComparedMeasure metric) {
        return wanted(metric).orElse(metric.judge(1));
    }

    /** Returns 1 if a limit asks for more of its metric, and otherwise -1. An error rate is measured as {@code answered}. */
    static int direction(Threshold limit) {
        int own = limit.metric().kind().judge(1);
        return own != 0 ? own : limit.isUpperLimit() ? -1 : 1;
    }

    /** Returns the rank of a metric between two variants. A difference that only repeats their inputs has none. */
    Rank rank(ComparedMeasure metric, Variant one, Variant other) {
        Scenario first = one.subject().scenario();
        Scenario second = other.subject().scenario();
        boolean repeatsLoad = metric.measure() == MetricKind.THROUGHPUT
                && !first.workload().load().equals(second.workload().load());
        if (repeatsLoad || (!haveOneDuration(one, other) && metric.kind() != ComparedMeasure.Kind.CHECK)) {
            return Rank.NONE;
        }
        return wanted(metric).isPresent() ? Rank.LIMITED : Rank.of(metric);
    }

    /** Returns whether two variants are equally long. A longer run spreads the same outage over more requests. */
    static boolean haveOneDuration(Variant one, Variant other) {
        return one.subject().scenario().duration() == other.subject().scenario().duration();
    }
}
