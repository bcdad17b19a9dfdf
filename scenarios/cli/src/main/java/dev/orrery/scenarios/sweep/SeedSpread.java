package dev.orrery.scenarios.sweep;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.sim.random.Seed;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The distribution of a duration over the seeds. Its memory is bounded, because it counts values that are rounded to three digits. */
final class SeedSpread {
    private static final int MAX_WORST = 3;
    private static final MathContext DIGITS = new MathContext(3);

    /** A duration in nanoseconds, and the seed that had it. The worst value comes first, and then the smallest seed. */
    record Sample(long nanos, boolean atLeast, long seed) {
        static final Comparator<Sample> ORDER = Comparator.comparingLong(Sample::nanos)
                .reversed()
                .thenComparing(Sample::seed, Long::compareUnsigned)
                .thenComparing(Sample::atLeast);
        static final Codec<Sample> CODEC = Codec.object(keys -> new Sample(
                keys.key("nanos", Sample::nanos, Codec.NUMBER),
                keys.key("atLeast", Sample::atLeast, Codec.FLAG),
                keys.key("seed", Sample::seed, Codec.SEED)));

        static Sample of(@Nullable Measured time, long seed) {
            return time == null ? new Sample(0, false, seed) : new Sample(time.nanos(), time.atLeast(), seed);
        }

        Sample worse(Sample other) {
            return ORDER.compare(this, other) <= 0 ? this : other;
        }

        String text() {
            return nanos == 0 ? "none" : new Measured(nanos, atLeast).text();
        }

        String withSeed() {
            return text() + (nanos == 0 ? "" : " (" + new Seed(seed).brief() + ")");
        }
    }

    static final Codec<SeedSpread> CODEC = Codec.object(keys -> {
        SeedSpread read = new SeedSpread();
        keys.key("values", SeedSpread::rows, Codec.list(Codec.list(Codec.NUMBER)))
                .forEach(row -> read.seedsByNanos.put(row.get(0), row.get(1)));
        read.worst = keys.key("worst", SeedSpread::worst, Codec.list(Sample.CODEC));
        read.atLeastFrom = keys.key("atLeastFrom", spread -> spread.atLeastFrom, Codec.NUMBER);
        return read;
    });

    private final TreeMap<Long, Long> seedsByNanos = new TreeMap<>();
    private List<Sample> worst = List.of();

    /** The smallest value that is a lower bound. Percentiles from there on are lower bounds too. */
    private long atLeastFrom = Long.MAX_VALUE;

    void add(Sample sample) {
        long rounded = new BigDecimal(sample.nanos(), DIGITS).longValue();
        add(Map.of(rounded, 1L), List.of(sample), sample.atLeast() ? rounded : Long.MAX_VALUE);
    }

    void add(SeedSpread others) {
        add(others.seedsByNanos, others.worst, others.atLeastFrom);
    }

    private void add(Map<Long, Long> counts, List<Sample> samples, long lowerBound) {
        counts.forEach((nanos, seeds) -> seedsByNanos.merge(nanos, seeds, Long::sum));
        worst = Stream.concat(worst.stream(), samples.stream())
                .sorted(Sample.ORDER)
                .limit(MAX_WORST)
                .toList();
        atLeastFrom = Math.min(atLeastFrom, lowerBound);
    }

    private List<List<Long>> rows() {
        return seedsByNanos.entrySet().stream()
                .map(row -> List.of(row.getKey(), row.getValue()))
                .toList();
    }

    List<Sample> worst() {
        return worst;
    }

    long seeds() {
        return seedsByNanos.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the value that a percentage of the seeds did not exceed. */
    String percentile(int percent) {
        long nanos = Math.round(1e6
                * curve().stream()
                        .filter(point -> point.y() >= percent)
                        .findFirst()
                        .orElseThrow()
                        .x());
        return new Sample(nanos, nanos >= atLeastFrom, 0).text();
    }

    /** Returns the cumulative distribution: the percentage of seeds by milliseconds. */
    List<Point> curve() {
        List<Point> points = new ArrayList<>(List.of(new Point(seedsByNanos.firstKey() / 1e6, 0)));
        long all = seeds();
        long below = 0;
        for (Map.Entry<Long, Long> value : seedsByNanos.entrySet()) {
            below += value.getValue();
            points.add(new Point(value.getKey() / 1e6, 100.0 * below / all));
        }
        return points;
    }
}
