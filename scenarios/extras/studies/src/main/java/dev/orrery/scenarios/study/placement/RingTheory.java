package dev.orrery.scenarios.study.placement;

import java.util.Arrays;

/**
 * The theoretical distribution of shares on a ring of random points. The shares of N members with V points each are
 * distributed like N independent gamma variables with shape V, divided by their sum. Therefore the standard deviation
 * of a share, relative to the mean, is sqrt((N-1) / (NV+1)), and the means of the greatest and least share are those of
 * the variables, divided by V. This is exact, because shares and sum are independent. The quantiles are an
 * approximation: they replace the sum by its mean, from which it hardly differs with many points.
 */
final class RingTheory {
    /** The number of steps in which the distribution is tabulated. */
    private static final int STEPS = 20_000;
    /** The width of the table, in standard deviations above the mean. */
    private static final double MAX_DEVIATIONS = 12;

    private final int members;
    private final double deviation;

    /** The distribution function of one share: the probability that it is at most a multiple of {@link #width}. */
    private final double[] atMost = new double[STEPS];

    private final double width;

    RingTheory(int members, int vnodes) {
        this.members = members;
        this.deviation = deviation(members, vnodes);
        // The probability beyond this width is negligible, even with a single point, which has the longest tail.
        this.width = (1 + MAX_DEVIATIONS / Math.sqrt(vnodes) + MAX_DEVIATIONS / vnodes) / STEPS;
        double sum = 0;
        for (int i = 0; i < STEPS; i++) {
            double share = (i + 0.5) * width;
            // The density without its constant factor; the division by the sum below normalizes it.
            sum += Math.exp((vnodes - 1) * Math.log(share) - vnodes * (share - 1));
            atMost[i] = sum;
        }
        for (int i = 0; i < STEPS; i++) {
            atMost[i] /= sum;
        }
    }

    /** Returns the standard deviation of the shares, relative to the mean. */
    static double deviation(int members, int vnodes) {
        return Math.sqrt((members - 1) / ((double) members * vnodes + 1));
    }

    int members() {
        return members;
    }

    double deviation() {
        return deviation;
    }

    /** Returns the expected greatest share. */
    double max() {
        return Arrays.stream(atMost).map(below -> 1 - Math.pow(below, members)).sum() * width;
    }

    /** Returns the expected least share. */
    double min() {
        return Arrays.stream(atMost).map(below -> Math.pow(1 - below, members)).sum() * width;
    }

    /** Returns a quantile of the greatest share. */
    double max(double probability) {
        return quantile(Math.pow(probability, 1.0 / members));
    }

    /** Returns a quantile of the least share. */
    double min(double probability) {
        return quantile(1 - Math.pow(1 - probability, 1.0 / members));
    }

    private double quantile(double probability) {
        int place = Arrays.binarySearch(atMost, probability);
        return (place < 0 ? -place : place + 1) * width;
    }
}
