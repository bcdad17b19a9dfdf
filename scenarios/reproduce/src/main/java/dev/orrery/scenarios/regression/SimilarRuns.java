package dev.orrery.scenarios.regression;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.shrink.FailureRate;
import dev.orrery.scenarios.shrink.Neighbours;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A search for the failure of a saved case that passes, among its neighbours and among seeds of its original scenario.
 *
 * <p>Each of the two searches ends after ten million steps by default. The state of the bug stays unknown unless most runs pass and each fault takes place
 * in one of them. A run does not pass if it did not exercise the saved check, or if its operations no longer succeed even after a heal. The state is
 * also unknown if a run fails another check, or if only the case was edited and its
 * original scenario still fails.
 */
public final class SimilarRuns {
    /** The default number of neighbours, and of seeds of the original scenario. */
    public static final int DEFAULT_RUNS = 100;

    /** The same for a system that starts operating-system processes in each run. */
    public static final int RUNS_OF_A_PROGRAM = 10;

    /** The events that each requested run adds to the budget, so that long scenarios get fewer runs on every machine alike. */
    private static final long EVENTS_PER_RUN = 100_000;

    /** The largest multiple of a case's measured seeds that runs by default. It suffices if at least two of them failed. */
    private static final int MAX_MULTIPLE = 4;

    /** The number of stalled runs that are repeated with a heal. */
    private static final int HEALED_RUNS = 5;

    private final String check;
    private final @Nullable Integer requested;
    private final Runner runner;
    private final Progress progress;
    private final List<String> tried = new ArrayList<>();
    private final Map<String, String> otherFailures = new TreeMap<>();
    private @Nullable FinishedRun failure;
    private String failureSource = "";
    private int started;
    private long planned;
    private boolean isWeak;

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
     * @param requested the maximum number of neighbours, and of seeds of the original scenario; null to follow the case's failure rate
     * @param progress receives the number of runs, and may cancel the search
     */
    public SimilarRuns(String check, @Nullable Integer requested, Runner runner, Progress progress) {
        this.check = check;
        this.requested = requested;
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
        Origin origin = Origin.in(text).orElse(null);
        int runs = Objects.requireNonNullElse(
                requested, scenario.system().isExternal() ? RUNS_OF_A_PROGRAM : DEFAULT_RUNS);
        FailureRate rate = origin == null ? null : origin.rate();
        int needed = rate == null || rate.failed() == 0
                ? 0
                : Math.min(rate.seedsNeeded(), requested == null ? MAX_MULTIPLE * rate.runs() : runs);
        planned = (long) runs + Math.max(runs, needed);
        search("neighbour", "", runs, 0, number -> {
            Scenario neighbour = Neighbours.of(scenario.withExpectedFailure(Optional.empty()), seed, number);
            return new Candidate(
                    "neighbour " + (number + 1),
                    ScenarioWriter.write(neighbour),
                    neighbour.seed().orElseThrow());
        });

        if (origin == null) {
            tried.add("the case does not contain its original scenario");
        } else if (failure == null) {
            int before = started;
            int passing = search("seed", " of the original scenario", runs, needed, number -> {
                Seed next = new Seed(origin.seed().value() + number);
                return new Candidate("seed " + next.brief() + " of the original scenario", origin.text(), next);
            });

            isEditUntested = failure != null && !origin.isCurrent();
            hasOriginPassed = passing > 0 && !isUntested;
            // Some of the measured seeds tested nothing either, but most seeds must pass.
            weigh(rate, Math.min(started - before, 2 * passing));
        }
        return isEditUntested ? null : failure;
    }

    /** Decides whether a number of passing seeds is evidence of a fix. */
    private void weigh(@Nullable FailureRate rate, int seeds) {
        isWeak = !isUndecided() && rate != null && (!rate.isKnown() || seeds < rate.seedsNeeded());
        tried.add(
                rate == null
                        ? "the case does not record how rare its failure is"
                        : !rate.isKnown()
                                ? "too few seeds ran to measure the failure rate when the case was saved, so the bug may only be hidden: restore the bug, and shrink the failure again"
                                : rate.failed() + " of " + Counted.of(rate.runs(), "seed")
                                        + " failed when the case was saved"
                                        + (isWeak
                                                ? ", so the bug may only be hidden: " + rate.seedsNeeded()
                                                        + " seeds must pass, so raise --similar (in JUnit, -Dorrery.similar)"
                                                : ""));
    }

    /**
     * Runs candidates until one fails, and returns how many passed.
     *
     * @param needed the number of candidates to run regardless of {@code runs} and its budget of events
     */
    private int search(String noun, String suffix, int runs, int needed, IntFunction<Candidate> candidates) {
        List<Candidate> stalled = new ArrayList<>();
        Map<Evidence, Integer> results = new EnumMap<>(Evidence.class);
        FaultWarnings omissions = new FaultWarnings();
        long events = 0;
        int number = 0;
        while ((number < needed || (number < runs && events < runs * EVENTS_PER_RUN))
                && failure == null
                && !progress.isCancelled()) {
            progress.report(started++, planned);
            Candidate candidate = candidates.apply(number++);
            FinishedRun run = runner.run(candidate.scenario(), candidate.seed());
            events += run == null ? 0 : run.result().extent().events();
            Evidence evidence = run == null ? Evidence.INVALID : judge(candidate, run);
            results.merge(evidence, 1, Integer::sum);
            if (run != null) {
                omissions.add(run.result().plan().warnings(FaultWarning.Topic.FAULT), null);
            }
            if (run != null && evidence == Evidence.STALLED && stalled.size() < HEALED_RUNS) {
                stalled.add(new Candidate(
                        candidate.name() + " with a heal",
                        ScenarioWriter.write(HealedRerun.of(run)),
                        candidate.seed()));
            }
        }
        int passing = results.getOrDefault(Evidence.PASSED, 0);
        if (2 * passing <= number
                && failure == null
                && 2 * stalled.stream().filter(this::recoversAfterHeal).count() > stalled.size()) {
            passing += results.getOrDefault(Evidence.STALLED, 0);
            results.remove(Evidence.STALLED);
        }
        List<String> omitted = omissions.omitted(number - results.getOrDefault(Evidence.INVALID, 0));
        isUntested = number > 0 && (2 * passing <= number || !omitted.isEmpty());
        results.remove(Evidence.PASSED);
        List<String> others = results.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey().description)
                .toList();
        tried.add((others.isEmpty() ? "" : passing + " of ") + Counted.of(number, noun) + suffix + " passed"
                + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")")
                + (omitted.isEmpty() ? "" : ", but " + omitted.getFirst()));
        return passing;
    }

    /** Returns whether a run stalled only because of its own faults. Servers that hang stay stalled when the faults end. */
    private boolean recoversAfterHeal(Candidate healed) {
        FinishedRun run = runner.run(healed.scenario(), healed.seed());
        return run != null && judge(healed, run) == Evidence.PASSED;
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

    /** Returns whether the failure was so rare that all runs may have passed by chance. */
    boolean isWeak() {
        return isWeak;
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
