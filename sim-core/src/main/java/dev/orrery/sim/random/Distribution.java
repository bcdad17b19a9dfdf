package dev.orrery.sim.random;

/**
 * A probability distribution of durations, implemented as a quantile function of one random 64-bit input, called the draw.
 *
 * <p>The draw is unsigned: 0 gives the smallest value, 2<sup>63</sup> the median, and 2<sup>64</sup> - 1 the largest. A larger draw never
 * gives a smaller value, so the same draw is fast or slow in all distributions. Samples are computed with integer arithmetic only, and
 * lookup tables are built with {@link StrictMath}. The same draw therefore gives the same value on every machine.
 *
 * <p>Values range from 0 to 2<sup>63</sup> - 1. Distributions are immutable, and are equal if they have the same parameters. The caller
 * chooses the unit, but {@code toString} assumes nanoseconds.
 */
public sealed interface Distribution
        permits Distributions.Constant,
                Distributions.Uniform,
                Distributions.Normal,
                Distributions.Exponential,
                Distributions.Lognormal,
                Distributions.Pareto,
                Distributions.Bimodal,
                Distributions.Empirical,
                Percentiles {
    /** Returns the value for an unsigned 64-bit random input. */
    long sample(long draw);

    /** Returns a random value. Always consumes one value from the stream. */
    default long sample(RandomStream stream) {
        return sample(stream.next());
    }

    /**
     * Returns the mean over all inputs, rounded, at most 2<sup>63</sup> - 1, for reports. It ignores that the tail of a normal or
     * exponential distribution ends at 2<sup>63</sup> - 1.
     */
    long mean();

    /** Returns the distribution in the scenario language, such as {@code lognormal(median 1ms, p99 8ms)}. */
    @Override
    String toString();

    /**
     * Returns a distribution with a constant value.
     *
     * @throws IllegalArgumentException if it is negative
     */
    static Distribution constant(long value) {
        return new Distributions.Constant(value);
    }

    /**
     * Returns a uniform distribution between two bounds, both inclusive.
     *
     * @throws IllegalArgumentException if {@code min} is negative or above {@code max}
     */
    static Distribution uniform(long min, long max) {
        return new Distributions.Uniform(min, max);
    }

    /**
     * Returns a normal distribution in which negative values are replaced by 0. {@link #mean()} accounts for this, so it may exceed the
     * given mean.
     *
     * @param mean mean of the normal distribution, at least 0
     * @param stddev standard deviation, at least 0
     * @throws IllegalArgumentException if either argument is negative
     */
    static Distribution normal(long mean, long stddev) {
        return new Distributions.Normal(mean, stddev);
    }

    /**
     * Returns an exponential distribution: the time between events with a constant rate. The largest value is 45 times the mean.
     *
     * @throws IllegalArgumentException if the mean is negative
     */
    static Distribution exponential(long mean) {
        return new Distributions.Exponential(mean);
    }

    /**
     * Returns a lognormal distribution, the usual shape of latencies: most values near the median, and a long tail.
     *
     * @param median median, at least 1
     * @param p99 99th percentile, at least the median
     * @throws IllegalArgumentException if an argument is out of range
     */
    static Distribution lognormal(long median, long p99) {
        return Distributions.Lognormal.of(median, p99);
    }

    /**
     * Returns a Pareto distribution: the fraction of values above x is (min / x)<sup>alpha</sup>. With an alpha of 1 or less its
     * theoretical mean is infinite; {@link #mean()} returns the mean over all 2<sup>64</sup> inputs.
     *
     * @param min smallest value, at least 1
     * @param alpha exponent of the tail, above 0; the tail is shorter for larger values
     * @throws IllegalArgumentException if an argument is out of range
     */
    static Distribution pareto(long min, double alpha) {
        return Distributions.Pareto.of(min, alpha);
    }

    /**
     * Returns a distribution with two values, for a fast path and a rare slow one.
     *
     * @param slowShare fraction of the values that are {@code slow}
     * @throws IllegalArgumentException if {@code fast} is negative or above {@code slow}
     */
    static Distribution bimodal(long fast, long slow, Probability slowShare) {
        return new Distributions.Bimodal(fast, slow, slowShare);
    }

    /**
     * Returns a distribution of measured values, with linear interpolation.
     *
     * @param quantiles evenly spaced quantiles in ascending order, from the minimum to the maximum; for example, three quantiles are the
     *     minimum, the median and the maximum
     * @throws IllegalArgumentException if there are no quantiles, or a quantile is negative or less than the previous quantile
     */
    static Distribution empirical(long... quantiles) {
        return new Distributions.Empirical(quantiles);
    }

    /**
     * Returns a distribution with measured percentiles, such as p50, p99 and p99.9. Between two percentiles, the tail falls exponentially.
     *
     * <p>No sample exceeds the last value. A maximum is reached at p99.99, or one nine after the last percentile if that is later. Without a
     * minimum, samples start below the first value by the ratio of the first two values, but at no less than half of the first value.
     *
     * @param partsPerMillion two or more percentiles in ascending order: 0 is the minimum, 990,000 is p99, and 1,000,000 is the maximum
     * @param values the value of each percentile
     * @throws IllegalArgumentException if a percentile is out of range or out of order, or a value is negative or less than the previous value
     */
    static Distribution percentiles(int[] partsPerMillion, long[] values) {
        return new Percentiles(partsPerMillion, values);
    }
}
