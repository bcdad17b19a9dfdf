package dev.orrery.scenarios.explain;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.explain.LineCounts.Executed;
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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.concurrent.CancellationException;
import java.util.function.Function;

/**
 * The source lines that similar failing runs execute more often than similar passing runs, ranked by the Ochiai coefficient (Abreu et al.,
 * On the Accuracy of Spectrum-based Fault Localization, 2007). A faulty line that every run executes cannot be found in this way.
 *
 * @param best the best line of each of up to three steps
 * @param failing the number of failing runs
 * @param passing the number of passing runs
 * @param problem the reason why there are no lines; empty if there are some
 */
public record SuspectLines(List<Suspect> best, int failing, int passing, String problem) {
    /** The lines as a part of {@code explanation.json}. */
    public static final Codec<SuspectLines> CODEC = Codec.object(keys -> new SuspectLines(
            keys.key("lines", SuspectLines::best, Codec.list(Codec.object(SuspectLines::suspect))),
            keys.key("failing", SuspectLines::failing, Codec.INDEX),
            keys.key("passing", SuspectLines::passing, Codec.INDEX),
            keys.key("problem", SuspectLines::problem, Codec.TEXT)));

    /** The only part of Orrery of which a second copy can run. */
    private static final Project ALGORITHMS = new Project("dev.orrery.algorithms");

    private static final int MAX_SUSPECTS = 3;
    private static final int MAX_RUNS = 300;

    /** The minimum difference between the fractions of failing and of passing runs that execute a suspect line. */
    private static final double MIN_CONTRAST = 0.1;

    /** The limit on the events of all runs, which take a few seconds. */
    private static final long MAX_EVENTS = 250_000;

    /**
     * A suspect line.
     *
     * @param step the last step that executes it
     * @param failing the number of failing runs that execute it
     * @param passing the number of passing runs that execute it
     */
    public record Suspect(long step, String file, int line, String method, int failing, int passing) {}

    /** A line of the explained run, with the numbers of similar runs that execute it. */
    private static final class Tally {
        final Executed executed;
        int failing;
        int passing;

        Tally(Executed executed) {
            this.executed = executed;
        }
    }

    private static Suspect suspect(Keys<Suspect> keys) {
        return new Suspect(
                keys.key("step", Suspect::step, Codec.NUMBER),
                keys.key("file", Suspect::file, Codec.TEXT),
                keys.key("line", Suspect::line, Codec.INDEX),
                keys.key("method", Suspect::method, Codec.TEXT),
                keys.key("failing", Suspect::failing, Codec.INDEX),
                keys.key("passing", Suspect::passing, Codec.INDEX));
    }

    private static SuspectLines none(String problem) {
        return new SuspectLines(List.of(), 0, 0, problem);
    }

    /** Ranks the lines of a failed run. */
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
        if (project.isOrrery() && !project.equals(ALGORITHMS)) {
            return none("the system is not Java code that uses Orrery's API");
        }
        try {
            LineCounts counts = new LineCounts();
            LineProbes probes = new LineProbes(system.getClassLoader(), project, counts);
            String text = ScenarioWriter.write(run.executedScenario());
            Scenario copy = ScenarioReader.read("copy", text, Overrides.NONE, catalog.apply(probes))
                    .scenario();
            RunOptions options = RunOptions.LEAN.observer(counts);
            // The first run also initializes classes, whose lines no other run executes.
            if (copy == null
                    || !variations.fails(copy, options)
                    || variations.run(copy, options).result().extent().digest()
                            != run.result().extent().digest()) {
                return none("a second copy of the system's classes does not reproduce the run");
            }
            return rank(copy, run.result().extent().events(), counts, probes, variations);
        } catch (CancellationException cancelled) {
            throw cancelled;
        } catch (ReflectiveOperationException | RuntimeException | LinkageError | ServiceConfigurationError failed) {
            return none("a second copy of the system's classes cannot run: " + failed);
        }
    }

    private static SuspectLines rank(
            Scenario scenario, long steps, LineCounts counts, LineProbes probes, RunVariations variations) {
        List<Tally> tallies = counts.executed().stream().map(Tally::new).toList();
        RandomStream random = new RandomStream(variations.seed().key("suspects"));
        int failing = 0;
        int passing = 0;
        long events = 0;
        for (int number = 0; number < MAX_RUNS && events < MAX_EVENTS; number++) {
            RunOptions options = RunOptions.LEAN.observer(counts);
            boolean isReseeded = number % 3 == 2;
            RunResult result = variations
                    .run(
                            Neighbours.of(scenario, variations.seed(), isReseeded ? 0 : number),
                            isReseeded
                                    ? options.reseeding(new Reseeding(random.below(steps + 1), new Seed(random.next())))
                                    : options)
                    .result();
            events += result.extent().events();
            int fails = variations.fails(result) ? 1 : 0;
            int passes = Signature.of(result).isEmpty() ? 1 : 0;
            failing += fails;
            passing += passes;
            for (Tally tally : tallies) {
                if (counts.wasExecuted(tally.executed.line())) {
                    tally.failing += fails;
                    tally.passing += passes;
                }
            }
        }
        List<Suspect> best = best(tallies, failing, passing, probes);
        String problem = "no line separates the " + failing + " failing from the " + passing + " passing similar runs";
        return new SuspectLines(best, failing, passing, best.isEmpty() ? problem : "");
    }

    /** Returns the lines that score higher than a line that every run executes, at most one for each step. */
    private static List<Suspect> best(List<Tally> tallies, int failing, int passing, LineProbes probes) {
        Map<Long, Suspect> byStep = new LinkedHashMap<>();
        tallies.stream()
                .filter(tally -> score(tally.failing, tally.passing) > score(failing, passing))
                .filter(tally -> (double) tally.failing / failing - (double) tally.passing / passing >= MIN_CONTRAST)
                .sorted(Comparator.<Tally>comparingDouble(tally -> -score(tally.failing, tally.passing))
                        .thenComparingInt(tally -> tally.executed.steps())
                        .thenComparingLong(tally -> -tally.executed.lastStep()))
                .forEachOrdered(tally -> {
                    LineProbes.Line line = probes.line(tally.executed.line());
                    long step = tally.executed.lastStep();
                    byStep.putIfAbsent(
                            step,
                            new Suspect(step, line.file(), line.number(), line.method(), tally.failing, tally.passing));
                });
        return byStep.values().stream().limit(MAX_SUSPECTS).toList();
    }

    /** Returns the Ochiai coefficient without its constant factor. */
    private static double score(int failing, int passing) {
        return failing == 0 ? 0 : failing / Math.sqrt(failing + passing);
    }

    /** Describes the suspects. */
    public List<String> lines() {
        return best.isEmpty()
                ? List.of("none: " + problem)
                : best.stream()
                        .map(each ->
                                "step " + each.step() + "  " + each.file() + ":" + each.line() + " in " + each.method()
                                        + ", executed in " + each.failing() + " of " + failing + " failing and "
                                        + each.passing() + " of "
                                        + passing + " passing runs")
                        .toList();
    }
}
