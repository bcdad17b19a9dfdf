package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.LogExcerpt;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.Progress;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestLedger;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Explains failed runs.
 *
 * @param points the number of moments at which the probability of the failure is measured, at least 2
 * @param tries the number of runs for each of them, at least 1
 * @param thresholds whether the probability is also measured for a missed threshold, which takes long and rarely has a decisive moment
 * @param progress receives the number of runs; if it cancels, the remaining analyses are skipped
 */
public record RunExplainer(int points, int tries, boolean thresholds, Progress progress) {
    /** The minimum time, in virtual nanoseconds, by which a variation may fail later than the run. */
    private static final long MIN_EXTENSION = 1_000_000_000L;

    /** The maximum number of events in the repetitions that explain a missed threshold; they take some seconds. */
    private static final long MAX_REPEATED_EVENTS = 5_000_000;

    /** The measure that stands in place of a failed check, as in thresholds. */
    private static final String UNAVAILABLE = "unavailable";

    private static final String FAULTS = "necessary faults";

    /** Checks the numbers. */
    public RunExplainer {
        if (points < 2 || tries < 1) {
            throw new IllegalArgumentException("at least 2 points and 1 run per point are required");
        }
    }

    /** Explains a run: its failure, otherwise its longest outage, otherwise its refused operations; returns empty if there is none. */
    public Optional<Explanation> explain(Subject subject, Seed seed) {
        FinishedRun run = Runs.run(subject, seed, RunOptions.DEFAULT.recording(Timeline.RECORDING));
        RunResult result = run.result();
        Optional<Signature> signature = Signature.of(result);
        Optional<CheckVerdict> failed = signature.flatMap(failure -> result.checks().stream()
                .filter(check -> check.name().equals(failure.check()))
                .findFirst());
        if (failed.isPresent()) {
            return Optional.of(violation(subject, run, signature.get(), failed.get()));
        } else if (signature.isPresent()) {
            return Optional.of(missedThreshold(subject, run, signature.get()));
        }
        return longestOutage(result)
                .map(outage -> Explanation.ofWaiting(UNAVAILABLE, "", run, SlowOperations.during(outage, run)))
                .or(() -> refusals(run, subject.scenario().system().provider().errors()));
    }

    /** Explains the operations that the system refused in a run without a failure or an outage. */
    private static Optional<Explanation> refusals(FinishedRun run, Map<String, String> errors) {
        Refusals refusals = new Refusals(run, errors);
        List<Operation> refused = refusals.operations();
        return refused.isEmpty()
                ? Optional.empty()
                : Optional.of(Explanation.ofWaiting(
                        Refusals.NAME, refusals.describe(), run, SlowOperations.of(refused, run)));
    }

    private Explanation violation(Subject subject, FinishedRun run, Signature signature, CheckVerdict verdict) {
        RunResult result = run.result();
        RunVariations variations =
                new RunVariations(signature.check(), result.source().seed(), progress);
        boolean hasProgramFailed = LogExcerpt.explains(result);
        Scenario executed = hasProgramFailed ? run.executedScenario() : extended(run.executedScenario(), result);
        Ablation ablation = variations.within(FAULTS, () -> Ablation.of(executed, variations));
        SuspectLines suspects = subject.scenario().system().isExternal()
                ? null
                : variations.within("suspect lines", () -> SuspectLines.of(run, SystemCode.of(executed), variations));
        Timeline timeline = Timeline.of(run.trace(), executed, result, signature.check(), suspects);
        long step = Objects.requireNonNullElse(verdict.step(), result.extent().events());
        return new Explanation(
                signature,
                result,
                verdict,
                Explanation.meaning(subject.scenario(), signature),
                CausalPast.ofViolation(run.trace(), verdict.operations()),
                null,
                ablation,
                hasProgramFailed ? null : probability(executed, step, timeline, variations),
                variations.runs() + 1,
                timeline,
                variations.skipped(),
                hasProgramFailed ? LogExcerpt.of(run.log()) : List.of());
    }

    private @Nullable FailureProbability probability(
            Scenario executed, long step, Timeline timeline, RunVariations variations) {
        return variations.within(
                "failure probability",
                () -> FailureProbability.of(executed, step, points, tries, timeline, variations));
    }

    /** Explains a missed threshold by the slowest operations, and by the faults without which it would have been kept. */
    private Explanation missedThreshold(Subject subject, FinishedRun run, Signature signature) {
        RunResult result = run.result();
        RunVariations variations =
                new RunVariations(signature.check(), result.source().seed(), progress);
        int faults = result.plan().steps().size();
        boolean quick = faults * (faults + 1L) / 2 * result.extent().events() <= MAX_REPEATED_EVENTS;
        return new Explanation(
                signature,
                result,
                null,
                "",
                CausalPast.ofViolation(run.trace(), List.of()),
                slowest(subject.scenario(), run, signature),
                quick ? variations.within(FAULTS, () -> Ablation.of(run.executedScenario(), variations)) : null,
                thresholds
                        ? probability(
                                run.executedScenario(),
                                result.extent().events(),
                                new Timeline(run.trace().steps(), List.of(), null),
                                variations)
                        : null,
                variations.runs() + 1,
                null,
                variations.skipped(),
                List.of());
    }

    /** Returns the waits that explain a missed threshold, in the zone and the period that it covers. */
    private static SlowOperations slowest(Scenario scenario, FinishedRun run, Signature signature) {
        Optional<Threshold> missed = scenario.thresholds().stream()
                .filter(threshold -> threshold.label().equals(signature.check()))
                .findFirst();
        Threshold.Part part = missed.map(Threshold::part).orElse(Threshold.Part.WHOLE);
        Predicate<Operation> isCovered = operation -> operation.intendedAt() >= part.from()
                && operation.intendedAt() < part.until()
                && (part.zone().isEmpty() || part.zone().equals(run.history().zoneOf(operation.client())));
        String f = missed.filter(threshold -> threshold.measure().isLatency())
                .map(Threshold::f)
                .orElse(Threshold.ALL_OPERATIONS);
        List<Outage> outages = part.zone().isEmpty()
                ? run.result().outages()
                : ZoneOutages.in(run.result(), part.zone()).toList();
        List<Request> typical = missed.map(threshold -> typical(threshold, run)).orElse(List.of());
        if (!typical.isEmpty()) {
            Request first = typical.get(0);
            ToLongFunction<Outage> waited =
                    outage -> Math.min(outage.to(), first.endedAt()) - Math.max(outage.from(), first.dueAt());
            return outages.stream()
                    .filter(outage -> f.equals(Threshold.ALL_OPERATIONS) && waited.applyAsLong(outage) > 0)
                    .max(Comparator.comparingLong(waited))
                    .map(outage -> SlowOperations.during(outage, run))
                    .orElseGet(() -> SlowOperations.ofAll(
                            run,
                            operation -> typical.stream().anyMatch(request -> request.index() == operation.index())));
        }
        if (!f.equals(Threshold.ALL_OPERATIONS)) {
            return SlowOperations.ofAll(
                    run, isCovered.and(operation -> operation.f().equals(f)));
        }
        ToLongFunction<Outage> overlap =
                outage -> Math.min(outage.to(), part.until()) - Math.max(outage.from(), part.from());
        return outages.stream()
                .filter(outage -> overlap.applyAsLong(outage) > 0)
                .max(Comparator.comparingLong(overlap))
                .map(outage -> SlowOperations.during(outage, run))
                .orElseGet(() -> SlowOperations.ofAll(run, isCovered));
    }

    /**
     * Returns the request at a missed percentile, and the next requests that missed the limit; empty for other thresholds. The slowest
     * requests of the run can have another cause.
     */
    private static List<Request> typical(Threshold threshold, FinishedRun run) {
        if (threshold.measure() != Measure.PERCENTILE || !threshold.isUpperLimit()) {
            return List.of();
        }
        Threshold.Part part = threshold.part();
        RequestLedger ledger = run.requests()
                .inZone(part.zone())
                .between(part.from() < 0 ? run.warmUp() : part.from(), part.until())
                .ledger();
        List<Request> timed = threshold.f().equals(Threshold.ALL_OPERATIONS)
                ? ledger.timed()
                : ledger.timedByName().getOrDefault(threshold.f(), List.of());
        long value = threshold
                .statistic(LatencyDistribution.of(timed))
                .orElse(BigDecimal.ZERO)
                .longValue();
        List<Request> slow = timed.stream()
                .filter(request -> request.wasSent() && !threshold.holds(BigDecimal.valueOf(request.latency())))
                .sorted(Comparator.comparingInt(Request::index))
                .toList();
        int first = slow.stream()
                .min(Comparator.comparingLong(request -> Math.abs(request.latency() - value)))
                .map(slow::indexOf)
                .orElse(0);
        return slow.subList(first, Math.min(slow.size(), first + SlowOperations.MAX_OPERATIONS));
    }

    private static Optional<Outage> longestOutage(RunResult result) {
        return ZoneOutages.andOverall(result).stream().max(Comparator.comparingLong(Outage::length));
    }

    /** Returns the scenario with the executed faults, which ends some time after the failure. */
    private static Scenario extended(Scenario executed, RunResult result) {
        long failed = result.extent().virtualNanos();
        long extension = Math.max(MIN_EXTENSION, failed / 4);
        return executed.withDuration(failed + extension);
    }
}
