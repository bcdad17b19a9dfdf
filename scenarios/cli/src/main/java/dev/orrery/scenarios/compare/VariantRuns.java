package dev.orrery.scenarios.compare;

import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The runs of a variant, in the order of their seeds, and the results of its thresholds over these runs. */
record VariantRuns(Variant variant, List<RunFigures> runs, List<LimitResult> limits) {
    static VariantRuns of(Variant variant, List<RunFigures> runs, List<Seed> seeds) {
        return new VariantRuns(
                variant,
                runs,
                variant.subject().scenario().thresholds().stream()
                        .map(limit -> LimitResult.of(limit, runs, seeds))
                        .toList());
    }

    /** Returns the metrics of the runs. Checks and thresholds count only if they did not pass. */
    Stream<ComparedMeasure> measures() {
        return runs.stream()
                .flatMap(run -> Stream.concat(
                        run.values().keySet().stream(),
                        run.verdicts().keySet().stream()
                                .filter(measure -> run.verdicts().get(measure) != Verdict.PASS)));
    }

    List<Measured> values(ComparedMeasure measure) {
        return valuesSharedWith(this, measure);
    }

    /** Returns the values from the seeds in which another variant has the metric too. */
    List<Measured> valuesSharedWith(VariantRuns other, ComparedMeasure measure) {
        return IntStream.range(0, runs.size())
                .boxed()
                .filter(seed -> other.runs.get(seed).get(measure).isPresent())
                .flatMap(seed -> runs.get(seed).get(measure).stream())
                .toList();
    }

    /** Returns whether nothing is random, so that several seeds all gave the same values. */
    boolean isOneRun() {
        return runs.size() > 1
                && runs.stream()
                        .allMatch(run -> run.values().equals(runs.get(0).values())
                                && run.verdicts().equals(runs.get(0).verdicts()));
    }

    /** Returns whether it has thresholds, and every seed met them and passed its checks. */
    boolean meetsItsLimits() {
        return !limits.isEmpty() && verdict() == Verdict.PASS;
    }

    /** Returns the warnings, followed by what took place in no seed. */
    Stream<String> warnings() {
        return Stream.concat(findings().lines(runs.size()).stream(), findings().omitted(runs.size()).stream());
    }

    /** Returns the verdict of all runs. Each fault, check and threshold must take place in some run, unless an expected failure occurred. */
    Verdict verdict() {
        boolean showsFailure = runs.stream().anyMatch(run -> run.verdicts().containsValue(Verdict.FAIL));
        boolean omitsSomething = !findings().omitted(runs.size()).isEmpty()
                || limits.stream().anyMatch(limit -> limit.verdict() == Verdict.INCONCLUSIVE);
        return Verdict.worst(runs.stream().map(RunFigures::verdict))
                .inDoubtIf(runs.isEmpty() || (!showsFailure && omitsSomething));
    }

    private FaultWarnings findings() {
        FaultWarnings warnings = new FaultWarnings();
        runs.forEach(run -> warnings.add(run.warnings(), null));
        return warnings;
    }
}
