package dev.orrery.scenarios.compare;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Band;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.LinePlot.Point;
import dev.orrery.reports.plot.LinePlot.Reach;
import dev.orrery.reports.plot.LinePlot.Stroke;
import dev.orrery.reports.plot.Plot;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.MetricKind.Unit;
import dev.orrery.scenarios.compare.PairedDifference.Interval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Curves of the measures over the value in which the variants differ. */
final class MeasureCurves {
    private static final double NANOS_PER_MS = 1e6;

    /** The part of a measure's name that distinguishes the curves of one plot. */
    private static final Pattern DETAIL = Pattern.compile("(?<=-latency)\\.p[0-9]+|(?<=^unavailable) in zone .*");

    private final Variant baseline;
    private final VariedValue value;

    private MeasureCurves(Variant baseline, VariedValue value) {
        this.baseline = baseline;
        this.value = value;
    }

    /** Draws all measures that differ; none if the variants differ in more than one number or duration. */
    static List<Plot> of(Comparison comparison) {
        return VariedValue.of(comparison.variants())
                .map(value -> new MeasureCurves(comparison.baseline(), value).plots(comparison.results()))
                .orElse(List.of());
    }

    private List<Plot> plots(List<VariantResult> results) {
        Map<ComparedMeasure, Map<Variant, Difference>> all = new TreeMap<>();
        results.forEach(result -> result.differences()
                .forEach(each -> all.computeIfAbsent(each.measure(), first -> new LinkedHashMap<>())
                        .put(result.variant(), each)));
        // Maelstrom's count would repeat the chart of messages per operation.
        all.remove(ComparedMeasure.of(MetricKind.MAELSTROM_MESSAGES));
        Map<String, Map<ComparedMeasure, Map<Variant, Difference>>> groups = new LinkedHashMap<>();
        all.forEach((measure, differences) -> groups.computeIfAbsent(
                        DETAIL.matcher(measure.name()).replaceFirst(""), name -> new TreeMap<>())
                .put(measure, differences));
        List<Plot> plots = new ArrayList<>();
        groups.forEach((name, measures) -> {
            boolean differs = measures.values().stream()
                    .flatMap(each -> each.values().stream())
                    .anyMatch(each -> each.figures().differs());
            if (differs) {
                plots.add(plot(name, measures));
            }
        });
        return plots;
    }

    private Plot plot(String name, Map<ComparedMeasure, Map<Variant, Difference>> measures) {
        List<Line> lines = new ArrayList<>();
        List<Band> bands = new ArrayList<>();
        measures.forEach((measure, differences) -> {
            Matcher detail = DETAIL.matcher(measure.name());
            String curve = detail.find() ? detail.group().substring(1).replace("p999", "p99.9") : "mean over the seeds";
            List<Point> points = new ArrayList<>();
            List<Reach> reaches = new ArrayList<>();
            addMeans(differences, points, reaches);
            lines.add(new Line(
                    differences.values().stream().anyMatch(Difference::hasLowerBound) ? curve + " (at least)" : curve,
                    Stroke.MEASURED,
                    points));
            bands.add(new Band(measures.size() == 1 ? "95% interval" : curve + ", 95% interval", reaches));
        });
        Unit unit = measures.keySet().iterator().next().measure().unit();
        String y = unit == Unit.NANOSECONDS ? "ms" : unit == Unit.PERCENT ? "%" : name;
        return new LinePlot(
                "by-value-" + name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-"),
                title(name),
                Axis.linear(value.key() + value.unit()),
                name.endsWith("-latency") || name.contains("-latency ") ? Axis.logarithmic(y) : Axis.linear(y),
                lines,
                bands);
    }

    /** Returns a metric's name in words, such as "Operation latency" for {@code op-latency}. */
    private static String title(String name) {
        String words = name.replaceFirst("^unavailable$", "longest outage")
                .replaceAll("\\bop\\b", "operation")
                .replace("/", " per ")
                .replaceAll("[-.](?=[a-z])", " ");
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
    }

    /** Adds each variant's mean, and the interval of its difference from the baseline, in the order of the varied value. */
    private void addMeans(Map<Variant, Difference> differences, List<Point> points, List<Reach> reaches) {
        Double first = value.numbers().get(baseline);
        if (first != null) {
            double mean = scaled(differences.values().iterator().next(), 0);
            points.add(new Point(first, mean));
            reaches.add(new Reach(first, mean, mean));
        }
        differences.forEach((variant, each) -> {
            Double number = value.numbers().get(variant);
            if (number != null) {
                Interval interval = each.figures().interval();
                points.add(new Point(number, scaled(each, each.figures().difference())));
                reaches.add(new Reach(number, scaled(each, interval.low()), scaled(each, interval.high())));
            }
        });
        points.sort(Comparator.comparingDouble(Point::x));
        reaches.sort(Comparator.comparingDouble(Reach::x));
    }

    /** Returns the baseline's mean plus a difference, in milliseconds if it is a duration. */
    private static double scaled(Difference measured, double difference) {
        double sum = Math.max(0, measured.figures().baseline() + difference);
        return measured.measure().measure().unit() == Unit.NANOSECONDS ? sum / NANOS_PER_MS : sum;
    }
}
