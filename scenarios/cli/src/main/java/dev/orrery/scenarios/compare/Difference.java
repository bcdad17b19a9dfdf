package dev.orrery.scenarios.compare;

import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.result.Measured;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/**
 * The difference between a variant and its baseline in one metric.
 *
 * @param baseline the baseline's mean over the seeds in which both have the metric
 * @param variant the variant's mean over these seeds
 * @param usual the rank that the metric has for these variants, whatever the size of the difference
 * @param better 1 if more of the metric is better, -1 if less is, and otherwise 0
 */
public record Difference(
        ComparedMeasure measure,
        Measured baseline,
        Measured variant,
        PairedDifference figures,
        Certainty certainty,
        Rank usual,
        int better) {
    /** The significance level. */
    static final double MAX_CHANCE = 0.05;

    /** The certainty of a difference. */
    public enum Certainty {
        /** The metric is a lower bound that shows no difference, so the true difference is unknown. */
        CUT_SHORT,
        /** All figures are equal. */
        EQUAL,
        /** Chance alone often leads to such a difference. */
        NOT_FOUND,
        /** Chance alone rarely leads to such a difference, but may well do so in one of so many measures. */
        POSSIBLE,
        /** All seeds gave the same run, which differs. So nothing is random, and many seeds say no more than one. */
        ONE_RUN,
        /** Chance alone hardly ever leads to such a difference, even in one of so many measures. */
        FOUND
    }

    /** Compares the runs of two variants, without regard to other metrics; empty if no seed has the metric in both. */
    static Optional<Difference> of(ComparedMeasure measure, VariantRuns baseline, VariantRuns variant, Limits limits) {
        List<Measured> before = baseline.valuesSharedWith(variant, measure);
        List<Measured> after = variant.valuesSharedWith(baseline, measure);
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Measured from = Measured.mean(before).orElseThrow();
        Measured to = Measured.mean(after).orElseThrow();
        PairedDifference figures = PairedDifference.of(numbers(before), numbers(after), measure.name());
        Certainty certainty = figures.differs() ? Certainty.NOT_FOUND : Certainty.EQUAL;
        boolean hasDirection = figures.difference() != 0;
        if (from.atLeast() || to.atLeast()) {
            // A lower bound can show which value is larger in a seed, but not by how much.
            List<Measured> lower = figures.difference() > 0 ? before : after;
            List<Measured> higher = figures.difference() > 0 ? after : before;
            double[] signs = IntStream.range(0, lower.size())
                    .mapToDouble(seed -> support(lower.get(seed), higher.get(seed)))
                    .toArray();
            hasDirection &= Arrays.stream(signs).sum() > 0;
            figures = figures.withChance(
                    hasDirection
                            ? PairedDifference.of(new double[signs.length], signs, measure.name())
                                    .chance()
                            : 1);
            certainty = Certainty.CUT_SHORT;
        }
        if (hasDirection && baseline.isOneRun() && variant.isOneRun()) {
            figures = figures.withChance(1);
            certainty = measure.kind().isShareOfRuns() ? Certainty.FOUND : Certainty.ONE_RUN;
        } else if (figures.chance() <= MAX_CHANCE) {
            certainty = Certainty.POSSIBLE;
        }
        Difference difference = new Difference(
                measure,
                from,
                to,
                figures,
                certainty,
                limits.rank(measure, baseline.variant(), variant.variant()),
                limits.direction(measure));
        return Optional.of(hasDirection && difference.isCounterexample() ? difference.found() : difference);
    }

    /** Returns 1 if a value is certainly the lower one, -1 if it may exceed an exact other value, and otherwise 0. */
    private static int support(Measured lower, Measured higher) {
        return lower.isBelow(higher) ? 1 : !higher.atLeast() && (lower.atLeast() || higher.isBelow(lower)) ? -1 : 0;
    }

    private static double[] numbers(List<Measured> values) {
        return values.stream().mapToDouble(each -> each.value().doubleValue()).toArray();
    }

    /** Returns whether only one side broke a check. One such run is proof, however rare it is. */
    boolean isCounterexample() {
        return measure.kind() == ComparedMeasure.Kind.CHECK
                && baseline.value().signum() != variant.value().signum();
    }

    Difference found() {
        return new Difference(measure, baseline, variant, figures, Certainty.FOUND, usual, better);
    }

    boolean isCertain() {
        return certainty == Certainty.FOUND || certainty == Certainty.ONE_RUN;
    }

    boolean hasLowerBound() {
        return baseline.atLeast() || variant.atLeast();
    }

    /** Returns 1 if the variant's mean is better, -1 if it is worse, and otherwise 0. */
    int direction() {
        return (int) Math.signum(figures.difference()) * better;
    }

    /** Returns the size of the difference as a fraction of the larger value. */
    double change() {
        return Math.abs(figures.difference()) / Math.max(figures.baseline(), figures.variant());
    }

    /** Describes the variant's value, such as {@code p99 104ms instead of >=1s}. */
    String phrase() {
        if (measure.kind().isShareOfRuns()) {
            return measure.name() + " in " + variant.marked(Format.count(seeds(variant), "seed")) + " instead of "
                    + baseline.marked(Format.count(seeds(baseline)));
        }
        return measure.label() + " " + measure.cell(variant) + " instead of " + measure.cell(baseline);
    }

    private long seeds(Measured percent) {
        return Math.round(percent.value().doubleValue() * figures.seeds() / 100);
    }

    /** Returns the result in words, such as {@code better} or {@code no difference found}. */
    public String words() {
        String word =
                direction() > 0 ? "better" : direction() < 0 ? "worse" : figures.difference() > 0 ? "more" : "fewer";
        return switch (certainty) {
            case CUT_SHORT -> "cannot be compared";
            case EQUAL -> "equal";
            case NOT_FOUND -> figures.excludesZero() ? VariantResult.TOO_FEW_SEEDS : "no difference found";
            case POSSIBLE -> "perhaps " + word;
            case ONE_RUN -> word + " in this run";
            case FOUND -> word;
        };
    }

    /** Returns the cells for a table of metrics. The difference is in percent of the baseline where that is usual. */
    List<String> row() {
        boolean isRelative = measure.isRelative() && figures.baseline() != 0;
        DoubleFunction<String> text = isRelative ? ComparedMeasure::formatShare : measure::formatDifference;
        PairedDifference.Interval interval = isRelative ? figures.relative() : figures.interval();
        return List.of(
                measure.name(),
                words(),
                measure.detail(baseline),
                measure.detail(variant),
                hasLowerBound() ? "-" : text.apply(figures.difference() / (isRelative ? figures.baseline() : 1)),
                hasLowerBound() ? "-" : text.apply(interval.low()) + " … " + text.apply(interval.high()));
    }
}
