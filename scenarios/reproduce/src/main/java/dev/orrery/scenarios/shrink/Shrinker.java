package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.Recording;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Shrinks a failing run to a minimal case.
 *
 * <pre>{@code
 * Optional<ShrinkResult> shrunk = Shrinker.shrink(subject, new Seed(1), 5_000, Progress.NONE);
 * }</pre>
 */
public final class Shrinker {
    /** The default maximum number of runs. */
    public static final int DEFAULT_MAX_RUNS = 5_000;

    /** The reductions in their order: first those that make the following runs short. */
    private static final List<Reduction> REDUCTIONS =
            List.copyOf(EnumSet.range(Reduction.DURATION, Reduction.DELIVERIES));

    /** The reductions for a missed threshold. With other servers, options or load, even a fixed system could miss it. */
    private static final List<Reduction> FOR_THRESHOLDS = List.of(Reduction.DURATION, Reduction.FAULTS);

    /** The reductions for a system with its own test, which run once because each run takes seconds. The test decides how long it needs. */
    private static final List<Reduction> WITHOUT_CLIENTS =
            List.of(Reduction.FAULTS, Reduction.FAULT_DETAILS, Reduction.FAULTS);

    private static final int MAX_EVENTS = 1 << 20;

    /** The time in nanoseconds that the run of the smallest scenario may take after a cancellation. */
    private static final long GRACE_NANOS = 5_000_000_000L;

    private final Oracle oracle;
    private final Subject original;
    private final Scenario origin;
    private final int maxRuns;
    private final Progress progress;
    private final BooleanSupplier isTimeUp;
    private final BiConsumer<String, Scenario> reduced;
    private final List<ShrinkResult.Step> steps = new ArrayList<>();

    /** The scenarios that other seeds gave. Reducing one of them can lead back to it. */
    private final Set<String> restarts = new HashSet<>();

    private Shrinker(
            Oracle oracle,
            Subject original,
            int maxRuns,
            Progress progress,
            BooleanSupplier isTimeUp,
            BiConsumer<String, Scenario> reduced) {
        this.maxRuns = maxRuns;
        this.oracle = oracle;
        this.original = original;
        this.origin = original.scenario();
        this.progress = progress;
        this.isTimeUp = isTimeUp;
        this.reduced = reduced;
    }

    /**
     * Shrinks a failing run.
     *
     * @param maxRuns the maximum number of runs
     * @param progress receives the progress; if it cancels, the result is the smallest failing scenario so far
     * @return the result; empty if the run does not fail
     * @throws CancellationException if the progress cancels the first run, or a long run of the smallest scenario
     */
    public static Optional<ShrinkResult> shrink(Subject given, Seed seed, int maxRuns, Progress progress) {
        return shrink(given, seed, maxRuns, progress, () -> false, (dimension, soFar) -> {});
    }

    /**
     * Shrinks a run, and reports each reduced dimension with the smallest scenario so far.
     *
     * @param isTimeUp ends the search, but not the first and the last run, without which there is no result
     */
    public static Optional<ShrinkResult> shrink(
            Subject given,
            Seed seed,
            int maxRuns,
            Progress progress,
            BooleanSupplier isTimeUp,
            BiConsumer<String, Scenario> reduced) {
        return NodeOutput.muted(() -> search(given, seed, maxRuns, progress, isTimeUp, reduced));
    }

    private static Optional<ShrinkResult> search(
            Subject given,
            Seed seed,
            int maxRuns,
            Progress progress,
            BooleanSupplier isTimeUp,
            BiConsumer<String, Scenario> reduced) {
        Scenario drawn = Variation.of(given.scenario(), seed);
        Subject subject = given.scenario().hunt() ? Subject.of(drawn, ScenarioWriter.write(drawn)) : given;
        FinishedRun first = runToEnd(
                subject, seed, RunOptions.DEFAULT, (now, end) -> progress.report(0, maxRuns), progress::isCancelled);
        Optional<Signature> wanted = Signature.of(first.result());
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        Oracle oracle = new Oracle(wanted.get(), subject, seed, first, maxRuns, progress.cancelledWhen(isTimeUp));
        Shrinker shrinker = new Shrinker(oracle, subject, maxRuns, progress, isTimeUp, reduced);
        return Optional.of(shrinker.shrink(first, seed));
    }

    /** Runs a scenario. A cancelled run throws, because it would look like a pass or like another failure. */
    private static FinishedRun runToEnd(
            Subject subject, Seed seed, RunOptions options, Progress reports, BooleanSupplier isCancelled) {
        FinishedRun run = Runs.run(subject, seed, options.progress(reports.cancelledWhen(isCancelled)));
        if (isCancelled.getAsBoolean()) {
            throw new CancellationException();
        }
        return run;
    }

    /** Runs a scenario, and returns its size; empty if it does not have a certain failure. */
    public static Optional<RunSize> size(Subject subject, Seed seed, Signature wanted) {
        FinishedRun run = Runs.run(subject, seed, RunOptions.DEFAULT);
        return Signature.of(run.result()).filter(wanted::matches).map(same -> RunSize.of(subject.scenario(), run));
    }

    private ShrinkResult shrink(FinishedRun first, Seed seed) {
        Scenario least = StartingPoint.of(first, origin, oracle, seed).orElse(origin.withSeed(seed));
        if (!origin.system().hasBuiltInClients()) {
            for (Reduction reduction : WITHOUT_CLIENTS) {
                least = apply(reduction, least);
            }
            return result(first, least, seed);
        }
        if (isThreshold()) {
            return result(first, reduceFully(least, FOR_THRESHOLDS), seed);
        }
        least = apply(Reduction.FAULTS, apply(Reduction.DURATION, least));
        // A failure that needs more faults probably depends on many random choices.
        if (least.faults().faults().size() > OtherSeeds.WithoutOptionalFaults.FEW_FAULTS
                && OtherSeeds.EarlierFailure.hasRandomFaults(origin)) {
            long failed = first.result().extent().virtualNanos();
            Scenario all = least;
            least = OtherSeeds.EarlierFailure.find(origin, failed, seed, oracle)
                    .map(earlier -> record("another seed", earlier))
                    .orElse(all);
        }
        return result(first, reduceFully(least), seed);
    }

    /** Applies all reductions. The last two need many runs, so they are tried only when nothing else succeeds. */
    private Scenario reduceFully(Scenario scenario) {
        Scenario least = reduceFully(scenario, REDUCTIONS);
        for (Reduction search : EnumSet.range(Reduction.ENVIRONMENT, Reduction.SHAPES)) {
            Scenario simpler = apply(search, least);
            if (!simpler.equals(least) && restarts.add(ScenarioWriter.write(simpler))) {
                return reduceFully(simpler);
            }
        }
        return least;
    }

    /** Applies some reductions until none of them succeeds. */
    private Scenario reduceFully(Scenario scenario, List<Reduction> reductions) {
        Scenario least = scenario;
        for (Reduction reduction : reductions) {
            least = apply(reduction, least);
        }
        return least.equals(scenario) || oracle.endedEarly() ? least : reduceFully(least, reductions);
    }

    private boolean isThreshold() {
        return origin.thresholds().stream()
                .anyMatch(threshold ->
                        threshold.metric().label().equals(oracle.wanted().check()));
    }

    private Scenario apply(Reduction reduction, Scenario scenario) {
        try {
            Scenario smaller = reduction.search.apply(scenario, oracle);
            return smaller.equals(scenario) ? scenario : record(reduction.dimension, smaller);
        } catch (CancellationException cancelled) {
            return scenario;
        }
    }

    private Scenario record(String dimension, Scenario smaller) {
        steps.add(new ShrinkResult.Step(dimension, oracle.runs()));
        reduced.accept(dimension, smaller);
        return smaller;
    }

    private ShrinkResult result(FinishedRun first, Scenario least, Seed seed) {
        Subject subject = original.with(least);
        Seed found = least.seed().orElse(seed);
        long began = System.nanoTime();
        FinishedRun last = runToEnd(
                subject,
                found,
                RunOptions.DEFAULT.recording(new Recording.Last(MAX_EVENTS)),
                (now, end) -> progress.report(oracle.runs(), maxRuns),
                () -> progress.isCancelled() && System.nanoTime() - began > GRACE_NANOS);
        Progress measuring = (done, total) -> progress.report(Math.min(maxRuns, oracle.runs() + done), maxRuns);
        return new ShrinkResult(
                oracle.wanted(),
                found,
                subject,
                last,
                RunSize.of(origin, first),
                RunSize.of(least, last),
                steps,
                oracle.runs(),
                !oracle.endedEarly(),
                original,
                seed,
                oracle.wanted().otherMisses(first.result()),
                FailureRate.measure(
                        original,
                        seed,
                        oracle.wanted().check(),
                        maxRuns,
                        measuring.cancelledWhen(progress::isCancelled).cancelledWhen(isTimeUp)));
    }
}
