package dev.orrery.scenarios.compare;

import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The difference of a measure between two variants, over the seeds in which both have it.
 *
 * @param seeds the number of these seeds
 * @param baseline the mean of the baseline
 * @param variant the mean of the other variant
 * @param interval the 95 % interval of the difference
 * @param relative the 95 % interval of the difference divided by the mean of the baseline
 * @param chance the probability of a difference of at least this size if the variant had no effect
 */
public record PairedDifference(
        int seeds, double baseline, double variant, Interval interval, Interval relative, double chance) {

    /** The number of random samples, both for the interval and for the test. */
    static final int SAMPLES = 10_000;

    private static final double TAIL = 0.025;

    /** The maximum number of units of random samples; more seeds are divided into as many groups, which saves time. */
    private static final int MAX_GROUPS = 256;

    /** Sums that differ by less than this share are equal: they were only added in another order. */
    private static final double ROUNDING = 1e-9;

    /** An interval, with both ends. */
    public record Interval(double low, double high) {
        private static final Interval ZERO = new Interval(0, 0);

        /** Returns the interval that contains 95 % of some values, which are sorted here. */
        private static Interval of(double[] values) {
            Arrays.sort(values);
            int tail = (int) (TAIL * values.length);
            return new Interval(values[tail], values[values.length - 1 - tail]);
        }
    }

    /** The sums of a group of seeds. */
    private static final class Group {
        private int seeds;
        private double difference;
        private double baseline;

        void add(Group other) {
            seeds += other.seeds;
            difference += other.difference;
            baseline += other.baseline;
        }
    }

    /**
     * Compares the figures of two variants.
     *
     * @param baseline by seed
     * @param variant in the same order of seeds
     * @param name decides the random samples, so that the result is always the same
     */
    static PairedDifference of(double[] baseline, double[] variant, String name) {
        List<Group> groups = new ArrayList<>();
        Group all = new Group();
        boolean differs = false;
        for (int i = 0; i < baseline.length; i++) {

            if (all.seeds < MAX_GROUPS) {
                groups.add(new Group());
            }
            Group seed = new Group();
            seed.seeds = 1;
            seed.difference = variant[i] - baseline[i];
            seed.baseline = baseline[i];
            groups.get(all.seeds % MAX_GROUPS).add(seed);
            all.add(seed);
            differs |= variant[i] != baseline[i];
        }
        double mean = all.baseline / Math.max(1, all.seeds);
        if (!differs) {
            return new PairedDifference(all.seeds, mean, mean, Interval.ZERO, Interval.ZERO, 1);
        }
        RandomStream random = new RandomStream(Mix.hash(name));
        double[] differences = new double[SAMPLES];
        double[] relative = new double[SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            Group sample = new Group();
            for (int taken = 0; taken < groups.size(); taken++) {
                sample.add(random.pick(groups));
            }
            differences[i] = sample.difference / sample.seeds;
            relative[i] = sample.difference / sample.baseline;
        }
        return new PairedDifference(
                all.seeds,
                mean,
                mean + all.difference / all.seeds,
                Interval.of(differences),
                Interval.of(relative),
                chance(groups, random));
    }

    /** Exchanges the variants of random seeds, and returns how often the difference is at least as large: the randomization test. */
    private static double chance(List<Group> groups, RandomStream random) {
        double[] sums = groups.stream().mapToDouble(group -> group.difference).toArray();
        double found = Math.abs(Arrays.stream(sums).sum()) * (1 - ROUNDING);
        // Few seeds allow all exchanges to be tried. The first exchanges nothing, so the chance is never 0.
        boolean isExact = StrictMath.pow(2, sums.length) <= SAMPLES;
        int samples = isExact ? 1 << sums.length : SAMPLES;
        int asLarge = 1;
        for (int sample = 1; sample < samples; sample++) {
            double sum = 0;
            long signs = 0;
            for (int i = 0; i < sums.length; i++) {
                signs = i % Long.SIZE != 0 ? signs >>> 1 : isExact ? sample : random.next();
                sum += (signs & 1) == 0 ? sums[i] : -sums[i];
            }
            if (Math.abs(sum) >= found) {
                asLarge++;
            }
        }
        return (double) asLarge / samples;
    }

    PairedDifference withChance(double other) {
        return new PairedDifference(seeds, baseline, variant, interval, relative, other);
    }

    /** Returns whether the figures differ in any seed. */
    boolean differs() {
        return difference() != 0 || interval.low() != interval.high();
    }

    /** Returns whether the whole interval is on one side of zero. With few seeds, that does not make the difference significant. */
    boolean excludesZero() {
        return interval.low() > 0 || interval.high() < 0;
    }

    /** Returns the mean difference. */
    public double difference() {
        return variant - baseline;
    }
}
