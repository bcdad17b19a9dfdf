package dev.orrery.scenarios.compare;

import dev.orrery.reports.plot.Table;
import dev.orrery.scenarios.MetricKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a variant against one baseline. It does not depend on the runs of the other variants.
 *
 * @param isComparable whether both are equally long, without which only their checks are compared
 */
public record VariantResult(Variant variant, List<Difference> differences, boolean isComparable) {
    static final String BETTER = "better";
    static final String WORSE = "worse";
    static final String MIXED = "mixed";
    static final String TOO_FEW_SEEDS = "too few seeds";

    /** Compares some of the metrics. Those with a {@link Rank} are tested as a separate family, so the others cannot hide a difference. */
    static VariantResult of(
            VariantRuns baseline, VariantRuns variant, Stream<ComparedMeasure> measures, Limits limits) {
        return new VariantResult(
                variant.variant(),
                measures
                        .flatMap(measure -> Difference.of(measure, baseline, variant, limits).stream())
                        .collect(Collectors.partitioningBy(each -> each.usual() == Rank.NONE))
                        .values()
                        .stream()
                        .flatMap(family -> byHolmsMethod(family).stream())
                        .sorted(Comparator.comparing(Difference::measure))
                        .toList(),
                Limits.haveOneDuration(baseline.variant(), variant.variant()));
    }

    /** Marks the differences that are significant together: the least probable difference must pass the strictest limit. */
    private static List<Difference> byHolmsMethod(List<Difference> family) {
        List<Difference> sorted = new ArrayList<>(family);
        sorted.sort(Comparator.comparingDouble(each -> each.figures().chance()));
        long tests = family.stream().filter(each -> each.figures().chance() < 1).count();
        for (int i = 0; i < tests && sorted.get(i).figures().chance() * (tests - i) <= Difference.MAX_CHANCE; i++) {
            sorted.set(i, sorted.get(i).found());
        }
        return sorted;
    }

    private Rank rank(Difference difference) {
        PairedDifference figures = difference.figures();
        return isFastByFailing(difference)
                ? Rank.NONE
                : difference.usual().between(difference.measure(), figures.baseline(), figures.variant());
    }

    /** Returns whether a latency is lower for a side that answered less than half as many requests. */
    private boolean isFastByFailing(Difference difference) {
        return difference.measure().measure().isLatency()
                && differences.stream()
                        .anyMatch(other -> other.measure().equals(ComparedMeasure.ANSWERED)
                                && other.direction() != difference.direction()
                                && other.change() > 0.5);
    }

    /** Returns the differences that matter, by rank. Within a rank, answered requests are first, and then the largest difference in a column. */
    private Stream<Difference> ranked() {
        return differences.stream()
                .filter(each -> rank(each) != Rank.NONE)
                .sorted(Comparator.comparing(this::rank)
                        .thenComparing(each -> !each.measure().equals(ComparedMeasure.ANSWERED))
                        .thenComparing(each -> !each.measure().isColumn())
                        .thenComparingDouble(each -> -each.change()));
    }

    Rank decidingRank() {
        return ranked().filter(Difference::isCertain)
                .map(this::rank)
                .filter(Rank::decides)
                .findFirst()
                .orElse(Rank.NONE);
    }

    /**
     * Returns the deciding difference in a direction. A broken check is never outweighed, even if the other side left it undecided. A
     * limited metric is not outweighed by metrics without a limit, however small its difference is, or if lower bounds leave it open.
     */
    private Optional<Difference> deciding(int direction) {
        Rank first = decidingRank();
        Stream<Difference> ofFirstRank =
                ranked().filter(each -> each.isCounterexample() || (each.isCertain() && rank(each) == first));
        Stream<Difference> limited = differences.stream()
                .filter(each ->
                        first.compareTo(Rank.LIMITED) > 0 && each.usual() == Rank.LIMITED && !isFastByFailing(each))
                .filter(each -> each.isCertain()
                        || (each.certainty() == Difference.Certainty.CUT_SHORT && rank(each) == Rank.LIMITED));
        return Stream.concat(ofFirstRank, limited)
                .filter(each -> each.direction() == direction && first != Rank.NONE)
                .min(Comparator.comparing(each -> !each.isCertain()));
    }

    /** Returns the largest certain difference that matters only to operators: in messages, or in an internal metric. */
    Optional<Difference> unnoticed() {
        Stream<Difference> messages = differences.stream()
                .filter(each -> each.measure().measure() == MetricKind.MESSAGES && each.change() > Rank.MIN_CHANGE);
        return Stream.concat(messages, ranked().filter(each -> rank(each) == Rank.INTERNAL))
                .filter(Difference::isCertain)
                .max(Comparator.comparingDouble(Difference::change));
    }

    /** Returns the main metric that lower bounds leave unknown, if there is one. */
    private Optional<Difference> unknown() {
        return differences.stream()
                .filter(each -> each.certainty() == Difference.Certainty.CUT_SHORT)
                .filter(each -> each.measure().isColumn() || each.usual().compareTo(Rank.LATENCY) < 0)
                .findFirst();
    }

    /** Returns the result in words, such as {@code better}, {@code mixed} or {@code no difference found}. */
    public String words() {
        if (decidingRank() != Rank.NONE) {
            return deciding(-1).isEmpty() ? BETTER : deciding(1).isEmpty() ? WORSE : MIXED;
        } else if (ranked().anyMatch(each -> rank(each).decides() && !each.isCounterexample())
                && differences.stream().allMatch(each -> each.figures().seeds() < minSeeds())) {
            return TOO_FEW_SEEDS;
        } else if (differences.isEmpty() || !isComparable || unknown().isPresent()) {
            return "inconclusive";
        }
        boolean missesDiffer = ranked().anyMatch(each -> rank(each) == Rank.THRESHOLDS);
        return missesDiffer || (certain(0).findAny().isEmpty() && unnoticed().isEmpty())
                ? "no difference found"
                : "no difference for clients found";
    }

    /** Returns the evidence for the result; empty if no difference was found. */
    public String reason() {
        if (words().equals(TOO_FEW_SEEDS)) {
            return "use at least " + minSeeds();
        }
        return Stream.of(1, -1)
                .flatMap(direction -> deciding(direction).stream())
                .map(Difference::phrase)
                .reduce((gain, loss) -> gain + ", but " + loss)
                .or(() -> Optional.of("their durations differ: give all variants one with --base")
                        .filter(_ -> !isComparable))
                .or(() -> unknown()
                        .map(each -> each.measure().kind().isShareOfRuns()
                                ? "some runs did not decide whether "
                                        + each.measure().name()
                                : "no difference found, but " + each.measure().label() + " is only a lower bound"))
                .or(() -> ranked().filter(each -> rank(each) == Rank.THRESHOLDS)
                        .findFirst()
                        .map(each -> "perhaps by chance, " + each.phrase()))
                .or(() -> unnoticed().map(Difference::phrase))
                .orElse(
                        differences.stream()
                                        .anyMatch(each ->
                                                each.isCertain() && each.usual().decides())
                                ? "the metrics that decide differ too little to matter"
                                : "");
    }

    /** Returns the seeds that a difference needs to be found. Chance makes a variant better or worse in all of n seeds with probability 2^(1-n). */
    private long minSeeds() {
        long tests = differences.stream()
                .filter(each -> each.usual() != Rank.NONE && each.figures().differs())
                .count();
        long seeds = 1;
        while (tests > Difference.MAX_CHANCE * (1L << (seeds - 1))) {
            seeds++;
        }
        return seeds;
    }

    /** Describes what is worse in the variant, the most important first. An uncertain difference counts if it would change the result, or is in messages. */
    Stream<String> costs() {
        Stream<Difference> worse = ranked().filter(each ->
                each.direction() < 0 && (each.isCertain() || rank(each).compareTo(decidingRank()) < 0));
        Stream<Difference> messages = differences.stream()
                .filter(each -> each.measure().measure() == MetricKind.MESSAGES
                        && each.figures().excludesZero()
                        && Rank.matters(
                                each.figures().baseline(), each.figures().variant()));
        return Stream.concat(worse, messages).map(each -> (each.isCertain() ? "" : "perhaps ") + each.phrase());
    }

    /** Returns the certain differences in a direction, however small, without the details by operation and zone that have no limit. */
    Stream<Difference> certain(int direction) {
        return differences.stream()
                .filter(each -> each.isCertain()
                        && each.direction() == direction
                        && (each.measure().kind().isMain() || each.usual() == Rank.LIMITED));
    }

    /** Returns the table of all metrics. Of the two counts of messages per operation, the second is omitted if it repeats the first. */
    public Table metrics() {
        Map<List<String>, List<String>> rows = new LinkedHashMap<>();
        for (Difference difference : differences) {
            List<String> row = difference.row();
            boolean countsMessages = difference.measure().measure().source() == MetricKind.Source.TRAFFIC;
            rows.putIfAbsent(countsMessages ? row.subList(1, row.size()) : row, row);
        }
        return new Table(
                "metrics",
                "Metrics of " + variant.name(),
                List.of("metric", "result", "baseline", "variant", "difference", "95% interval"),
                List.copyOf(rows.values()));
    }
}
