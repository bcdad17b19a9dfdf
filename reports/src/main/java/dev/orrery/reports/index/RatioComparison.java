package dev.orrery.reports.index;

import dev.orrery.reports.index.RunCollection.Entry;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.MessageCounts;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * A comparison of two scenarios by the ratios of a metric, seed by seed: their geometric mean and its 95 % confidence interval, by
 * Student's t over their logarithms.
 *
 * @param seeds the number of seeds with which both were run
 */
record RatioComparison(String what, int seeds, double ratio, double low, double high) {
    /** The minimum number of seeds for a comparison. */
    static final int MIN_SEEDS = 3;

    /** Student's t at 97.5 %, by degrees of freedom from 1; for more, {@link #T_LIMIT} is close enough. */
    private static final double[] T = {
        12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.160, 2.145, 2.131, 2.120,
        2.110, 2.101, 2.093, 2.086, 2.080, 2.074, 2.069, 2.064, 2.060, 2.056, 2.052, 2.048, 2.045, 2.042
    };

    private static final double T_LIMIT = 1.96;

    /** Compares the runs with the same seeds; empty if there are too few. */
    static List<RatioComparison> of(List<Entry> one, List<Entry> other) {
        Map<Seed, RunResult> bySeed =
                one.stream().collect(Collectors.toMap(e -> e.result().source().seed(), Entry::result, (a, b) -> a));
        List<RatioComparison> all = new ArrayList<>();
        add(all, "median latency", bySeed, other, result -> latency(result, false));
        add(all, "99th percentile", bySeed, other, result -> latency(result, true));
        add(all, "operations per second", bySeed, other, RatioComparison::throughput);
        add(all, "messages per operation", bySeed, other, RatioComparison::messages);
        return all;
    }

    private static void add(
            List<RatioComparison> all,
            String what,
            Map<Seed, RunResult> bySeed,
            List<Entry> other,
            ToDoubleFunction<RunResult> figure) {
        List<Double> logarithms = new ArrayList<>();
        for (Entry entry : other) {
            RunResult one = bySeed.get(entry.result().source().seed());
            if (one != null) {
                double ratio = figure.applyAsDouble(entry.result()) / figure.applyAsDouble(one);
                if (ratio > 0 && Double.isFinite(ratio)) {
                    logarithms.add(Math.log(ratio));
                }
            }
        }
        int count = logarithms.size();
        if (count >= MIN_SEEDS) {
            double mean = logarithms.stream().mapToDouble(x -> x).average().orElseThrow();
            double squares = logarithms.stream()
                    .mapToDouble(x -> (x - mean) * (x - mean))
                    .sum();
            double t = count - 2 < T.length ? T[count - 2] : T_LIMIT;
            double half = t * Math.sqrt(squares / (count - 1) / count);
            all.add(new RatioComparison(what, count, Math.exp(mean), Math.exp(mean - half), Math.exp(mean + half)));
        }
    }

    private static double latency(RunResult result, boolean late) {
        return result.requests()
                .latency(LatencyFigures.ALL)
                .map(all -> late ? all.p99() : all.p50())
                .orElse(0L);
    }

    private static double throughput(RunResult result) {
        return result.operations().ok() * 1e9 / Math.max(1, result.extent().virtualNanos());
    }

    private static double messages(RunResult result) {
        long sent = result.messages().stream().mapToLong(MessageCounts::sent).sum();
        return (double) sent / result.operations().ok();
    }
}
