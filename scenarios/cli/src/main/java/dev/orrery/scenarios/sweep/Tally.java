package dev.orrery.scenarios.sweep;

import dev.orrery.reports.sharing.Redaction;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.hunt.HuntScope;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.FaultWarnings;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.RequestCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The accumulated results of many runs, in bounded memory: sums, smallest seeds, and samples. Tallies of different
 * seeds can be merged in any order.
 */
public final class Tally {
    /** The name in place of a check for runs that are inconclusive because no operation completed. */
    private static final String RUN = "run";

    /** Sorts before every reason, so that it prevails when runs are merged. */
    static final String EXERCISED = "";

    final Groups failures = new Groups();
    final Groups doubts = new Groups();
    final FaultTable faults = new FaultTable();
    final SweepImpact impact = new SweepImpact();
    final FaultWarnings faultWarnings = new FaultWarnings();
    final Situations situations = new Situations();
    final ThresholdTable thresholds = new ThresholdTable();
    final Coverage coverage = new Coverage();
    final Map<String, Goal> goals = new LinkedHashMap<>();
    /** By check or threshold, a reason why it was not exercised; {@link #EXERCISED} if any run exercised it. */
    final Map<String, String> exercise = new TreeMap<>();

    /** The number of runs that passed although a fault did not take place. */
    long untested;

    /** The number of inconclusive runs in which a check threw an exception. */
    long brokenChecks;

    /** The scope of the hunt; null if the runs are not variations. */
    @Nullable
    HuntScope hunt;

    /** The scenario and the options that run a seed, for the report of a merged sweep; empty if unknown. */
    List<String> arguments = List.of();

    /** The scenario for the report; null if unknown. */
    @Nullable
    SweptScenario scenario;

    private Sums sums = new Sums(0, 0, 0, 0, new OperationCounts(0, 0, 0, 0), RequestCounts.NONE);

    /**
     * The number of times that a goal was reached.
     *
     * @param times the number of occurrences in all runs
     * @param runs the number of runs
     */
    public record Goal(long times, long runs) {
        /** Returns the sum of both. */
        Goal and(Goal other) {
            return new Goal(times + other.times, runs + other.runs);
        }
    }

    /**
     * The sums over all runs.
     *
     * @param passed the number of passed runs
     * @param shown the number of runs with the expected failure
     * @param events the number of events
     * @param virtualNanos the virtual time in nanoseconds
     * @param operations the operations of all clients
     * @param requests the requests that were due after the warm-up
     */
    public record Sums(
            long passed,
            long shown,
            long events,
            long virtualNanos,
            OperationCounts operations,
            RequestCounts requests) {}

    /** Creates an empty tally, which also lists goals that are never reached. */
    public Tally(List<String> goals) {
        goals.forEach(goal -> this.goals.put(goal, new Goal(0, 0)));
    }

    /**
     * Adds a run.
     *
     * @param situations the situations of the run, without duplicates
     */
    void add(FinishedRun run, long[] situations) {
        RunResult result = run.result();
        long seed = result.source().seed().value();
        long length = result.extent().events();
        Verdict verdict =
                result.hasOnlyOmissions() ? Verdict.PASS : result.outcome().verdict();
        add(new Sums(
                verdict == Verdict.PASS ? 1 : 0,
                verdict == Verdict.FAIL && result.outcome().expected() ? 1 : 0,
                length,
                result.extent().virtualNanos(),
                result.operations(),
                result.requests().counts()));
        if (verdict == Verdict.FAIL) {
            Signature signature = Signature.of(result).orElseThrow();
            failures.add(Group.of(signature, seed, message(result, signature), length));
            failures.seeds.add(seed);
        } else if (verdict == Verdict.INCONCLUSIVE) {
            brokenChecks += run.brokenChecks().isEmpty() ? 0 : 1;
            doubts.add(doubt(result, run.brokenChecks(), seed));
            doubts.seeds.add(seed);
        }
        for (CheckVerdict check : result.checks()) {
            if (check.verdict() != Verdict.INCONCLUSIVE || result.notExercised().contains(check)) {
                // A check that only counts violations has one run's counts in its own reason.
                String reason = check.notExercised();
                addExercise(
                        check.name(),
                        reason == null
                                ? EXERCISED
                                : result.details().notGuaranteed().getOrDefault(check.name(), reason));
            }
        }
        for (RunResult.Goal goal : result.goals()) {
            add(goal.name(), new Goal(goal.seen(), goal.seen() == 0 ? 0 : 1));
        }
        for (RunResult.Threshold threshold : result.thresholds()) {
            // A run without its faults would make them look harmless.
            if (!run.isUntested() || threshold.verdict() == Verdict.FAIL) {
                thresholds.add(threshold, result.details(), seed);
            }
            if (threshold.verdict() != Verdict.INCONCLUSIVE || threshold.notExercised() != null) {
                addExercise(threshold.name(), Objects.requireNonNullElse(threshold.notExercised(), EXERCISED));
            }
        }
        faults.add(
                run.effectiveFaults().stream()
                        .map(fault -> fault.planned().fault().kind())
                        .toList(),
                verdict == Verdict.FAIL);
        List<FaultWarning> findings = new ArrayList<>(result.findings());
        if (hunt != null) {
            findings.addAll(hunt.undecidedIn(result));
        }
        faultWarnings.add(findings, result.source().seed());
        untested += verdict == Verdict.PASS && run.isUntested() ? 1 : 0;
        impact.add(run, seed);
        this.situations.add(seed, situations);
    }

    /** Adds a run that ended with an exception instead of a result. */
    void add(Seed seed, Throwable thrown) {
        failures.add(Group.of(Signature.of(thrown), seed.value(), thrown.toString(), 0));
        failures.seeds.add(seed.value());
    }

    private static String message(RunResult result, Signature signature) {
        return result.checks().stream()
                .filter(check -> check.verdict() == Verdict.FAIL && check.name().equals(signature.check()))
                .map(CheckVerdict::message)
                .findFirst()
                .orElse(signature.words());
    }

    private static Group doubt(RunResult result, List<String> brokenChecks, long seed) {
        long length = result.extent().events();
        String reason = result.outcome().reason();
        String example = result.thresholds().stream()
                .filter(limit -> limit.verdict() == Verdict.INCONCLUSIVE && limit.notExercised() == null)
                .map(limit -> limit.name() + ": " + limit.value())
                .findFirst()
                .orElse(reason);
        return result.checks().stream()
                .filter(check -> check.verdict() == Verdict.INCONCLUSIVE && check.notExercised() == null)
                .min(Comparator.comparing(check -> !brokenChecks.contains(check.name())))
                .map(check -> Group.of(
                        StandingCheck.isDoubt(check.name())
                                ? new Signature(check.name(), "")
                                : Signature.of(check, result.system()),
                        seed,
                        check.message(),
                        length))
                .orElseGet(() -> Group.of(new Signature(RUN, reason), seed, example, length));
    }

    /** Adds the runs of other seeds. */
    void add(Tally others) {
        add(others.sums());
        untested += others.untested;
        brokenChecks += others.brokenChecks;
        hunt = hunt == null ? others.hunt : hunt;
        failures.add(others.failures);
        doubts.add(others.doubts);
        others.goals.forEach(this::add);
        others.exercise.forEach(this::addExercise);
        faults.add(others.faults);
        impact.add(others.impact);
        arguments = arguments.isEmpty() ? others.arguments : arguments;
        scenario = scenario == null ? others.scenario : scenario;
        others.faultWarnings.rows().forEach(faultWarnings::add);
        situations.add(others.situations);
        thresholds.add(others.thresholds);
        coverage.add(others.coverage);
    }

    /** Adds sums over other runs. */
    void add(Sums more) {
        sums = new Sums(
                sums.passed + more.passed,
                sums.shown + more.shown,
                sums.events + more.events,
                sums.virtualNanos + more.virtualNanos,
                new OperationCounts(
                        sums.operations.ok() + more.operations.ok(),
                        sums.operations.fail() + more.operations.fail(),
                        sums.operations.info() + more.operations.info(),
                        sums.operations.open() + more.operations.open()),
                sums.requests.plus(more.requests));
    }

    /** Adds the occurrences of a goal in other runs. */
    void add(String goal, Goal seen) {
        goals.merge(goal, seen, Goal::and);
    }

    /** Adds whether other runs exercised a check. The alphabetically first reason is kept, so the order of runs does not matter. */
    void addExercise(String check, String reason) {
        exercise.merge(check, reason, (one, other) -> one.compareTo(other) <= 0 ? one : other);
    }

    /** Prepares the reports, which a merge writes without the scenario: keeps its description and the command of a run, and hides private values. */
    public void prepareReports(Reproduction run, Subject subject) {
        Redaction redaction = new Redaction(subject.text());
        scenario = SweptScenario.of(subject.scenario(), redaction);
        arguments = run.arguments();
        failures.redact(redaction);
        doubts.redact(redaction);
    }

    /** Returns the sums over all runs. */
    public Sums sums() {
        return sums;
    }

    /** Returns the number of runs. */
    long runs() {
        return sums.passed + failures.runs() + doubts.runs();
    }
}
