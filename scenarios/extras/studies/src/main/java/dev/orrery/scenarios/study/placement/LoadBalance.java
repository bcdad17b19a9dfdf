package dev.orrery.scenarios.study.placement;

import dev.orrery.algorithms.hashing.Placement;

/**
 * The load balance between members: shares relative to the mean, so that 1 is a fair share.
 *
 * @param max the greatest share
 * @param min the least share
 * @param deviation the standard deviation
 */
record LoadBalance(double max, double min, double deviation) {

    /** Returns the load balance for shares in any unit, of members with the same weight. */
    static LoadBalance of(double... shares) {
        double sum = 0;
        for (double share : shares) {
            sum += share;
        }
        double mean = sum / shares.length;
        double max = 0;
        double min = Double.MAX_VALUE;
        double squares = 0;
        for (double share : shares) {
            max = Math.max(max, share / mean);
            min = Math.min(min, share / mean);
            squares += (share / mean - 1) * (share / mean - 1);
        }
        return new LoadBalance(max, min, Math.sqrt(squares / shares.length));
    }

    /** Returns the load balance for the numbers of keys. */
    static LoadBalance of(Placement placement, long... keys) {
        double[] counts = new double[placement.members().size()];
        for (int place : placement.locateAll(keys)) {
            counts[place]++;
        }
        return of(counts);
    }
}
