package dev.orrery.scenarios.corpus;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.shrink.Neighbours;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A search for the failure of a saved case that passes, among its neighbours and among seeds of its original scenario.
 *
 * <p>Each of the two searches ends after ten million steps by default. The state of the bug stays unknown if no run exercised the saved check, if at
 * least half of those that did ended with operations that no longer succeed, if a run fails another check, or if only the case was edited and its
 * original scenario still fails.
 */
public final class SimilarRuns {
    /** The default number of neighbours, and of seeds of the original scenario. */
    public static final int DEFAULT_RUNS = 100;

    /** The events that each requested run adds to the budget, so that long scenarios get fewer runs on every machine alike. */
    private static final long EVENTS_PER_RUN = 100_000;

    private final String check;
    private final int runs;
    private final Runner runner;
    private final Progress progress;
    private final List<String> tried = new ArrayList<>();
    private final Map<String, String> otherFailures = new TreeMap<>();
    private @Nullable FinishedRun failure;
    private String failureSource = "";
    private int started;

    private boolean hasOriginPassed;

    /** Whether too few runs of the last search could have shown the failure. */
    private boolean isUntested;

    /** Whether the original scenario fails, but may only lack a fix that was made in the case's file. */
    private boolean isEditUntested;

    /** A way to run the system of a case. */
    @FunctionalInterface
    public interface Runner {
        /** Runs a scenario that is given as YAML; returns null if it is invalid. */
        @Nullable
        FinishedRun run(String scenario, Seed seed);
    }

    private record Candidate(String name, String scenario, Seed seed) {}

    /**
     * Creates a search.
     *
     * @param check the check or threshold that the case failed
     * @param runs the maximum number of neighbours, and of seeds of the original scenario
     * @param progress receives the number of runs, and may cancel the search
     */
    public SimilarRuns(String check, int runs, Runner runner, Progress progress) {
        this.check = check;
        this.runs = runs;
        this.runner = runner;
        this.progress = progress;
    }

    /**
     * Searches until a run fails the case's check. Call this once.
     *
     * @param text the case's file
     * @return the failed run, or null if there is none
     */
    @Nullable
    FinishedRun search(String text, Scenario scenario, Seed seed) {
        search("neighbour", "", number -> {
            Scenario neighbour = Neighbours.of(scenario.withExpectedFailure(Optional.empty()), seed, number);
            return new Candidate(
                    "neighbour " + (number + 1),
                    ScenarioWriter.write(neighbour),
                    neighbour.seed().orElseThrow());
        });
        Origin origin = Origin.in(text).orElse(null);
        if (origin == null) {
            tried.add("the case does not contain its original scenario");
        } else if (failure == null) {
            hasOriginPassed = search("seed", " of the original scenario", number -> {
                Seed next = new Seed(origin.seed().value() + number);
                return new Candidate("seed " + next.brief() + " of the original scenario", origin.text(), next);
            });

            isEditUntested = failure != null && !origin.isCurrent();
        }
        return isEditUntested ? null : failure;
    }

    /** Runs candidates until one fails, and returns whether any passed. */
    private boolean search(String noun, String suffix, IntFunction<Candidate> candidates) {
        Map<Evidence, Integer> results = new EnumMap<>(Evidence.class);
        long events = 0;
        int number = 0;
        while (number < runs && events < runs * EVENTS_PER_RUN && failure == null && !progress.isCancelled()) {
            progress.report(started++, 2L * runs);
            Candidate candidate = candidates.apply(number++);
            FinishedRun run = runner.run(candidate.scenario(), candidate.seed());
            events += run == null ? 0 : run.result().extent().events();
            results.merge(run == null ? Evidence.INVALID : judge(candidate, run), 1, Integer::sum);
        }
        int passing = results.getOrDefault(Evidence.PASSED, 0);
        isUntested = number > 0 && passing <= results.getOrDefault(Evidence.STALLED, 0);

        results.remove(Evidence.PASSED);
        List<String> others = results.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey().description)
                .toList();
        tried.add((others.isEmpty() ? "" : passing + " of ") + Counted.of(number, noun) + suffix + " passed"
                + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")"));
        return passing > 0;
    }

    private Evidence judge(Candidate candidate, FinishedRun run) {
        Evidence evidence = Evidence.of(run, check);
        if (evidence == Evidence.FAILED) {
            failure = run;
            failureSource = candidate.name();
        } else {
            Signature.of(run.result()).ifPresent(other -> otherFailures.putIfAbsent(other.check(), candidate.name()));
        }
        return evidence;
    }

    /** Returns whether the search was cancelled, tested too little, or found a failure that may or may not come from the same bug. */
    boolean isUndecided() {
        return isUntested || isEditUntested || !otherFailures.isEmpty() || progress.isCancelled();
    }

    boolean hasOriginPassed() {
        return hasOriginPassed;
    }

    /** Describes the run that failed, or else everything that was tried. */
    String describe() {
        if (failure != null) {
            return "the saved run no longer fails, but " + failureSource + " does"
                    + (isEditUntested
                            ? ". If your edit of the case is the fix, make it in the original scenario at the end of the file too"
                            : "");
        }
        List<String> parts = new ArrayList<>(tried);
        otherFailures.forEach((other, source) -> parts.add(source + " fails " + other));
        return String.join("; ", parts);
    }
}
