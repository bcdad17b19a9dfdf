package dev.orrery.sim.random;

import dev.orrery.sim.collection.Bisection;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The kinds of {@link KeyDistribution}, which documents them. */
final class KeyDistributions {

    private KeyDistributions() {}

    record Uniform(int count) implements KeyDistribution {
        Uniform {
            Parameters.atLeast(1, "the key count", count);
        }

        @Override
        public int sample(long draw) {
            return (int) FixedPoint.unsignedHigh(draw, count);
        }

        @Override
        public String toString() {
            return "uniform over " + count + " keys";
        }
    }

    /**
     * Ranks whose weights fall as a power of the rank, from a table of cumulated weights: exact for every key, unlike the
     * approximation of Gray et al., <i>Quickly Generating Billion-Record Synthetic Databases</i> (SIGMOD 1994), which needs a
     * power for each draw.
     */
    static final class Zipfian implements KeyDistribution {
        private static final double EXPONENT = 0.99;

        /** For each key except the last, the start of the next one, in units of 2^-63. */
        private final long[] ends;

        private Zipfian(long[] ends) {
            this.ends = ends;
        }

        static Zipfian of(int count) {
            Parameters.atLeast(1, "the key count", count);
            Parameters.inOrder("the key count", count, "the maximum for a rank-based distribution", MAX_RANKED_KEYS);
            double[] sums = new double[count];
            double sum = 0;
            for (int key = 0; key < count; key++) {
                sum += StrictMath.pow(key + 1.0, -EXPONENT);
                sums[key] = sum;
            }
            long[] ends = new long[count - 1];
            for (int key = 0; key < ends.length; key++) {
                ends[key] = (long) StrictMath.scalb(sums[key] / sum, 63);
            }
            return new Zipfian(ends);
        }

        @Override
        public int sample(long draw) {
            long place = draw >>> 1;
            return Bisection.first(ends.length, key -> place < ends[key]);
        }

        @Override
        public int count() {
            return ends.length + 1;
        }

        /** The table depends only on the count. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Zipfian keys && count() == keys.count();
        }

        @Override
        public int hashCode() {
            return count();
        }

        @Override
        public String toString() {
            return "zipfian over " + count() + " keys";
        }
    }

    record Latest(Zipfian ages) implements KeyDistribution {
        @Override
        public int sample(long draw) {
            return count() - 1 - ages.sample(draw);
        }

        @Override
        public int count() {
            return ages.count();
        }

        @Override
        public String toString() {
            return "latest of " + count() + " keys";
        }
    }

    static final class Named implements KeyDistribution {
        private static final Pattern INTEGER = Pattern.compile("0|[1-9][0-9]{0,8}");

        private final List<String> names;

        /** For each key, the sum of the weights up to and including it. */
        private final long[] ends;

        Named(List<String> names, List<Long> weights) {
            Parameters.atLeast(1, "the key count", names.size());
            if (names.size() != weights.size()) {
                throw new IllegalArgumentException(names.size() + " keys have " + weights.size() + " weights");
            }
            this.names = List.copyOf(names);
            ends = new long[names.size()];
            long sum = 0;
            for (int key = 0; key < ends.length; key++) {
                Parameters.atLeast(1, "a weight", weights.get(key));
                sum = Math.addExact(sum, weights.get(key));
                ends[key] = sum;
            }
        }

        @Override
        public int sample(long draw) {
            int found = Arrays.binarySearch(ends, FixedPoint.unsignedHigh(draw, ends[ends.length - 1]));
            return found >= 0 ? found + 1 : -found - 1;
        }

        @Override
        public Object key(long draw) {
            String name = names.get(sample(draw));
            // A planned operation on key 3 must access the same key as a request for the name "3".
            return INTEGER.matcher(name).matches() ? (Object) Long.valueOf(name) : name;
        }

        @Override
        public int count() {
            return ends.length;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Named keys && names.equals(keys.names) && Arrays.equals(ends, keys.ends);
        }

        @Override
        public int hashCode() {
            return 31 * names.hashCode() + Arrays.hashCode(ends);
        }

        @Override
        public String toString() {
            return count() + " named keys";
        }
    }

    record Hotspot(int count, int hot, Probability hotShare) implements KeyDistribution {
        Hotspot {
            Parameters.atLeast(1, "the key count", count);
            Parameters.atLeast(1, "the hot key count", hot);
            Parameters.inOrder("the hot key count", hot, "the total key count", count);
        }

        @Override
        public int sample(long draw) {
            // Which set it is depends on the draw's upper bits; mixed, the draw serves as a second one for the key.
            long mixed = Mix.mix64(draw);
            return hot == count || hotShare.test(draw)
                    ? (int) FixedPoint.unsignedHigh(mixed, hot)
                    : hot + (int) FixedPoint.unsignedHigh(mixed, count - hot);
        }

        @Override
        public String toString() {
            return "hotspot(" + hotShare + " on " + hot + " of " + count + " keys)";
        }
    }
}
