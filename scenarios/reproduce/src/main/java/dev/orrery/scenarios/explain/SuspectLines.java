package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.Project;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.run.observe.RunOptions.Reseeding;
import dev.orrery.scenarios.shrink.Neighbours;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.random.Seed;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The comparison of the code that each step of a failed run executes with similar failing and passing runs. This is
 * spectrum-based fault localization, with the outcomes of comparisons as in Liblit et al., Scalable Statistical Bug Isolation, 2005.
 *
 * @param bySteps the result for each step that runs the system's code
 * @param failing the number of failing runs, including the explained run
 * @param passing the number of passing runs
 * @param problem the reason why the runs could not be compared; empty if they were
 */
public record SuspectLines(Map<Long, Step> bySteps, int failing, int passing, String problem) {
    /** The only part of Orrery of which a second copy can run. */
    private static final Project ALGORITHMS = new Project("dev.orrery.algorithms");

    private static final String DIFFERENT_COPY = "a second copy of the system's classes does not reproduce the run";

    private static final int MIN_RUNS = 20;
    private static final int MAX_RUNS = 300;

    /** The limit on the events of all runs, which take a few seconds. */
    private static final long MAX_EVENTS = 250_000;

    /**
     * A call of a method, or one outcome of a comparison.
     *
     * @param failing the number of failing runs in which it occurs
     * @param passing the number of passing runs in which it occurs
     * @param contrast the fraction of the failing runs minus the fraction of the passing runs; 0 if no run passed
     */
    public record Line(String file, int number, String method, int failing, int passing, double contrast) {}

    /**
     * The code of one step.
     *
     * @param line the line with the highest contrast
     * @param pathContrast the contrast of all its outcomes together
     * @param unique the number of its outcomes that no other step of the explained run has
     */
    public record Step(Line line, double pathContrast, long unique) {}

    /** The numbers of the explained run's steps, and of the runs, that have an outcome or a path. */
    private static final class Tally {
        int steps;
        int failing = 1;
        int passing;

        double contrast(Tally all) {
            return all.passing == 0 ? 0 : Math.max(0, (double) failing / all.failing - (double) passing / all.passing);
        }
    }

    private static SuspectLines none(String problem) {
        return new SuspectLines(Map.of(), 0, 0, problem);
    }

    /** Ranks the lines of a failed run whose system is on the class path. */
    public static SuspectLines of(Subject subject, Seed seed, String check, Progress progress) {
        return of(subject, seed, check, subject.scenario().system().provider().getClass(), Catalog::of, progress);
    }

    static SuspectLines of(FinishedRun run, RunVariations variations) {
        return of(run, run.executedScenario().system().provider().getClass(), Catalog::of, variations);
    }

    /**
     * Ranks the lines of a failed run whose system is not on the class path.
     *
     * @param source a class of the project that has the system
     * @param catalog creates the system from the classes of another loader
     */
    public static SuspectLines of(
            Subject subject,
            Seed seed,
            String check,
            Class<?> source,
            Function<ClassLoader, Catalog> catalog,
            Progress progress) {
        RunVariations variations = new RunVariations(check, seed, progress);
        return of(variations.run(subject.scenario(), RunOptions.LEAN), source, catalog, variations);
    }

    private static SuspectLines of(
            FinishedRun run, Class<?> system, Function<ClassLoader, Catalog> catalog, RunVariations variations) {
        Project project = Project.of(system.getName());
        SystemSpec spec = run.executedScenario().system();
        long length = run.result().extent().events();
        if (spec.isExternal() || spec.hooks().hasSlowRuns() || (project.isOrrery() && !project.equals(ALGORITHMS))) {
            return none("the system is not Java code that uses Orrery's API");
        } else if (length > MAX_EVENTS / MIN_RUNS) {
            return none("the run is too long to compare it with similar runs, so shrink it first");
        }
        try {
            LineCounts counts = new LineCounts();
            LineProbes probes = new LineProbes(system.getClassLoader(), project, counts);
            String text = ScenarioWriter.write(run.executedScenario());
            Scenario copy = ScenarioReader.read("copy", text, Overrides.NONE, catalog.apply(probes))
                    .scenario();
            RunOptions options = RunOptions.LEAN.observer(counts);
            // The first run also initializes classes, whose lines no other run executes.
            if (copy == null || !variations.fails(copy, options)) {
                return none(DIFFERENT_COPY);
            }
            Map<Long, BitSet> steps = new TreeMap<>();
            counts.recordSteps(steps);
            long digest = variations.run(copy, options).result().extent().digest();
            counts.recordSteps(null);
            return digest == run.result().extent().digest()
                    ? rank(copy, length, steps, counts, probes, variations)
                    : none(DIFFERENT_COPY);
        } catch (CancellationException cancelled) {
            throw cancelled;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError | ServiceConfigurationError failed) {
            return none("a second copy of the system's classes cannot run: " + failed);
        }
    }

    private static SuspectLines rank(
            Scenario scenario,
            long length,
            Map<Long, BitSet> steps,
            LineCounts counts,
            LineProbes probes,
            RunVariations variations) {
        Map<Integer, Tally> outcomes = new HashMap<>();
        Map<BitSet, Tally> paths = new HashMap<>();
        for (BitSet path : steps.values()) {
            paths.putIfAbsent(path, new Tally());
            path.stream().forEach(outcome -> outcomes.computeIfAbsent(outcome, _ -> new Tally()).steps++);
        }
        Tally all = new Tally();
        RandomStream random = new RandomStream(variations.seed().key("suspects"));
        long events = 0;
        for (int number = 0; number < MAX_RUNS && events < MAX_EVENTS; number++) {
            RunOptions options = RunOptions.LEAN.observer(counts);
            // A third of the runs share their start with the explained run, so they show from which step on it is bound
            // to fail.
            boolean isReseeded = number % 3 == 2;
            RunResult result = variations
                    .run(
                            Neighbours.of(scenario, variations.seed(), isReseeded ? 0 : number),
                            isReseeded
                                    ? options.reseeding(
                                            new Reseeding(random.below(length + 1), new Seed(random.next())))
                                    : options)
                    .result();
            events += result.extent().events();
            int fails = variations.fails(result) ? 1 : 0;
            int passes = Signature.of(result).isEmpty() ? 1 : 0;
            BitSet reached = counts.paths().collect(BitSet::new, BitSet::or, BitSet::or);
            Stream.of(
                            Stream.of(all),
                            counts.paths().map(paths::get),
                            reached.stream().mapToObj(outcomes::get))
                    .flatMap(tallies -> tallies.filter(Objects::nonNull))
                    .forEach(tally -> {
                        tally.failing += fails;
                        tally.passing += passes;
                    });
        }
        Map<Long, Step> bySteps = new TreeMap<>();
        steps.forEach((step, path) -> bySteps.put(
                step,
                step(
                        path,
                        Objects.requireNonNull(paths.get(path)),
                        outcome -> Objects.requireNonNull(outcomes.get(outcome)),
                        all,
                        probes)));
        return new SuspectLines(bySteps, all.failing, all.passing, "");
    }

    /** Summarizes the path of a step. Among lines with the same contrast, a rare comparison is the most specific. */
    private static Step step(BitSet path, Tally whole, IntFunction<Tally> tallies, Tally all, LineProbes probes) {
        int best = path.stream()
                .boxed()
                .max(Comparator.<Integer>comparingDouble(
                                outcome -> tallies.apply(outcome).contrast(all))
                        .thenComparingInt(outcome -> -tallies.apply(outcome).steps)
                        .thenComparing(outcome -> probes.line(outcome).isComparison()))
                .orElseThrow();
        LineProbes.Line line = probes.line(best);
        Tally tally = tallies.apply(best);
        return new Step(
                new Line(line.file(), line.number(), line.method(), tally.failing, tally.passing, tally.contrast(all)),
                whole.contrast(all),
                path.stream()
                        .filter(outcome -> tallies.apply(outcome).steps == 1)
                        .count());
    }
}
