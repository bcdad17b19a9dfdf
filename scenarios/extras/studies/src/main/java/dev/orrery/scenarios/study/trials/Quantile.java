package dev.orrery.scenarios.study.trials;

import java.util.List;

/** Quantiles by the nearest-rank method, as for the latencies of runs: the result is always one of the values. */
public final class Quantile {
    /** The tolerance for rounding errors: 0.07 * 100 is slightly more than 7. */
    private static final double TOLERANCE = 1e-9;

    private Quantile() {}

    /**
     * Returns the smallest value that is at least as large as this share of all values.
     *
     * @param ascending the values in ascending order, at least one
     * @param share the share, more than 0 and at most 1
     */
    public static <T> T of(List<T> ascending, double share) {
        return ascending.get((int) Math.ceil(share * ascending.size() - TOLERANCE) - 1);
    }
}
