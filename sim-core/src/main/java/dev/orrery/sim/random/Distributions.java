package dev.orrery.sim.random;

import dev.orrery.sim.time.Durations;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The kinds of {@link Distribution}, which documents them. */
final class Distributions {

    private Distributions() {}

    record Constant(long value) implements Distribution {
        Constant {
            Parameters.atLeast(0, "a constant", value);
        }

        @Override
        public long sample(long draw) {
            return value;
        }

        @Override
        public long mean() {
            return value;
        }

        @Override
        public String toString() {
            return "constant(" + Durations.format(value) + ")";
        }
    }

    record Uniform(long min, long max) implements Distribution {
        Uniform {
            Parameters.atLeast(0, "a minimum", min);
            Parameters.inOrder("a minimum", min, "the maximum", max);
        }

        @Override
        public long sample(long draw) {
            // As an unsigned number, the count of values fits: it is at most 2^63.
            return min + FixedPoint.unsignedHigh(draw, max - min + 1);
        }

        @Override
        public long mean() {
            return min + (max - min) / 2;
        }

        @Override
        public String toString() {
            return "uniform(" + Durations.format(min) + " to " + Durations.format(max) + ")";
        }
    }

    record Normal(long middle, long stddev) implements Distribution {
        /** Standard deviations from the middle, in parts of 2^57: the farthest is 9.2. */
        private static final QuantileTable UNIT = new QuantileTable(
                share -> StrictMath.scalb(StandardNormal.quantile(share), QuantileTable.UNIT_BITS),
                share -> StrictMath.scalb(-StandardNormal.quantile(share), QuantileTable.UNIT_BITS));

        Normal {
            Parameters.atLeast(0, "a mean", middle);
            Parameters.atLeast(0, "the standard deviation", stddev);
        }

        @Override
        public long sample(long draw) {
            long offset = FixedPoint.scale(UNIT.at(draw), stddev, QuantileTable.UNIT_BITS);
            return Math.max(0, FixedPoint.add(middle, offset));
        }

        @Override
        public long mean() {
            if (stddev == 0) {
                return middle;
            }
            double offset = UNIT.mean(unit ->
                    Math.max(-(double) middle, StrictMath.scalb((double) unit, -QuantileTable.UNIT_BITS) * stddev));
            return FixedPoint.add(middle, (long) StrictMath.rint(offset));
        }

        @Override
        public String toString() {
            return "normal(mean " + Durations.format(middle) + ", stddev " + Durations.format(stddev) + ")";
        }
    }

    record Exponential(long mean) implements Distribution {
        /** Multiples of the mean, in parts of 2^57: the greatest is 65 ln 2, or 45.1. */
        static final QuantileTable UNIT = new QuantileTable(
                share -> StrictMath.scalb(-StrictMath.log1p(-share), QuantileTable.UNIT_BITS),
                share -> StrictMath.scalb(-StrictMath.log(share), QuantileTable.UNIT_BITS));

        Exponential {
            Parameters.atLeast(0, "a mean", mean);
        }

        @Override
        public long sample(long draw) {
            return FixedPoint.scale(UNIT.at(draw), mean, QuantileTable.UNIT_BITS);
        }

        @Override
        public String toString() {
            return "exponential(mean " + Durations.format(mean) + ")";
        }
    }

    record Lognormal(long median, long p99, QuantileTable table) implements Distribution {
        private static final double ONE_IN_A_HUNDRED = -StandardNormal.quantile(0.01);

        static Lognormal of(long median, long p99) {
            Parameters.atLeast(1, "a median", median);
            Parameters.inOrder("a median", median, "the p99", p99);
            double sigma = StrictMath.log((double) p99 / median) / ONE_IN_A_HUNDRED;
            return new Lognormal(
                    median,
                    p99,
                    new QuantileTable(
                            share -> median * StrictMath.exp(sigma * StandardNormal.quantile(share)),
                            share -> median * StrictMath.exp(-sigma * StandardNormal.quantile(share))));
        }

        @Override
        public long sample(long draw) {
            return table.at(draw);
        }

        @Override
        public long mean() {
            return table.mean();
        }

        @Override
        public String toString() {
            return "lognormal(median " + Durations.format(median) + ", p99 " + Durations.format(p99) + ")";
        }
    }

    record Pareto(long min, double alpha, QuantileTable table) implements Distribution {
        static Pareto of(long min, double alpha) {
            Parameters.atLeast(1, "a minimum", min);
            if (!(alpha > 0 && Double.isFinite(alpha))) {
                throw new IllegalArgumentException("alpha must be greater than 0, not " + alpha);
            }
            return new Pareto(
                    min,
                    alpha,
                    new QuantileTable(
                            share -> min * StrictMath.exp(-StrictMath.log1p(-share) / alpha),
                            share -> min * StrictMath.exp(-StrictMath.log(share) / alpha)));
        }

        @Override
        public long sample(long draw) {
            return table.at(draw);
        }

        @Override
        public long mean() {
            return table.mean();
        }

        @Override
        public String toString() {
            return "pareto(min " + Durations.format(min) + ", alpha " + alpha + ")";
        }
    }

    record Bimodal(long fast, long slow, Probability slowShare) implements Distribution {
        Bimodal {
            Parameters.atLeast(0, "the fast value", fast);
            Parameters.inOrder("the fast value", fast, "the slow value", slow);
        }

        @Override
        public long sample(long draw) {
            // Probabilities hit low draws, and here the high ones are the slow ones.
            return slowShare.test(~draw) ? slow : fast;
        }

        @Override
        public long mean() {
            BigDecimal slower = BigDecimal.valueOf(slow - fast)
                    .multiply(slowShare.inPercent())
                    .movePointLeft(2);
            return fast + slower.setScale(0, RoundingMode.HALF_UP).longValueExact();
        }

        @Override
        public String toString() {
            return "bimodal(" + Durations.format(fast) + ", " + slowShare + " " + Durations.format(slow) + ")";
        }
    }

    static final class Empirical implements Distribution {
        private final long[] quantiles;

        Empirical(long... quantiles) {
            this.quantiles = quantiles.clone();
            if (quantiles.length == 0) {
                throw new IllegalArgumentException("an empirical distribution needs at least one quantile");
            }
            Parameters.atLeast(0, "a quantile", quantiles[0]);
            for (int i = 1; i < quantiles.length; i++) {
                Parameters.inOrder("a quantile", quantiles[i - 1], "the next quantile", quantiles[i]);
            }
        }

        @Override
        public long sample(long draw) {
            // The draw times the number of gaps: the upper word is the gap, the lower one the place in it.
            int gaps = quantiles.length - 1;
            if (gaps == 0) {
                return quantiles[0];
            }
            int gap = (int) FixedPoint.unsignedHigh(draw, gaps);
            long place = (draw * gaps) >>> 1;
            return quantiles[gap] + FixedPoint.scale(quantiles[gap + 1] - quantiles[gap], place, 63);
        }

        @Override
        public long mean() {
            double sum = 0;
            for (long quantile : quantiles) {
                sum += quantile;
            }
            if (quantiles.length == 1) {
                return quantiles[0];
            }
            double ends = ((double) quantiles[0] + quantiles[quantiles.length - 1]) / 2;
            return (long) StrictMath.rint((sum - ends) / (quantiles.length - 1));
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Empirical empirical && Arrays.equals(quantiles, empirical.quantiles);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(quantiles);
        }

        @Override
        public String toString() {
            return Arrays.stream(quantiles)
                    .mapToObj(Durations::format)
                    .collect(Collectors.joining(", ", "empirical(", ")"));
        }
    }
}
