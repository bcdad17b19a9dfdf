package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Recording;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shrinks a failing run to a minimal case.
 *
 * <pre>{@code
 * Optional<ShrinkResult> shrunk = Shrinker.shrink(subject, new Seed(1), 5_000, Shrinker.Listener.NONE);
 * }</pre>
 */
public final class Shrinker {
    /** The default maximum number of runs. */
    public static final int DEFAULT_MAX_RUNS = 5_000;

    /** The reductions in their order: first those that make the following runs short. */
    private static final List<Reduction> REDUCTIONS = List.of(
            new ShorterRun(),
            new SimplerSchedule(),
            new FewerFaults(),
            new OtherSeeds.WithoutOptionalFaults(),
            new FewerOptions(),
            new FewerServers(),
            new SimplerFaults(),
            new FewerClients(),
            new SimplerClocksAndDisks(),
            new SimplerWorkload(),
            new FewerOperations(),
            new SimplerNetwork(),
            new ExplicitDeliveries());

    /** The reductions for a missed threshold. With other servers, options or load, even a fixed system could miss it. */
    private static final List<Reduction> FOR_THRESHOLDS = List.of(new ShorterRun(), new FewerFaults());

    /** The reductions for services, which run once because each run takes seconds. The test decides how long it needs. */
    private static final List<Reduction> FOR_SERVICES =
            List.of(new FewerFaults(), new SimplerFaults(), new FewerFaults());

    private static final int MAX_EVENTS = 1 << 20;

    private final Oracle oracle;
    private final Subject original;
    private final Scenario origin;
    private final int maxRuns;
    private final Listener listener;
    private final List<ShrinkResult.Step> steps = new ArrayList<>();

    /** Receives the progress of shrinking in runs, and its intermediate results. */
    @FunctionalInterface
    public interface Listener extends Progress {
        /** Ignores everything, and never cancels. */
        Listener NONE = (runs, maxRuns) -> {};

        /**
         * Receives the smallest failing scenario so far, after each reduction. By default ignored.
         *
         * @param dimension the dimension that was reduced
         * @param runs the number of runs so far
         */
        default void reduced(String dimension, int runs, Scenario soFar) {}

        /** Returns a listener to the progress only. */
        static Listener of(Progress progress) {
            return new Listener() {
                @Override
                public void report(long runs, long maxRuns) {
                    progress.report(runs, maxRuns);
                }

                @Override
                public boolean isCancelled() {
                    return progress.isCancelled();
                }
            };
        }
    }

    private Shrinker(Oracle oracle, Subject original, int maxRuns, Listener listener) {
        this.maxRuns = maxRuns;
        this.oracle = oracle;
        this.original = original;
        this.origin = original.scenario();
        this.listener = listener;
    }

    /**
     * Shrinks a failing run.
     *
     * @param maxRuns the maximum number of runs
     * @param listener receives the progress; if it cancels, the result is the smallest failing scenario so far
     * @return the result; empty if the run does not fail
     */
    public static Optional<ShrinkResult> shrink(Subject given, Seed seed, int maxRuns, Listener listener) {
        Scenario drawn = Variation.of(given.scenario(), seed);
        Subject subject = given.scenario().hunt() ? Subject.of(drawn, ScenarioWriter.write(drawn)) : given;
        FinishedRun first = Runs.run(subject, seed, RunOptions.DEFAULT);
        Optional<Signature> wanted = Signature.of(first.result());
        if (wanted.isEmpty()) {
            return Optional.empty();
        }
        Oracle oracle = new Oracle(wanted.get(), seed, first, maxRuns, listener);
        Shrinker shrinker = new Shrinker(oracle, subject, maxRuns, listener);
        return Optional.of(shrinker.shrink(first, seed));
    }

    /** Runs a scenario, and returns its size; empty if it does not have a certain failure. */
    public static Optional<RunSize> size(Subject subject, Seed seed, Signature wanted) {
        FinishedRun run = Runs.run(subject, seed, RunOptions.DEFAULT);
        return Signature.of(run.result()).filter(wanted::equals).map(same -> RunSize.of(subject.scenario(), run));
    }

    private ShrinkResult shrink(FinishedRun first, Seed seed) {
        Scenario least = StartingPoint.of(first, origin, oracle, seed).orElse(origin.withSeed(seed));
        if (origin.system().hasServices()) {
            for (Reduction reduction : FOR_SERVICES) {
                least = apply(reduction, least);
            }
            return result(first, least, seed);
        }
        least = apply(new FewerFaults(), apply(new ShorterRun(), least));
        // A failure that needs more faults probably depends on many random choices.
        if (least.faults().faults().size() > OtherSeeds.WithoutOptionalFaults.FEW_FAULTS
                && OtherSeeds.EarlierFailure.hasRandomFaults(origin)) {
            long failed = first.result().extent().virtualNanos();
            Scenario all = least;
            least = OtherSeeds.EarlierFailure.find(origin, failed, seed, oracle)
                    .map(earlier -> record("another seed", earlier))
                    .orElse(all);
        }
        least = reduceFully(least);
        if (!isThreshold()
                && least.system().serverCount() > SimplerShapes.FEW_SERVERS
                && OtherSeeds.EarlierFailure.hasRandomFaults(origin)) {
            Scenario larger = least;
            least = OtherSeeds.EarlierFailure.withFewServers(origin, seed, oracle)
                    .map(fewer -> reduceFully(record("servers, under another seed", fewer)))
                    .filter(fewer -> !oracle.endedEarly()
                            && fewer.faults().faults().size()
                                    <= larger.faults().faults().size() + 1)
                    .orElse(larger);
        }
        return result(first, least, seed);
    }

    /** Applies the reductions until none of them succeeds. */
    private Scenario reduceFully(Scenario scenario) {
        Scenario least = scenario;
        Scenario before;
        do {
            before = least;
            for (Reduction reduction : isThreshold() ? FOR_THRESHOLDS : REDUCTIONS) {
                least = apply(reduction, least);
            }
            if (!isThreshold()) {
                least = apply(new OtherSeeds.SmallerScenario(origin.network()), least);
            }
            if (least.equals(before)) {
                least = apply(new SimplerShapes(), least);
            }
        } while (!least.equals(before) && !oracle.endedEarly());
        return least;
    }

    private boolean isThreshold() {
        return origin.thresholds().stream()
                .anyMatch(threshold -> threshold.label().equals(oracle.wanted().check()));
    }

    private Scenario apply(Reduction reduction, Scenario scenario) {
        Scenario smaller = reduction.reduce(scenario, oracle);
        return smaller.equals(scenario) ? scenario : record(reduction.dimension(), smaller);
    }

    private Scenario record(String dimension, Scenario smaller) {
        steps.add(new ShrinkResult.Step(dimension, oracle.runs()));
        listener.reduced(dimension, oracle.runs(), smaller);
        return smaller;
    }

    private ShrinkResult result(FinishedRun first, Scenario least, Seed seed) {
        Subject subject = original.with(least);
        Seed found = least.seed().orElse(seed);
        FinishedRun last = Runs.run(subject, found, RunOptions.DEFAULT.recording(new Recording.Last(MAX_EVENTS)));
        Progress measuring = (done, total) -> listener.report(Math.min(maxRuns, oracle.runs() + done), maxRuns);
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
                        measuring.cancelledWhen(listener::isCancelled)));
    }
}
