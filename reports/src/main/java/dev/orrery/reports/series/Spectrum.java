package dev.orrery.reports.series;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.request.LatencyDistribution;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Latency by percentile of the successful operations of one kind, as in HdrHistogram's plots: on an axis that is even in the
 * number of nines, which shows the slowest operations in detail.
 */
public final class Spectrum {
    /** The number of points each time the share of slower operations halves. */
    private static final int STEPS = 8;

    /** Quantiles in thousandths: the fast end, where the steps are coarse, and those of a run's result. */
    private static final List<Integer> EXACT = List.of(5, 10, 20, 40, 500, 900, 990, 999);

    private final String f;

    private final LatencyDistribution latencies;

    /** Creates the spectrum of at least one latency. */
    public Spectrum(String f, LatencyDistribution latencies) {
        this.f = f;
        this.latencies = latencies;
    }

    /**
     * A point of the curve.
     *
     * @param percentile from 0 to below 100
     * @param length the latency in nanoseconds
     */
    public record Point(double percentile, long length) {}

    /**
     * Returns the spectrum of each kind of operation that succeeded at least once, in order of name.
     *
     * @param from operations that were due before this time, in nanoseconds, are ignored
     * @param until so are those that were due from this time on
     */
    public static List<Spectrum> of(History history, long from, long until) {
        SortedMap<String, List<Long>> lengths = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.outcome() == Outcome.OK && operation.intendedAt() >= from && operation.intendedAt() < until) {
                lengths.computeIfAbsent(operation.f(), f -> new ArrayList<>())
                        .add(operation.completedAt() - operation.intendedAt());
            }
        }
        List<Spectrum> spectra = new ArrayList<>();
        lengths.forEach((f, list) ->
                spectra.add(new Spectrum(f, LatencyDistribution.of(list.stream().mapToLong(Long::longValue)))));
        return List.copyOf(spectra);
    }

    /** Returns the kind of operation. */
    public String f() {
        return f;
    }

    /** Returns the number of operations, at least 1. */
    public int count() {
        return (int) latencies.count();
    }

    /** Returns the latency of the slowest operation in nanoseconds. */
    public long longest() {
        return latencies.max();
    }

    /** Returns the curve from the fastest operation to the slowest. It includes the percentiles of a run's result. */
    public List<Point> points() {
        SortedMap<Double, Long> lengths = new TreeMap<>();
        for (int step = 0; ; step++) {
            double slower = StrictMath.pow(0.5, (double) step / STEPS);
            if (slower * count() <= 1) {
                break;
            }
            lengths.put(100 * (1 - slower), latencies.quantile(1 - slower));
        }
        for (int thousandths : EXACT) {
            if ((1000L - thousandths) * count() > 1000) {
                lengths.put(thousandths / 10.0, latencies.quantile(thousandths / 1000.0));
            }
        }
        lengths.put(100 * (1 - 1.0 / count()), longest());
        return lengths.entrySet().stream()
                .map(entry -> new Point(entry.getKey(), entry.getValue()))
                .toList();
    }
}
