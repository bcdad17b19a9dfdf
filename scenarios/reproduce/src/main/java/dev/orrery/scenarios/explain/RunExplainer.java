package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.Threshold.Part;
import dev.orrery.scenarios.explain.SlowOperations.Choice;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RoleRank;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneFigures;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.LogExcerpt;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.NodeOutput;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.fault.Trigger.Comparison;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.trace.Trace;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Explains failed runs.
 *
 * @param points the number of moments at which the probability of the failure is measured, at least 2
 * @param tries the number of runs for each of them, at least 1
 * @param depth the analyses to run
 * @param progress receives the number of runs; if it cancels, the remaining analyses are skipped
 */
public record RunExplainer(int points, int tries, Depth depth, Progress progress) {
    /** The minimum time, in virtual nanoseconds, by which a variation may fail later than the run. */
    private static final long MIN_EXTENSION = 1_000_000_000L;

    /** The maximum number of events in the reruns without pairs of faults, for a missed threshold. */
    private static final long MAX_REPEATED_EVENTS = 5_000_000;

    private static final long MILLI = 1_000_000;
    private static final String FAULTS = "necessary faults";
    private static final String PROBABILITY = "failure probability";

    /** The analyses of an explanation. Each level includes the previous level. */
    public enum Depth {
        /** The suspect steps, the necessary faults and the key steps. */
        FACTS,
        /** The probability of a violation. */
        ESTIMATES,
        /** The probability of a missed threshold, which takes long and rarely has a decisive moment. */
        THRESHOLD_ESTIMATES
    }

    /** Checks the numbers. */
    public RunExplainer {
        if (points < 2 || tries < 1) {
            throw new IllegalArgumentException("at least 2 points and 1 run per point are required");
        }
    }

    /** Explains a run: its failure, otherwise its worst outage, otherwise its refused operations; returns empty if there is none. */
    public Optional<Explanation> explain(Subject subject, Seed seed) {
        return explain(subject, seed, /* keepGoing= */ false, Progress.NONE);
    }

    /**
     * Explains a run that may have continued after its violation, and may thus also have missed thresholds.
     *
     * @param ofRun receives the virtual time of the reruns without which there is no explanation
     * @throws java.util.concurrent.CancellationException if it cancels such a rerun
     */
    public Optional<Explanation> explain(Subject subject, Seed seed, boolean keepGoing, Progress ofRun) {
        ExplainedRun recorded = ExplainedRun.of(subject, seed, ofRun);
        FinishedRun run = recorded.run();
        RunResult result = run.result();
        Optional<Signature> signature = Signature.of(result);
        Optional<CheckVerdict> failed = signature.flatMap(failure -> result.checks().stream()
                .filter(check -> check.name().equals(failure.check()))
                .findFirst());
        if (failed.isPresent()) {
            FinishedRun whole = keepGoing && !subject.scenario().thresholds().isEmpty()
                    ? NodeOutput.muted(() -> Runs.run(
                            subject, seed, RunOptions.DEFAULT.keepGoing(true).progress(ofRun)))
                    : run;
            ExplainedRun.requireNotCancelled(ofRun);
            return Optional.of(violation(recorded, whole, signature.get(), failed.get()));
        } else if (signature.isPresent()) {
            return Optional.of(missedThresholds(recorded, signature.get(), missed(subject, result)));
        }
        return halfOfTheWorst(result, run.origin())
                .map(limit ->
                        missedThresholds(recorded, new Signature(limit.metric().name(), ""), List.of(limit)))
                .or(() -> refusals(recorded, subject.scenario().system().hooks().errors()));
    }

    private static List<Threshold> missed(Subject subject, RunResult result) {
        return subject.scenario().thresholds().stream()
                .filter(limit -> result.thresholds().stream()
                        .anyMatch(each -> each.verdict() == Verdict.FAIL
                                && each.name().equals(limit.metric().label())
                                && each.limit().equals(limit.bound())))
                .toList();
    }

    /** Explains the operations that the system refused in a run without a failure or an outage. */
    private static Optional<Explanation> refusals(ExplainedRun recorded, Map<String, String> errors) {
        FinishedRun run = recorded.run();
        Refusals refusals = new Refusals(run, errors);
        List<Operation> refused = refusals.operations();
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(Explanation.ofWaiting(
                        Refusals.NAME, refusals.describe(), run, SlowOperations.of(Choice.of(refused, run), recorded)));
    }

    private Explanation violation(ExplainedRun recorded, FinishedRun whole, Signature signature, CheckVerdict verdict) {
        Subject subject = recorded.subject();
        FinishedRun run = recorded.run();
        RunResult result = run.result();
        long step = Objects.requireNonNullElse(verdict.step(), result.extent().events());
        // A check of the history may find a violation long after it.
        long end = result.extent().virtualNanos();
        long at = Objects.requireNonNullElse(verdict.at(), end);
        Trace trace = at == end ? run.trace() : recorded.readUntil(at, (events, event) -> {});
        RunVariations variations =
                new RunVariations(signature.check(), result.source().seed(), progress);
        SuspectLines suspects = subject.scenario().system().isExternal()
                ? null
                : variations.within("suspect steps", () -> SuspectLines.of(run, variations));
        boolean hasProgramFailed = LogExcerpt.explains(result);
        Scenario executed = hasProgramFailed ? run.executedScenario() : extended(run.executedScenario(), result);
        Ablation ablation = variations.within(
                FAULTS,
                () -> Ablation.of(
                        withThresholds(
                                executed.withFaults(withRemovableFaults(run, run, variations)
                                        .faults()),
                                List.of()),
                        variations,
                        true));
        List<Threshold> missed = missed(subject, whole.result());
        Ablation measured = ablation == null || missed.isEmpty()
                ? null
                : variations.within(
                        "thresholds without each fault",
                        () -> ablation.measuring(
                                withThresholds(withRemovableFaults(whole, whole, variations), missed), variations));
        Timeline timeline = Timeline.of(trace, executed, result, signature.check(), suspects, recorded.progress());
        return new Explanation(
                signature,
                whole.result(),
                verdict,
                Explanation.meaning(subject.scenario(), signature),
                CausalPast.ofViolation(trace, verdict.operations()),
                null,
                measured == null ? ablation : measured,
                hasProgramFailed || depth == Depth.FACTS
                        ? null
                        : probability(executed, step, recorded, timeline.focus(), variations),
                variations.runs() + 1,
                timeline,
                variations.skipped(),
                hasProgramFailed ? LogExcerpt.of(run.log()) : List.of());
    }

    private @Nullable FailureProbability probability(
            Scenario executed, long step, ExplainedRun recorded, Focus focus, RunVariations variations) {
        return variations.within(
                PROBABILITY,
                () -> new FailureEstimator(executed, tries, recorded, focus, variations).estimate(step, points));
    }

    /** Measures the probability of missing a limit. The tries end soon after its period, however long the run is. */
    private @Nullable FailureProbability probability(Threshold limit, ExplainedRun recorded, RunVariations variations) {
        return variations.within(PROBABILITY, () -> {
            Scenario executed = withThresholds(recorded.run().executedScenario(), List.of(limit));
            FinishedRun start = measuredStart(recorded.run(), List.of(limit), executed.duration(), variations);
            Scenario shortened = executed.withDuration(start.executedScenario().duration());
            return new FailureEstimator(shortened, tries, recorded, new Focus(List.of(), "", List.of()), variations)
                    .estimate(start.result().extent().events(), points);
        });
    }

    /** Explains missed thresholds by their values without each fault, and the first threshold by the requests that waited. */
    private Explanation missedThresholds(ExplainedRun recorded, Signature signature, List<Threshold> limits) {
        FinishedRun run = recorded.run();
        RunResult result = run.result();
        List<Threshold> missed =
                limits.stream().map(limit -> duringTheOutage(limit, run)).toList();
        RunVariations variations = new RunVariations(
                missed.get(0).metric().label(), result.source().seed(), progress);
        int faults = result.plan().steps().size();
        Ablation ablation = variations.within(FAULTS, () -> {
            FinishedRun start =
                    measuredStart(run, missed, run.executedScenario().duration() / 2, variations);
            long events = start.result().extent().events();
            boolean quick = faults < 2 || faults * (faults + 1L) / 2 * events <= MAX_REPEATED_EVENTS;
            return Ablation.of(withThresholds(withRemovableFaults(run, start, variations), missed), variations, quick);
        });
        SlowOperations slow = SlowOperations.of(ThresholdEvidence.of(missed.get(0), run, ablation), recorded);
        return new Explanation(
                signature,
                result,
                null,
                "",
                slow.past(),
                slow,
                ablation,
                depth == Depth.THRESHOLD_ESTIMATES ? probability(missed.get(0), recorded, variations) : null,
                variations.runs() + 1,
                null,
                variations.skipped(),
                LogExcerpt.explains(result) ? LogExcerpt.of(run.log()) : List.of());
    }

    /**
     * Returns a rerun that ends soon after the period of the limits, if it still fails. Otherwise, returns the run.
     *
     * @param maxDuration the duration of the longest useful rerun, in virtual nanoseconds
     */
    private static FinishedRun measuredStart(
            FinishedRun run, List<Threshold> limits, long maxDuration, RunVariations variations) {
        Scenario executed = withThresholds(run.executedScenario(), limits);
        long until = limits.stream()
                .mapToLong(limit -> limit.metric().part().until())
                .max()
                .orElseThrow();
        // The last requests of the period must have time to complete.
        long extension = Math.max(MIN_EXTENSION, executed.workload().timeout());
        if (until > maxDuration - extension) {
            return run;
        }
        FinishedRun start = variations.run(executed.withDuration(until + extension), RunOptions.LEAN.keepGoing(true));
        return variations.fails(start.result()) ? start : run;
    }

    private static Scenario withThresholds(Scenario scenario, List<Threshold> limits) {
        return scenario.withCriteria(scenario.checks(), scenario.goals(), limits);
    }

    /**
     * Returns a scenario with one entry per executed fault. It keeps the written roles, so that a fault still hits the leader if another node
     * leads. A role that several nodes have is kept only if it selects the same node again.
     *
     * @param start the run, or a shorter rerun, whose duration the scenario gets
     */
    private static Scenario withRemovableFaults(FinishedRun run, FinishedRun start, RunVariations variations) {
        Scenario expected = start.executedScenario();
        Scenario executed = run.executedScenario().withDuration(expected.duration());
        for (boolean keepsAll : List.of(true, false)) {
            Scenario written = run.executedWithRoles(role -> keepsAll || RoleRank.of(role) == RoleRank.FIRST)
                    .withDuration(expected.duration());
            if (written.faults().equals(executed.faults())
                    || variations
                            .run(
                                    written,
                                    RunOptions.LEAN.keepGoing(
                                            run.result().source().keepGoing()))
                            .executedScenario()
                            .faults()
                            .equals(expected.faults())) {
                return written;
            }
        }
        return executed;
    }

    /** Restricts a limit on outages to the outage that is explained. Otherwise, another long outage would hide its cause. */
    private static Threshold duringTheOutage(Threshold limit, FinishedRun run) {
        Outage outage = limit.metric().kind() == MetricKind.UNAVAILABLE
                ? ThresholdEvidence.of(limit, run, null).outage()
                : null;
        if (outage == null || !limit.isUpperLimit() || limit.holds(BigDecimal.valueOf(outage.length()))) {
            return limit;
        }
        return limit.during(
                Math.max(limit.metric().part().from(), (outage.from() - run.origin()) / MILLI * MILLI),
                Math.min(limit.metric().part().until(), ((outage.to() - run.origin()) / MILLI + 1) * MILLI));
    }

    /** Returns a limit of half the longest outage at its time, unless that outage is partial, or else of half the error rate if requests failed during a fault. */
    private static Optional<Threshold> halfOfTheWorst(RunResult result, long origin) {
        Optional<Outage> longest = ZoneOutages.andOverall(result).stream()
                .max(Comparator.comparingLong(Outage::length))
                .filter(total -> result.details().partialOutages().stream()
                        .allMatch(partial -> partial.length() <= total.length()));
        if (longest.isPresent()) {
            Outage outage = longest.get();
            String zone = result.zones().stream()
                    .map(ZoneFigures::zone)
                    .filter(each -> ZoneOutages.in(result, each).anyMatch(outage::equals))
                    .findFirst()
                    .orElse("");
            return Optional.of(limit(
                    MetricKind.UNAVAILABLE,
                    Comparison.AT_MOST,
                    outage.length() / 2.0,
                    new Part(zone, outage.from() - origin, outage.to() - origin)));
        }
        return MetricKind.ANSWERED
                .of(result.requests().counts())
                .filter(percent -> result.impact().periods().stream().skip(1).anyMatch(period -> period.missed() > 0))
                .map(percent ->
                        limit(MetricKind.ANSWERED, Comparison.AT_LEAST, (100 + percent.doubleValue()) / 2, Part.WHOLE));
    }

    private static Threshold limit(MetricKind measure, Comparison comparison, double value, Part part) {
        BigDecimal limit = BigDecimal.valueOf(value);
        return new Metric(measure.word(), measure, Threshold.ALL_OPERATIONS, part)
                .limited(comparison, limit, measure.unit().rounded(limit));
    }

    /** Returns the scenario with the executed faults, which ends some time after the failure. */
    private static Scenario extended(Scenario executed, RunResult result) {
        long failed = result.extent().virtualNanos();
        long extension = Math.max(MIN_EXTENSION, failed / 4);
        return executed.withDuration(failed + extension);
    }
}
