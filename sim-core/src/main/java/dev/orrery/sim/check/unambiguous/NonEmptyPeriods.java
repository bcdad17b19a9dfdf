package dev.orrery.sim.check.unambiguous;

import dev.orrery.sim.collection.Bisection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The periods in which a collection certainly contains something. A value is certainly present from the return of the operation
 * that added it to the invocation of the one that removed it. A collection found empty was so at a moment outside of all these
 * periods.
 *
 * <p>Moments are gaps between events: gap g lies directly before the event at position g. An operation that is invoked at
 * position i and returns at position r takes effect in one of the gaps i + 1 to r.
 */
final class NonEmptyPeriods {
    /** The result if no gap is free. */
    static final int NONE = -1;

    /** The periods in the order of their beginnings. */
    private final Period[] periods;

    /** For each period, the latest end of the periods up to it. */
    private final int[] latestEnd;

    /** The presence of one value in the gaps {@code from + 1} to {@code to}. */
    private record Period(int value, int from, int to) {}

    /** Collects the values v for which {@code from[v]} is less than {@code to[v]}; v is present in the gaps between. */
    NonEmptyPeriods(int[] values, int[] from, int[] to) {
        periods = Arrays.stream(values)
                .filter(value -> from[value] < to[value])
                .mapToObj(value -> new Period(value, from[value], to[value]))
                .sorted((one, other) -> Integer.compare(one.from(), other.from()))
                .toArray(Period[]::new);
        latestEnd = new int[periods.length];
        for (int i = 0; i < periods.length; i++) {
            latestEnd[i] = Math.max(periods[i].to(), i == 0 ? -1 : latestEnd[i - 1]);
        }
    }

    /** The first gap in a range in which no value is certainly present, or {@link #NONE}. */
    int firstFree(int first, int last) {
        int gap = first;
        while (gap <= last) {
            int before = countBegunBefore(gap);
            if (before == 0 || latestEnd[before - 1] < gap) {
                return gap;
            }
            gap = latestEnd[before - 1] + 1;
        }
        return NONE;
    }

    /** A few values of which at least one is certainly present in each gap of a range without a free gap. */
    List<Integer> cover(int first, int last) {
        List<Integer> cover = new ArrayList<>();
        int gap = first;
        while (gap <= last) {
            int best = countBegunBefore(gap) - 1;
            while (periods[best].to() != latestEnd[best]) {
                best--;
            }
            cover.add(periods[best].value());
            gap = periods[best].to() + 1;
        }
        return cover;
    }

    /** The number of periods that begin before this gap. */
    private int countBegunBefore(int gap) {
        return Bisection.first(periods.length, i -> periods[i].from() >= gap);
    }
}
