package dev.orrery.scenarios.study.trials;

/**
 * A measured share with its 95 % confidence interval (Wilson, JASA 1927), which is also valid for small samples and rare
 * events.
 *
 * @param share the measured share, from 0 to 1
 * @param low the lower bound
 * @param high the upper bound
 */
public record ConfidenceInterval(double share, double low, double high) {
    /** The quantile of the standard normal distribution: 95 % of its values are between -Z and Z. */
    private static final double Z = 1.959964;

    /** Returns the interval for a number of successes in at least one trial. */
    public static ConfidenceInterval of(long successes, long trials) {
        double share = (double) successes / trials;
        double scale = 1 + Z * Z / trials;
        double centre = (share + Z * Z / (2 * trials)) / scale;
        double half = Z / scale * StrictMath.sqrt(share * (1 - share) / trials + Z * Z / (4.0 * trials * trials));
        return new ConfidenceInterval(share, Math.max(0, centre - half), Math.min(1, centre + half));
    }

    /** Whether a value is in the interval. */
    public boolean covers(double truth) {
        return low <= truth && truth <= high;
    }
}
