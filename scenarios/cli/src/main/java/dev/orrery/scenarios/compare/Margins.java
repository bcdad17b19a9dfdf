package dev.orrery.scenarios.compare;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The margins that variants have to their limits in their worst seeds. A variant is only as safe as its smallest margin. */
final class Margins {
    /** The smallest margin decides, and then the next. */
    private static final Comparator<VariantRuns> ORDER = Comparator.comparing(Margins::ascending, Arrays::compare);

    private Margins() {}

    /** Returns the variant with more margin than each of the others; empty if there is none. */
    static Optional<VariantRuns> most(List<VariantRuns> variants) {
        return variants.stream()
                .max(ORDER)
                .filter(best -> smallest(best).isPresent()
                        && variants.stream()
                                        .filter(other -> ORDER.compare(other, best) == 0)
                                        .count()
                                == 1);
    }

    /** Returns the threshold to which a variant has its smallest known margin. */
    static Optional<LimitResult> smallest(VariantRuns variant) {
        return variant.limits().stream()
                .filter(limit -> limit.margin().isPresent())
                .min(Comparator.comparingDouble(limit -> limit.margin().orElseThrow()));
    }

    private static double[] ascending(VariantRuns variant) {
        return variant.limits().stream()
                .mapToDouble(limit -> limit.margin()
                        .orElse(
                                switch (limit.verdict()) {
                                    case PASS -> Double.POSITIVE_INFINITY;
                                    case INCONCLUSIVE -> 0;
                                    case FAIL -> Double.NEGATIVE_INFINITY;
                                }))
                .sorted()
                .toArray();
    }
}
