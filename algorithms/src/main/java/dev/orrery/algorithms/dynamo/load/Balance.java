package dev.orrery.algorithms.dynamo.load;

import dev.orrery.algorithms.dynamo.DynamoOptions;
import dev.orrery.sim.exhibit.Exhibit.Expected;

/**
 * The expected number of partitions per server, and bounds on the deviation.
 *
 * <p>On a ring of N servers with V points each, the share of the circle of one server has the squared coefficient of variation
 * CV² = (N - 1) / (NV + 1), and the share of which it holds replicas has an R-th of that. The division into Q partitions adds
 * at most as much as if each partition were assigned at random: CV² = (N - R) / (QR). With N = 10, V = 64, Q = 256 and R = 3,
 * both together are 11.8 %. Simulated rings vary by 8 %, since partitions end at equal distances.
 *
 * @param mean the mean number of partitions per server, or the mean of another amount
 * @param variation the squared coefficient of variation of the amounts
 */
public record Balance(double mean, double variation, int servers) {
    private static final int BISECTION_STEPS = 60;

    /**
     * Returns the balance expected of the servers of one zone, or of all without zones.
     *
     * @param servers the number of servers
     * @param replicas the average number of them that hold a partition: above 0, and at most all
     */
    public static Balance of(int servers, double replicas, DynamoOptions options) {
        double n = servers;
        double onRing = (n - 1) / (n * options.vnodes() + 1) / replicas;
        double byPartition = (n - replicas) / (options.partitions() * replicas);
        return new Balance(options.partitions() * replicas / n, onRing + byPartition, servers);
    }

    /**
     * Returns a lower bound for the number of partitions of every server.
     *
     * @param chance the probability that a server has fewer, from 0 to 1
     */
    public double low(double chance) {
        return mean * edge(chance, 0, 1);
    }

    /**
     * Returns an upper bound for the number of partitions of every server.
     *
     * @param chance the probability that a server has more, from 0 to 1
     */
    public double high(double chance) {
        return mean * edge(chance, 1, servers);
    }

    /**
     * Returns the bound as a multiple of the mean, by bisection. Shares of a circle are Gamma-distributed with shape k = 1
     * / CV². Chernoff's bound for P(X &gt; a mean), or P(X &lt; a mean), is exp(-k (a - 1 - ln a)).
     */
    private double edge(double chance, double from, double to) {
        if (variation == 0) {
            return 1;
        }
        double allowed = StrictMath.log(2 * servers / chance) * variation;
        double near = from == 1 ? from : to;
        double far = from == 1 ? to : from;
        for (int i = 0; i < BISECTION_STEPS; i++) {
            double middle = (near + far) / 2;
            if (middle - 1 - StrictMath.log(middle) < allowed) {
                near = middle;
            } else {
                far = middle;
            }
        }
        return far;
    }

    /** Returns the expected range of a chart whose bars have some mean. */
    public Expected around(double barMean) {
        return new Expected(
                "mean, and range covering at least 99 % of rings",
                barMean, barMean * low(0.01) / mean, barMean * high(0.01) / mean);
    }
}
