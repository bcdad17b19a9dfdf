package dev.orrery.scenarios.compare;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.GuessedTime;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The measured differences between variants of a scenario. */
public final class Comparison {
    private final List<VariantRuns> all = new ArrayList<>();
    private final SeedRange seeds;
    private final Ending ending;
    private final List<VariantCurves> curves;
    private final List<Failure> failures = new ArrayList<>();
    private final List<VariantResult> results;
    private final List<ComparedMeasure> columns;
    private final Optional<GuessedTime> guess;
    private final Limits limits;
    private final BestVariant best;

    /** The first seed with which a variant failed, although the scenario does not expect it, and the number of such seeds. */
    public record Failure(Variant variant, Seed seed, long seeds) {}

    /** The verdict on all runs of a variant, and the results of its thresholds. */
    public record Outcome(Variant variant, Verdict verdict, List<LimitResult> limits) {}

    /** Compares the runs, which are listed by the index of their seed and then by variant. */
    Comparison(
            List<Variant> variants,
            SeedRange seeds,
            Ending ending,
            SortedMap<Long, List<RunFigures>> figures,
            List<VariantCurves> curves) {
        this.seeds = seeds;
        this.ending = figures.size() == seeds.count() ? Ending.COMPLETE : ending;
        this.curves = curves;
        limits = Limits.of(variants);
        List<Seed> done = figures.keySet().stream()
                .map(place -> new Seed(seeds.first() + place))
                .toList();
        for (Variant variant : variants) {
            int index = all.size();
            all.add(VariantRuns.of(
                    variant,
                    figures.values().stream().map(runs -> runs.get(index)).toList(),
                    done));
            List<Long> failed = figures.entrySet().stream()
                    .filter(seed -> seed.getValue().get(index).verdict() == Verdict.FAIL)
                    .map(Map.Entry::getKey)
                    .toList();
            if (!failed.isEmpty()) {
                failures.add(new Failure(variant, new Seed(seeds.first() + failed.get(0)), failed.size()));
            }
        }
        List<ComparedMeasure> measures =
                all.stream().flatMap(VariantRuns::measures).distinct().toList();
        results = all.stream()
                .skip(1)
                .map(variant -> VariantResult.of(all.get(0), variant, measures.stream(), limits))
                .toList();
        columns = measures.stream()
                .filter(ComparedMeasure::isColumn)
                .sorted()
                .sorted(Comparator.comparing(each -> !each.equals(ComparedMeasure.ANSWERED)))
                .toList();
        // A failure ranks above every time, so it decides even if a time was guessed.
        guess = variants.stream()
                .filter(variant -> failures.isEmpty())
                .flatMap(variant -> GuessedTime.in(variant.subject().scenario()).stream())
                .findFirst();
        best = guess.map(time -> new BestVariant(List.of(), "the result depends on " + time.timeAndFix()))
                .orElseGet(() ->
                        BestVariant.among(all, measures, limits, variant -> VariedValue.label(variant, variants)));
    }

    /** Returns the variants, the baseline first. */
    public List<Variant> variants() {
        return all.stream().map(VariantRuns::variant).toList();
    }

    Variant baseline() {
        return all.get(0).variant();
    }

    SeedRange seeds() {
        return seeds;
    }

    Ending ending() {
        return ending;
    }

    /** Returns whether the user stopped the comparison. */
    public boolean isInterrupted() {
        return ending == Ending.INTERRUPTED;
    }

    /** Returns whether no variant failed, and a variant lacks a time that its latencies depend on. */
    public boolean restsOnGuess() {
        return guess.isPresent();
    }

    /** Returns the number of seeds with which all variants ran. */
    public long done() {
        return all.get(0).runs().size();
    }

    /** Returns the first failure of each variant that has one. */
    public List<Failure> failures() {
        return failures;
    }

    /** Returns the result for each variant but the baseline. */
    public List<VariantResult> results() {
        return results;
    }

    /** Returns the variant to choose. */
    public BestVariant best() {
        return best;
    }

    /** Returns the outcome of each variant. None passes if the comparison was interrupted or {@link #restsOnGuess}. */
    public List<Outcome> outcomes() {
        return all.stream()
                .map(each -> new Outcome(
                        each.variant(), each.verdict().inDoubtIf(isInterrupted() || restsOnGuess()), each.limits()))
                .toList();
    }

    /** Returns whether all runs of all variants passed. */
    public Verdict verdict() {
        return Verdict.worst(outcomes().stream().map(Outcome::verdict));
    }

    /** Returns the warnings about faults and settings, each with its variants. */
    public List<String> warnings() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        all.forEach(each -> each.warnings()
                .forEach(line -> names.computeIfAbsent(line, first -> new ArrayList<>())
                        .add(VariedValue.label(each.variant(), variants()))));
        return names.entrySet().stream()
                .map(line ->
                        (line.getValue().size() == all.size() ? "all variants" : String.join("; ", line.getValue()))
                                + ": " + line.getKey())
                .toList();
    }

    /** Returns a row for each variant: with its thresholds if there are any, and otherwise with its means over the seeds. */
    public Table table() {
        VariantTable table = new VariantTable(all);
        return limits.all().isEmpty() ? table.means("result", columns) : table.limits(limits);
    }

    /** Returns the means over the seeds; empty if the main table has them. */
    public Optional<Table> means() {
        return limits.all().isEmpty() ? Optional.empty() : Optional.of(new VariantTable(all).means("means", columns));
    }

    /** Returns the number of columns with which each table names a variant. */
    public int keyColumns() {
        return new VariantTable(all).keyColumns();
    }

    /** Returns the last column of the table, with a style for the result's first words. */
    public List<String> resultColumn(UnaryOperator<String> style) {
        Stream<String> others = results.stream()
                .map(result -> style.apply(result.words().toUpperCase(Locale.ROOT))
                        + (result.reason().isEmpty() ? "" : ": " + result.reason()));
        return Stream.concat(Stream.of("baseline"), others).toList();
    }

    /** Returns notes on what this comparison cannot show. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (all.stream().allMatch(VariantRuns::isOneRun)) {
            notes.add(
                    "all seeds gave the same values, so the result rests on one run; it may differ with random latencies or arrivals");
        }
        Stream<Measured> shown = limits.all().isEmpty()
                ? all.stream().flatMap(each -> columns.stream().flatMap(metric -> each.values(metric).stream()))
                : all.stream()
                        .flatMap(each -> each.limits().stream())
                        .flatMap(limit -> Stream.ofNullable(limit.worst()))
                        .map(LimitResult.Worst::value);
        if (shown.anyMatch(Measured::atLeast)) {
            notes.add(">= marks a lower bound: clients timed out or were idle, or the run ended first");
        }

        return notes;
    }

    /** Returns the curves of all variants, one over the other. */
    List<Plot> plots() {
        return List.of(
                VariantCurves.latencyPlot(lines((i, name) -> curves.get(i).latency(name))),
                new LinePlot(
                        "throughput",
                        "Completed operations, mean over the seeds",
                        Axis.linear("time (s)"),
                        Axis.linear("operations per second"),
                        lines((i, name) -> curves.get(i).throughput(name))),
                bySeed("late", "p99 latency by seed", Axis.logarithmic("latency (ms)"), ComparedMeasure::isMainP99),
                bySeed(
                        "unavailable",
                        "Longest outage by seed",
                        Axis.linear("unavailable (ms)"),
                        ComparedMeasure.of(MetricKind.UNAVAILABLE)::equals));
    }

    private List<Line> lines(BiFunction<Integer, String, Line> line) {
        return IntStream.range(0, all.size())
                .mapToObj(i -> line.apply(i, VariedValue.label(all.get(i).variant(), variants())))
                .toList();
    }

    private Plot bySeed(String id, String title, Axis axis, Predicate<ComparedMeasure> isShown) {
        return new LinePlot(id, title, axis, Axis.percent("seeds (%)"), lines((i, name) -> {
            List<Measured> values = columns.stream()
                    .filter(isShown)
                    .flatMap(each -> all.get(i).values(each).stream())
                    .toList();
            String label = values.stream().anyMatch(Measured::atLeast) ? name + " (at least)" : name;
            return values.isEmpty()
                    ? new Line(name, LinePlot.Stroke.STEPS, List.of())
                    : Line.distribution(
                            label,
                            values.stream()
                                    .map(each -> each.nanos() / 1e6)
                                    .sorted()
                                    .toList());
        }));
    }
}
