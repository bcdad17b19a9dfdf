package dev.orrery.sim.collection;

import java.util.function.IntPredicate;

/** Binary search by a condition on indices. */
public final class Bisection {
    private Bisection() {}

    /**
     * Returns the first index below {@code size} that matches, or {@code size} if there is none. All indices after a matching index must
     * match too.
     */
    public static int first(int size, IntPredicate matches) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (matches.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
