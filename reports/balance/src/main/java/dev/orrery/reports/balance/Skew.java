package dev.orrery.reports.balance;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.keys.KeyCounts;
import dev.orrery.sim.random.Mix;
import java.util.Arrays;
import java.util.Comparator;

/**
 * The imbalance of requests that comes from the keys and not from the algorithm. All numbers are values of max/mean.
 *
 * @param floor a lower bound for every placement that keeps each key on one node
 * @param low the 5th percentile for an ideal hash function, which places each key at random
 * @param typical the median for that function
 * @param high the 95th percentile for that function
 */
record Skew(double floor, double low, double typical, double high) {
    private static final int TRIALS = 201;

    /** The number of hot keys per node that a trial places individually. The sum of the others is close to normal. */
    private static final int INDIVIDUAL_KEYS_PER_NODE = 100;

    static Skew of(KeyCounts keys, Members nodes) {
        long[] hot = Arrays.stream(keys.hottest(individualKeys(nodes)))
                .mapToLong(keys::requests)
                .toArray();
        double squares = 0;
        for (int key = 0; key < keys.size(); key++) {
            squares += (double) keys.requests(key) * keys.requests(key);
        }
        for (long requests : hot) {
            squares -= (double) requests * requests;
        }
        return of(hot, keys.requests(), Math.max(0, squares), nodes);
    }

    /** Returns the same numbers for the distinct keys instead of their requests. */
    static Skew ofKeys(int keys, Members nodes) {
        long[] single = new long[Math.min(keys, individualKeys(nodes))];
        Arrays.fill(single, 1);
        return of(single, keys, keys - single.length, nodes);
    }

    private static int individualKeys(Members nodes) {
        return Math.min(20_000, INDIVIDUAL_KEYS_PER_NODE * nodes.size());
    }

    private static Skew of(long[] hot, long total, double coldSquares, Members nodes) {
        double weight = nodes.weight();
        double[] shares = nodes.list().stream()
                .sorted(Comparator.comparingDouble(Member::weight).reversed())
                .mapToDouble(node -> node.weight() / weight)
                .toArray();
        double[] trials = new double[TRIALS];
        for (int trial = 0; trial < TRIALS; trial++) {
            trials[trial] = trial(trial, hot, shares, total, coldSquares);
        }
        Arrays.sort(trials);
        return new Skew(
                Math.max(1, floor(hot, shares) / total),
                trials[TRIALS / 20],
                trials[TRIALS / 2],
                trials[TRIALS - 1 - TRIALS / 20]);
    }

    /** Returns the max/mean that an ideal hash function exceeds only in about one of 1,000 trials. */
    double limitOfLuck() {
        return high + 1.5 * (high - typical);
    }

    /**
     * Returns a lower bound for the highest load per share, from two facts. The k hottest keys are on at most k nodes. And
     * among the j·n + 1 hottest keys, one of the n nodes has at least j + 1.
     *
     * @param hot requests, in descending order
     * @param shares fair shares, in descending order
     */
    private static double floor(long[] hot, double[] shares) {
        double floor = 0;
        double requests = 0;
        double share = 0;
        for (int k = 0; k < Math.min(hot.length, shares.length); k++) {
            requests += hot[k];
            share += shares[k];
            floor = Math.max(floor, requests / share);
        }
        for (int j = 1; j * shares.length < hot.length; j++) {
            int last = j * shares.length;
            floor = Math.max(floor, Arrays.stream(hot, last - j, last + 1).sum() / shares[0]);
        }
        return floor;
    }

    /** Places the keys at random, and returns max/mean. */
    private static double trial(int trial, long[] hot, double[] shares, long total, double coldSquares) {
        double[] ends = shares.clone();
        for (int node = 1; node < ends.length; node++) {
            ends[node] += ends[node - 1];
        }
        double[] load = new double[shares.length];
        double cold = total;
        for (int key = 0; key < hot.length; key++) {
            int found = Arrays.binarySearch(ends, uniform(trial, key));
            load[Math.min(load.length - 1, found < 0 ? -found - 1 : found)] += hot[key];
            cold -= hot[key];
        }
        double[] noise = new double[shares.length];
        Arrays.setAll(noise, node -> Math.sqrt(coldSquares * shares[node]) * normal(trial, node));
        // Subtracting the sum keeps the total, which gives each node the variance of a multinomial.
        double remaining = cold - Arrays.stream(noise).sum();
        double max = 0;
        for (int node = 0; node < load.length; node++) {
            max = Math.max(max, (load[node] + noise[node] + remaining * shares[node]) / (total * shares[node]));
        }
        return max;
    }

    private static double normal(int trial, int node) {
        return Math.sqrt(-2 * StrictMath.log(1 - uniform(trial, -1 - 2L * node)))
                * StrictMath.cos(2 * Math.PI * uniform(trial, -2 - 2L * node));
    }

    private static double uniform(int trial, long subject) {
        return (Mix.combine(Mix.mix64(trial + 1), subject) >>> 11) * 0x1p-53;
    }
}
