package dev.orrery.scenarios.compare;

import dev.orrery.reports.plot.Axis;
import dev.orrery.reports.plot.LinePlot;
import dev.orrery.reports.plot.LinePlot.Line;
import dev.orrery.reports.plot.Plot;
import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.compare.ComparedMeasure.Kind;
import dev.orrery.scenarios.compare.PairedDifference.Interval;
import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measured differences between variants of a scenario.
 *
 * @param variants the baseline first
 * @param seeds the seeds that were to be run
 * @param done the number of seeds with which all variants ran
 * @param differences those of each variant to the baseline, in the order of the variants, then of the measures
 * @param failures the first failure of each variant that has one
 * @param verdict whether all runs of all variants passed
 * @param plots the curves of all variants, one over the other
 * @param warnings the warnings about faults and settings, each with its variant
 */
public record Comparison(
        List<Variant> variants,
        SeedRange seeds,
        long done,
        List<Difference> differences,
        List<Failure> failures,
        Verdict verdict,
        List<Plot> plots,
        List<String> warnings) {

    /** The greatest probability with which any of the differences that are called found is due to chance alone. */
    static final double MAX_CHANCE = 0.05;

    /** The measures that outweigh all later ones, the weightiest first. */
    private static final List<Set<Kind>> PROMISES =
            List.of(Set.of(Kind.CHECK), Set.of(Kind.FAILED_RUNS, Kind.THRESHOLD));

    private static final double NANOS_PER_MS = 1e6;

    /** Copies the lists. */
    public Comparison {
        variants = List.copyOf(variants);
        differences = List.copyOf(differences);
        failures = List.copyOf(failures);
        plots = List.copyOf(plots);
        warnings = List.copyOf(warnings);
    }

    /** The first seed with which a variant failed, although the scenario does not expect it, and the number of such seeds. */
    public record Failure(Variant variant, Seed seed, long seeds) {}

    /** The certainty of a difference. */
    public enum Certainty {
        /** The end of a run or a shorter timeout cut the metric short, so the true difference is unknown. */
        CUT_SHORT,
        /** All figures are equal. */
        EQUAL,
        /** Chance alone often leads to such a difference. */
        NOT_FOUND,
        /** Chance alone rarely leads to such a difference, but may well do so in one of so many measures. */
        POSSIBLE,
        /** All seeds gave the same run, which differs. So nothing is random, and many seeds say no more than one. */
        ONE_RUN,
        /** Chance alone hardly ever leads to such a difference, even in one of so many measures. */
        FOUND
    }

    /**
     * The difference of a variant to the baseline in one measure.
     *
     * @param isBaselineCutShort whether the baseline's value is only a lower bound, because a run ended first
     * @param isVariantCutShort whether the variant's value is only a lower bound
     */
    public record Difference(
            Variant variant,
            ComparedMeasure measure,
            PairedDifference figures,
            Certainty certainty,
            boolean isBaselineCutShort,
            boolean isVariantCutShort) {

        /** Returns the judged difference. A lower bound can only show that its side has the larger value. */
        private Difference judged(PairedDifference measured, Certainty statistical) {
            boolean isSmallerCutShort = measured.difference() > 0 ? isBaselineCutShort : isVariantCutShort;
            boolean isUnknown = statistical.compareTo(Certainty.POSSIBLE) < 0 ? isCutShort() : isSmallerCutShort;
            return new Difference(
                    variant,
                    measure,
                    measured,
                    isUnknown ? Certainty.CUT_SHORT : statistical,
                    isBaselineCutShort,
                    isVariantCutShort);
        }

        private boolean isCutShort() {
            return isBaselineCutShort || isVariantCutShort;
        }

        /** Returns the baseline's mean, such as {@code 12s}, or {@code >= 12s} for a lower bound. */
        public String baselineValue() {
            return (isBaselineCutShort ? ">= " : "") + measure.format(figures.baseline());
        }

        /** Returns the variant's mean, written like the baseline's. */
        public String variantValue() {
            return (isVariantCutShort ? ">= " : "") + measure.format(figures.variant());
        }

        /** Returns whether the variant was found to be better than the baseline. */
        public boolean isBetter() {
            return certainty == Certainty.FOUND && measure.judge(figures.difference()) > 0;
        }

        /** Returns whether the variant was found to be worse than the baseline. */
        public boolean isWorse() {
            return certainty == Certainty.FOUND && measure.judge(figures.difference()) < 0;
        }

        /** Returns the result in words, such as {@code better} or {@code no difference found}. */
        public String words() {
            double difference = figures.difference();
            String word = measure.judge(difference) > 0
                    ? "better"
                    : measure.judge(difference) < 0 ? "worse" : difference > 0 ? "more" : "fewer";
            return switch (certainty) {
                case CUT_SHORT -> "cannot be compared";
                case EQUAL -> "equal";
                case NOT_FOUND -> "no difference found";
                case POSSIBLE -> "perhaps " + word;
                case ONE_RUN -> word + " in this run";
                case FOUND -> word;
            };
        }

        /**
         * Returns the size of the difference: in percent of the baseline if that is usual for the measure, such as
         * {@code -12.1%}; otherwise in the unit of the measure.
         */
        public String size() {
            if (certainty == Certainty.CUT_SHORT) {
                return "-";
            }
            return isRelative()
                    ? ComparedMeasure.formatShare(figures.difference() / figures.baseline())
                    : measure.formatDifference(figures.difference());
        }

        /** Returns the 95 % interval of the difference, written like its size. */
        public String interval() {
            if (isCutShort()) {
                return "-";
            }
            Interval interval = isRelative() ? figures.relative() : figures.interval();
            return Stream.of(interval.low(), interval.high())
                    .map(end -> isRelative() ? ComparedMeasure.formatShare(end) : measure.formatDifference(end))
                    .collect(Collectors.joining(" … "));
        }

        private boolean isRelative() {
            return measure.isRelative() && figures.baseline() != 0;
        }
    }

    /**
     * The result for a variant: the main measures in which it differs from the baseline.
     *
     * @param better the measures in which it was found to be better
     * @param worse the measures in which it was found to be worse
     * @param other the measures in which it was found to differ, which clients do not notice; and differences that only one run shows
     * @param isKnown whether there were enough seeds to find a difference
     * @param isCutShort whether the end of a run left the difference in a main metric unknown
     */
    public record Result(
            Variant variant,
            List<Difference> better,
            List<Difference> worse,
            List<Difference> other,
            boolean isKnown,
            boolean isCutShort) {

        /**
         * Returns the result in words, such as {@code better}, {@code mixed} or {@code no difference found}. Checks decide before thresholds, and
         * thresholds before all other measures, however fast a variant is.
         */
        public String words() {
            for (Set<Kind> promises : PROMISES) {
                boolean isBetter = better.stream()
                        .anyMatch(each -> promises.contains(each.measure().kind()));
                boolean isWorse = worse.stream()
                        .anyMatch(each -> promises.contains(each.measure().kind()));
                if (isBetter != isWorse) {
                    return isBetter ? "better" : "worse";
                }
            }
            if (!better.isEmpty()) {
                return worse.isEmpty() ? "better" : "mixed";
            }
            if (!worse.isEmpty()) {
                return "worse";
            }
            if (isCutShort) {
                return "inconclusive";
            }
            if (!isKnown) {
                return "too few seeds";
            }
            if (isOneRun()) {
                return "one run";
            }
            return other.isEmpty() ? "no difference found" : "no difference for clients found";
        }

        /** Returns whether nothing is random, so that all seeds gave the same run. */
        public boolean isOneRun() {
            return other.stream().anyMatch(each -> each.certainty() == Certainty.ONE_RUN);
        }

        /** Returns the measures with the sizes of their differences, such as {@code op-latency.p99 -12.1%}. */
        public static String list(List<Difference> differences) {
            return differences.stream()
                    .map(each -> each.measure().name() + " " + each.size())
                    .collect(Collectors.joining(", "));
        }
    }

    static Comparison of(
            List<Variant> variants,
            SeedRange seeds,
            SortedMap<Long, List<RunFigures>> figures,
            List<VariantCurves> curves) {
        List<List<RunFigures>> bySeed = List.copyOf(figures.values());
        SortedSet<ComparedMeasure> measures = new TreeSet<>();
        bySeed.forEach(runs -> runs.forEach(run -> measures.addAll(run.values().keySet())));
        List<Difference> differences = new ArrayList<>();
        List<Difference> ofOneRun = new ArrayList<>();
        for (int i = 1; i < variants.size(); i++) {
            for (ComparedMeasure measure : measures) {
                PairedDifference difference = PairedDifference.of(
                        values(bySeed, 0, measure),
                        values(bySeed, i, measure),
                        variants.get(i).name() + " " + measure.name());
                if (difference.seeds() > 0) {
                    (isOneRun(bySeed, i) ? ofOneRun : differences)
                            .add(new Difference(
                                    variants.get(i),
                                    measure,
                                    difference,
                                    Certainty.EQUAL,
                                    isCutShort(bySeed, 0, measure),
                                    isCutShort(bySeed, i, measure)));
                }
            }
        }
        List<Failure> failures = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            failure(variants.get(i), i, seeds, figures).ifPresent(failures::add);
        }
        return new Comparison(
                variants,
                seeds,
                figures.size(),
                Stream.concat(judged(differences).stream(), ofOneRun.stream().map(Comparison::plain))
                        .sorted(Comparator.comparingInt(each -> variants.indexOf(each.variant())))
                        .toList(),
                failures,
                verdict(bySeed, failures),
                plots(variants, bySeed, curves),
                warnings(variants, bySeed));
    }

    private static List<String> warnings(List<Variant> variants, List<List<RunFigures>> bySeed) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            FaultWarnings warnings = new FaultWarnings();
            for (List<RunFigures> runs : bySeed) {
                warnings.add(runs.get(i).warnings());
            }
            for (String line : warnings.lines(bySeed.size())) {
                lines.add(variants.get(i).name() + ": " + line);
            }
        }
        return lines;
    }

    private static double[] values(List<List<RunFigures>> bySeed, int variant, ComparedMeasure measure) {
        return bySeed.stream()
                .mapToDouble(runs -> runs.get(variant).get(measure))
                .toArray();
    }

    private static boolean isCutShort(List<List<RunFigures>> bySeed, int variant, ComparedMeasure measure) {
        return bySeed.stream()
                .map(runs -> runs.get(variant))
                .anyMatch(run -> run.isComplete() && run.cutShort().contains(measure.name()));
    }

    /** Returns whether a variant and the baseline have the same figures with each of several seeds. */
    private static boolean isOneRun(List<List<RunFigures>> bySeed, int variant) {
        return bySeed.size() > 1
                && bySeed.stream()
                        .allMatch(runs -> runs.get(0).equals(bySeed.get(0).get(0))
                                && runs.get(variant).equals(bySeed.get(0).get(variant)));
    }

    /** Judges a difference that no chance has a part in. Only a failure that the other variant does not have is more than one run's detail. */
    private static Difference plain(Difference difference) {
        boolean differs = difference.figures().differs();
        Certainty certainty = difference.measure().kind().isShareOfRuns() ? Certainty.FOUND : Certainty.ONE_RUN;
        return difference.judged(difference.figures().withoutChance(), differs ? certainty : Certainty.EQUAL);
    }

    /** Decides how certain the differences are, by Holm's method: the least probable one must pass the strictest limit. */
    private static List<Difference> judged(List<Difference> differences) {
        List<Difference> ranked = differences.stream()
                .filter(each -> each.figures().chance() < 1)
                .sorted(Comparator.comparingDouble(each -> each.figures().chance()))
                .toList();
        int found = 0;
        while (found < ranked.size() && ranked.get(found).figures().chance() * (ranked.size() - found) <= MAX_CHANCE) {
            found++;
        }
        List<Difference> certain = ranked.subList(0, found);
        return differences.stream()
                .map(each -> each.judged(each.figures(), certainty(each, certain.contains(each))))
                .toList();
    }

    private static Certainty certainty(Difference difference, boolean found) {
        PairedDifference figures = difference.figures();
        if (found) {
            return Certainty.FOUND;
        }
        if (figures.chance() <= MAX_CHANCE) {
            return Certainty.POSSIBLE;
        }
        return figures.differs() ? Certainty.NOT_FOUND : Certainty.EQUAL;
    }

    private static Optional<Failure> failure(
            Variant variant, int index, SeedRange seeds, SortedMap<Long, List<RunFigures>> figures) {
        List<Long> failed = figures.entrySet().stream()
                .filter(seed -> seed.getValue().get(index).verdict() == Verdict.FAIL)
                .map(seed -> seeds.first() + seed.getKey())
                .toList();
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Failure(variant, new Seed(failed.get(0)), failed.size()));
    }

    private static Verdict verdict(List<List<RunFigures>> bySeed, List<Failure> failures) {
        if (!failures.isEmpty()) {
            return Verdict.FAIL;
        }
        boolean isCertain = !bySeed.isEmpty()
                && bySeed.stream().flatMap(List::stream).allMatch(run -> run.verdict() == Verdict.PASS);
        return isCertain ? Verdict.PASS : Verdict.INCONCLUSIVE;
    }

    private static List<Plot> plots(List<Variant> variants, List<List<RunFigures>> bySeed, List<VariantCurves> curves) {
        if (bySeed.isEmpty()) {
            return List.of();
        }
        return List.of(
                new LinePlot(
                        "latency",
                        "Latency of all operations",
                        Axis.logarithmic("latency (ms)"),
                        Axis.percent("operations (%)"),
                        lines(variants, (i, name) -> curves.get(i).latency(name))),
                new LinePlot(
                        "throughput",
                        "Completed operations, mean over the seeds",
                        Axis.linear("time (s)"),
                        Axis.linear("operations per second"),
                        lines(variants, (i, name) -> curves.get(i).throughput(name))),
                new LinePlot(
                        "late",
                        "p99 latency by seed",
                        Axis.logarithmic("latency (ms)"),
                        Axis.percent("seeds (%)"),
                        lines(
                                variants,
                                (i, name) ->
                                        distribution(name, values(bySeed, i, ComparedMeasure.of(Measure.PERCENTILE))))),
                new LinePlot(
                        "unavailable",
                        "Longest outage by seed",
                        Axis.linear("longest outage (ms)"),
                        Axis.percent("seeds (%)"),
                        lines(
                                variants,
                                (i, name) -> distribution(
                                        name, values(bySeed, i, ComparedMeasure.of(Measure.UNAVAILABLE))))));
    }

    private static List<Line> lines(List<Variant> variants, BiFunction<Integer, String, Line> line) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < variants.size(); i++) {
            lines.add(line.apply(i, variants.get(i).name()));
        }
        return lines;
    }

    private static Line distribution(String name, double[] nanos) {
        List<Double> ascending = new ArrayList<>();
        for (double value : nanos) {
            if (!Double.isNaN(value)) {
                ascending.add(value / NANOS_PER_MS);
            }
        }
        ascending.sort(null);
        return ascending.isEmpty()
                ? new Line(name, LinePlot.Stroke.STEPS, List.of())
                : Line.distribution(name, ascending);
    }

    /** Returns the baseline. */
    public Variant baseline() {
        return variants.get(0);
    }

    /** Returns the differences of one variant to the baseline. */
    public List<Difference> of(Variant variant) {
        return differences.stream()
                .filter(each -> each.variant().equals(variant))
                .toList();
    }

    /**
     * Returns the number of seeds below which no difference can be found, whatever its size: a variant that is better in all of
     * n seeds is so by chance with a probability of 2^(1-n).
     */
    public long minSeeds() {
        long tests =
                differences.stream().filter(each -> each.figures().chance() < 1).count();
        long seeds = 1;
        while (tests > MAX_CHANCE * (1L << (seeds - 1))) {
            seeds++;
        }
        return seeds;
    }

    /** Returns notes on what the seeds of this comparison cannot show. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (done < minSeeds()) {
            notes.add(fewSeeds());
        }
        if (results().stream().anyMatch(Result::isOneRun)) {
            notes.add("all seeds gave the same run, because nothing in it is random; the difference may be larger or"
                    + " smaller in other runs");
        }
        cutShort(false)
                .ifPresent(names -> notes.add("the end of a run cut " + names
                        + " short, so values with >= are lower bounds: use a longer duration"));
        cutShort(true)
                .ifPresent(
                        names -> notes.add(
                                "a shorter timeout cut latencies short, so values with >= are lower bounds: compare 'answered'"));
        return notes;
    }

    private Optional<String> cutShort(boolean isLatency) {
        return differences.stream()
                .filter(each -> each.isCutShort() && each.measure().measure().isLatency() == isLatency)
                .map(each -> each.measure().name())
                .distinct()
                .reduce((one, other) -> one + ", " + other);
    }

    private String fewSeeds() {
        return done + (done == 1 ? " seed is" : " seeds are")
                + " too few to detect a difference or to give reliable intervals: use at least " + minSeeds();
    }

    private static boolean isCertain(Certainty certainty) {
        return certainty == Certainty.EQUAL || certainty.compareTo(Certainty.ONE_RUN) >= 0;
    }

    /** Returns the result for each variant but the baseline. */
    public List<Result> results() {
        return variants.stream()
                .skip(1)
                .map(variant -> {
                    List<Difference> main = of(variant).stream()
                            .filter(each -> each.measure().kind().isMain()
                                    || each.measure().kind() == Kind.EVENT)
                            .filter(each -> each.certainty().compareTo(Certainty.ONE_RUN) >= 0)
                            .toList();
                    return new Result(
                            variant,
                            main.stream().filter(Difference::isBetter).toList(),
                            main.stream().filter(Difference::isWorse).toList(),
                            main.stream()
                                    .filter(each -> !each.isBetter() && !each.isWorse())
                                    .toList(),
                            done >= minSeeds() || of(variant).stream().allMatch(each -> isCertain(each.certainty())),
                            of(variant).stream()
                                    .anyMatch(each -> each.certainty() == Certainty.CUT_SHORT
                                            && each.measure().kind().isMain()));
                })
                .toList();
    }
}
