package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The test function of delta debugging: runs a scenario to see whether it still has the same failure. Results are
 * cached.
 */
final class Oracle {
    /**
     * A candidate with this many times the events of the original run does not have the same failure, and is stopped.
     */
    private static final long MAX_GROWTH = 20;

    /** The number of events that are allowed in addition, for short original runs. */
    private static final long ADDITIONAL_EVENTS = 1_000_000;

    private final Signature wanted;
    private final Scenario origin;
    private final Seed seed;
    private final long maxEvents;
    private final boolean needsSoundMajority;
    private final int maxRuns;

    /** Whether the original options have no warning. A new misconfiguration would look like the cause. */
    private final boolean isSensible;

    private final Progress progress;
    /** The known results, by the hash of the scenario. */
    private final Map<String, Boolean> results = new TreeMap<>();

    private int runs;
    private long events;
    private boolean endedEarly;

    /**
     * Creates an oracle.
     *
     * @param wanted the failure to preserve
     * @param seed the seed of scenarios without one
     * @param original the original run
     * @param maxRuns the maximum number of runs
     * @param progress receives the number of runs, and may cancel further ones
     */
    Oracle(Signature wanted, Scenario origin, Seed seed, FinishedRun original, int maxRuns, Progress progress) {
        this.origin = origin;
        this.wanted = wanted;
        this.seed = seed;
        this.maxEvents = MAX_GROWTH * original.result().extent().events() + ADDITIONAL_EVENTS;
        this.needsSoundMajority = original.hasSoundMajority();
        this.maxRuns = maxRuns;
        SystemSpec system = original.executedScenario().system();
        this.isSensible = system.provider().doubt(system.options()) == null;
        this.progress = progress;
    }

    /** Returns the failure to preserve. */
    Signature wanted() {
        return wanted;
    }

    Scenario origin() {
        return origin;
    }

    /** Returns twice a duration in nanoseconds, but at most the original duration. */
    long doubled(long duration) {
        return Math.min(2 * duration, origin.duration());
    }

    /**
     * Returns whether the scenario is valid and has the same failure. After the last run, this is false for
     * scenarios without a known result.
     */
    boolean fails(Scenario candidate) {
        Subject subject = Subject.of(candidate, ScenarioWriter.write(candidate));
        Boolean known = results.get(subject.sha256());
        if (known != null) {
            return known;
        }
        if (!beginRun()) {
            return false;
        }
        FinishedRun run = runIfAccepted(subject);
        boolean fails = run != null && isWanted(run) && isValid(subject);
        results.put(subject.sha256(), fails);
        return fails;
    }

    /** Returns the first candidate that differs from a scenario and still fails, or else that scenario. */
    Scenario firstFailing(Scenario scenario, Stream<Scenario> candidates) {
        return candidates
                .filter(candidate -> !candidate.equals(scenario) && fails(candidate))
                .findFirst()
                .orElse(scenario);
    }

    /** Tries each change on the result of the earlier changes, and keeps the changes with which the scenario still fails. */
    Scenario keepFailing(Scenario scenario, Function<Scenario, List<Scenario>> changes) {
        Scenario least = scenario;
        for (int change = 0; change < changes.apply(least).size(); change++) {
            least = firstFailing(least, Stream.of(changes.apply(least).get(change)));
        }
        return least;
    }

    /** Runs a scenario that is known to fail. This does not count as a try. */
    FinishedRun run(Scenario scenario) {
        return run(Subject.of(scenario, ScenarioWriter.write(scenario)));
    }

    /** Runs a scenario that need not be valid as a file; null if its system rejects it, and after the last run. */
    @Nullable
    FinishedRun tryOut(Scenario scenario) {
        return beginRun() ? runIfAccepted(Subject.of(scenario, "")) : null;
    }

    /** Counts another run; returns false if there may be none. */
    private boolean beginRun() {
        progress.report(runs, maxRuns);
        if (runs >= maxRuns || progress.isCancelled()) {
            endedEarly = true;
            return false;
        }
        runs++;
        return true;
    }

    private FinishedRun run(Subject subject) {
        FinishedRun run =
                Runs.run(subject, subject.scenario().seed().orElse(seed), RunOptions.LEAN.maxEvents(maxEvents));
        events += run.result().extent().events();
        return run;
    }

    /** Runs a candidate; returns null if the system rejects its servers or options, or if it crashes, which is another failure. */
    private @Nullable FinishedRun runIfAccepted(Subject subject) {
        SystemSpec system = subject.scenario().system();
        if (system.providerForNodes().objection(system.nodes().size(), system.options()) != null
                || (isSensible && system.provider().doubt(system.options()) != null)) {
            return null;
        }
        try {
            system.provider().cluster(system.servers(), system.options());
            return run(subject);
        } catch (RuntimeException | LinkageError rejected) {
            return null;
        }
    }

    /** Returns whether a run has the failure, and not only because too few servers are left that could do better. */
    private boolean isWanted(FinishedRun run) {
        return !run.result().outcome().interrupted()
                && (run.hasSoundMajority() || !needsSoundMajority)
                && Signature.of(run.result()).filter(wanted::equals).isPresent()
                && !FewerOperations.abandonsLock(run, Long.MAX_VALUE);
    }

    private static boolean isValid(Subject subject) {
        Catalog catalog = Catalog.of(subject.scenario());
        return ScenarioReader.read("shrunk.yaml", subject.text(), Overrides.NONE, catalog)
                        .scenario()
                != null;
    }

    /** Returns the number of events in all runs so far. */
    long events() {
        return events;
    }

    /** Returns the number of runs so far. */
    int runs() {
        return runs;
    }

    /** Returns whether a scenario was not tried because of the maximum number of runs, or a cancellation. */
    boolean endedEarly() {
        return endedEarly;
    }
}
