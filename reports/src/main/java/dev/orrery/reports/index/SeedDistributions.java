package dev.orrery.reports.index;

import dev.orrery.reports.index.RunCollection.Entry;
import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.Plot;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Plots of the distribution of latencies over the seeds of a scenario. */
final class SeedDistributions {
    /** The minimum number of runs for a distribution. */
    private static final int MIN_RUNS = 5;

    /** The maximum number of lines, since more are hard to distinguish. */
    private static final int MAX_LINES = 5;

    private SeedDistributions() {}

    /**
     * Returns a plot of medians and one of 99th percentiles, for the scenarios with the most runs; empty if there are too few.
     * All lines are over the same seeds.
     */
    static List<Plot> of(SortedMap<String, List<Entry>> runs) {
        List<Map.Entry<String, List<Entry>>> most = new ArrayList<>();
        Set<Seed> common = Set.of();
        for (Map.Entry<String, List<Entry>> scenario : runs.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
                .toList()) {
            Set<Seed> seeds = scenario.getValue().stream()
                    .map(entry -> entry.result().source().seed())
                    .filter(most.isEmpty() ? seed -> true : common::contains)
                    .collect(Collectors.toSet());
            if (seeds.size() >= MIN_RUNS && most.size() < MAX_LINES) {
                most.add(scenario);
                common = seeds;
            }
        }
        Set<Seed> seeds = common;
        most.replaceAll(scenario -> Map.entry(
                scenario.getKey(),
                scenario.getValue().stream()
                        .filter(entry -> seeds.contains(entry.result().source().seed()))
                        .toList()));
        List<Plot> plots = new ArrayList<>();
        add(plots, "medians", "Median latency across seeds", most, latency -> latency.p50());
        add(plots, "late", "99th percentile latency across seeds", most, latency -> latency.p99());
        return plots;
    }

    private static void add(
            List<Plot> plots,
            String name,
            String title,
            List<Map.Entry<String, List<Entry>>> scenarios,
            ToLongFunction<LatencyFigures> figure) {
        List<Line> lines = new ArrayList<>();
        for (Map.Entry<String, List<Entry>> scenario : scenarios) {
            List<Double> lengths = scenario.getValue().stream()
                    .flatMap(entry -> entry.result().requests().latency(LatencyFigures.ALL).stream())
                    .map(latency -> figure.applyAsLong(latency) / 1e6)
                    .sorted()
                    .toList();
            if (!lengths.isEmpty()) {
                lines.add(Line.distribution(scenario.getKey(), lengths));
            }
        }
        if (!lines.isEmpty()) {
            plots.add(new LinePlot(name, title, Axis.logarithmic("latency (ms)"), Axis.percent("seeds (%)"), lines));
        }
    }
}
