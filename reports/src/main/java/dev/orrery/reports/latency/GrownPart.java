package dev.orrery.reports.latency;

import dev.orrery.scenarios.result.LatencyFigures;
import java.util.DoubleSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The search for the logged part of the latency, such as a proxy's queue, that made a period slow. */
final class GrownPart {
    private GrownPart() {}

    /** Returns the part with more than half of the time by which some windows were slower than the others. */
    static Optional<String> in(LogAnalysis log, int from, int until) {
        double[] latencies = log.windows.stream()
                .mapToDouble(window -> window.millis(LatencyFigures::mean))
                .toArray();
        double total = growth(latencies, from, until);
        return log.parts.entrySet().stream()
                .filter(part -> total > 0 && growth(part.getValue().means(log.timeline), from, until) > total / 2)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the mean of some windows minus the mean of the others; NaN if either side has no value. */
    private static double growth(double[] means, int from, int until) {
        DoubleSummaryStatistics inside = new DoubleSummaryStatistics();
        DoubleSummaryStatistics outside = new DoubleSummaryStatistics();
        IntStream.range(0, means.length)
                .filter(i -> !Double.isNaN(means[i]))
                .forEach(i -> (i >= from && i < until ? inside : outside).accept(means[i]));
        return inside.getCount() == 0 || outside.getCount() == 0
                ? Double.NaN
                : inside.getAverage() - outside.getAverage();
    }
}
