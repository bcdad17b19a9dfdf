package dev.orrery.reports.page;

import dev.orrery.reports.figure.Sparkline;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.MetricFigures;
import dev.orrery.scenarios.result.MetricFigures.CounterFigure;
import dev.orrery.scenarios.result.MetricFigures.GaugeFigure;
import dev.orrery.scenarios.result.MetricFigures.HistogramFigure;
import dev.orrery.scenarios.result.RunResult;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Folded section with the system's own metrics. */
final class MetricsSection {
    private MetricsSection() {}

    static void write(PageFrame frame, SavedRun run) {
        MetricFigures metrics = run.result().metrics();
        int all = metrics.counters().size()
                + metrics.gauges().size()
                + metrics.histograms().size();
        if (all == 0) {
            return;
        }
        Markup page = frame.folded("metrics", "Metrics");

        gauges(page, run.result());
        counters(page, metrics);
        histograms(page, metrics);
    }

    private static void gauges(Markup page, RunResult result) {
        long end = result.extent().virtualNanos();
        new HtmlTable<>(result.metrics().gauges())
                .name("Gauge", GaugeFigure::name)
                .text("", GaugeFigure::label)
                .markup("Over time", (cell, gauge) -> cell.append(Sparkline.of(gauge.points(), end)))
                .count("Last", GaugeFigure::last)
                .count("Max", GaugeFigure::max)
                .number("Mean", gauge -> Format.number(gauge.mean()))
                .writeIfAny(page);
    }

    /** Writes one row for each counter: its total, and the value for each label. */
    private static void counters(Markup page, MetricFigures metrics) {
        SortedMap<String, List<CounterFigure>> byName = metrics.counters().stream()
                .collect(Collectors.groupingBy(CounterFigure::name, TreeMap::new, Collectors.toList()));
        new HtmlTable<>(byName.values())
                .name("Counter", counters -> counters.get(0).name())
                .count(
                        "Total",
                        counters -> counters.stream()
                                .mapToLong(CounterFigure::value)
                                .sum())
                .text(
                        "By label",
                        counters -> counters.stream()
                                .filter(counter -> !counter.label().isEmpty())
                                .map(counter -> counter.label() + "\u00A0" + Format.count(counter.value()))
                                .collect(Collectors.joining(", ")))
                .writeIfAny(page);
    }

    private static void histograms(Markup page, MetricFigures metrics) {
        new HtmlTable<>(metrics.histograms())
                .name("Duration", HistogramFigure::name)
                .text("", HistogramFigure::label)
                .count("Count", HistogramFigure::count)
                .duration("p50", HistogramFigure::p50)
                .duration("p99", HistogramFigure::p99)
                .duration("Max", HistogramFigure::max)
                .writeIfAny(page);
    }
}
