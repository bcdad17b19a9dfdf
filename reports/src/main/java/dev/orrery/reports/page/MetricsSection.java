package dev.orrery.reports.page;

import dev.orrery.reports.figure.Sparkline;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.folder.SavedRun;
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

    static void write(Markup page, SavedRun run) {
        MetricFigures metrics = run.result().metrics();
        int all = metrics.counters().size()
                + metrics.gauges().size()
                + metrics.histograms().size();
        if (all == 0) {
            return;
        }
        Section.open(page, "metrics", "Metrics");
        page.open("details")
                .element("summary", Format.count(all, "metric") + " reported by the system")
                .line();
        gauges(page, run.result());
        counters(page, metrics);
        histograms(page, metrics);
        page.close().close().line();
    }

    private static void gauges(Markup page, RunResult result) {
        if (result.metrics().gauges().isEmpty()) {
            return;
        }
        Section.openTable(page, "Gauge", "", "Over time", "Last#", "Max#", "Mean#");
        for (GaugeFigure gauge : result.metrics().gauges()) {
            page.open("tr");
            Section.name(page, gauge.name());
            Section.cell(page, gauge.label());
            page.open("td")
                    .append(Sparkline.of(gauge.points(), result.extent().virtualNanos()))
                    .close();
            Section.number(page, Format.count(gauge.last()));
            Section.number(page, Format.count(gauge.max()));
            Section.number(page, Format.number(gauge.mean()));
            page.close().line();
        }
        Section.closeTable(page);
    }

    /** Writes one row for each counter: its total, and the value for each label. */
    private static void counters(Markup page, MetricFigures metrics) {
        if (metrics.counters().isEmpty()) {
            return;
        }
        Section.openTable(page, "Counter", "Total#", "By label");
        SortedMap<String, List<CounterFigure>> byName = metrics.counters().stream()
                .collect(Collectors.groupingBy(CounterFigure::name, TreeMap::new, Collectors.toList()));
        byName.forEach((name, counters) -> {
            page.open("tr");
            Section.name(page, name);
            Section.number(
                    page,
                    Format.count(
                            counters.stream().mapToLong(CounterFigure::value).sum()));
            Section.cell(
                    page,
                    counters.stream()
                            .filter(counter -> !counter.label().isEmpty())
                            .map(counter -> counter.label() + "\u00A0" + Format.count(counter.value()))
                            .collect(Collectors.joining(", ")));
            page.close().line();
        });
        Section.closeTable(page);
    }

    private static void histograms(Markup page, MetricFigures metrics) {
        if (metrics.histograms().isEmpty()) {
            return;
        }
        Section.openTable(page, "Duration", "", "Count#", "Median#", "99 %#", "Max#");
        for (HistogramFigure histogram : metrics.histograms()) {
            page.open("tr");
            Section.name(page, histogram.name());
            Section.cell(page, histogram.label());
            Section.number(page, Format.count(histogram.count()));
            Section.number(page, Format.duration(histogram.p50()));
            Section.number(page, Format.duration(histogram.p99()));
            Section.number(page, Format.duration(histogram.max()));
            page.close().line();
        }
        Section.closeTable(page);
    }
}
