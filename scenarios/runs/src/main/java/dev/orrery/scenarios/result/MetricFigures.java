package dev.orrery.scenarios.result;

import dev.orrery.sim.metrics.Gauge;
import dev.orrery.sim.metrics.Metrics;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The metrics of a run, ordered by name and label.
 *
 * @param counters numbers that only increase
 * @param gauges numbers that change over virtual time
 * @param histograms distributions of durations
 */
public record MetricFigures(List<CounterFigure> counters, List<GaugeFigure> gauges, List<HistogramFigure> histograms) {

    /** No metrics, for runs that do not record them. */
    public static final MetricFigures NONE = new MetricFigures(List.of(), List.of(), List.of());

    /** Copies the lists. */
    public MetricFigures {
        counters = List.copyOf(counters);
        gauges = List.copyOf(gauges);
        histograms = List.copyOf(histograms);
    }

    /** A counter at the end of the run. */
    public record CounterFigure(String name, String label, long value) {}

    /**
     * A gauge's values during the run.
     *
     * @param last the final value
     * @param mean the mean over virtual time
     * @param points the changes of the value, in chronological order
     */
    public record GaugeFigure(String name, String label, long last, long max, double mean, List<Point> points) {
        /** Copies the list. */
        public GaugeFigure {
            points = List.copyOf(points);
        }
    }

    /** A value of a gauge, and the virtual time in nanoseconds from which it holds. */
    public record Point(long at, long value) {}

    /** A summary of a histogram. Its values are in nanoseconds and accurate to 0.1%. */
    public record HistogramFigure(String name, String label, long count, long p50, long p99, long max) {}

    /**
     * Reads the metrics at the end of a run.
     *
     * @param at the virtual time in nanoseconds at which the run ended
     */
    public static MetricFigures of(Metrics metrics, long at) {
        List<CounterFigure> counters = new ArrayList<>();
        metrics.counters()
                .forEach((key, counter) -> counters.add(new CounterFigure(key.name(), key.label(), counter.value())));
        List<GaugeFigure> gauges = new ArrayList<>();
        metrics.gauges().forEach((key, gauge) -> gauges.add(figure(key, gauge, at)));
        List<HistogramFigure> histograms = new ArrayList<>();
        metrics.histograms().forEach((key, histogram) -> histograms.add(figure(key, histogram)));
        return new MetricFigures(counters, gauges, histograms);
    }

    private static GaugeFigure figure(Metrics.Key key, Gauge gauge, long at) {
        List<Point> points = new ArrayList<>(gauge.points());
        for (int i = 0; i < gauge.points(); i++) {
            points.add(new Point(gauge.timeOf(i), gauge.valueOf(i)));
        }
        return new GaugeFigure(key.name(), key.label(), gauge.value(), gauge.highest(), gauge.mean(at), points);
    }

    private static HistogramFigure figure(Metrics.Key key, Histogram histogram) {
        return new HistogramFigure(
                key.name(),
                key.label(),
                histogram.getTotalCount(),
                histogram.getValueAtPercentile(50),
                histogram.getValueAtPercentile(99),
                histogram.getMaxValue());
    }
}
