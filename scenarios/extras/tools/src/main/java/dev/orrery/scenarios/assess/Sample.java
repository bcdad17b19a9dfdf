package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.result.Breach;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Measured;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.MetricValues;
import dev.orrery.scenarios.run.observe.NoteRecorder;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of one run of an assessment. A metric is NaN if the run could not measure it.
 *
 * @param outage the longest time in which no request succeeded, or no write, in nanoseconds
 * @param isOutageOpen whether the outage is only a lower bound
 * @param isStuck whether an outage lasted until a long fault ended
 * @param lost the number of acknowledged writes that were lost
 * @param p99 the 99th percentile latency; null if the run could not measure it
 * @param errors the percentage of requests due after the warm-up that did not succeed in time
 * @param lacksWrites whether the run checks for lost writes, but no write was acknowledged
 * @param failedOver whether another server became the leader
 * @param violations the checks and thresholds that failed, each with a description of the violation
 * @param findings the warnings, and what did not take place
 */
public record Sample(
        Seed seed,
        Verdict verdict,
        double outage,
        boolean isOutageOpen,
        boolean isStuck,
        double lost,
        @Nullable Measured p99,
        double errors,
        boolean lacksWrites,
        boolean failedOver,
        Map<String, String> violations,
        List<FaultWarning> findings) {

    /** The checks that fail for any lost write, in systems that do not count them. */
    private static final List<String> DURABILITY = List.of("leader-completeness", "no-lost-writes");

    /** A check whose failure proves a lost write, even if the other checks pass because a later write replaced the lost value. */
    private static final String REPLICAS_DURABLE = "replicas-durable";

    /** The minimum length of an outage that counts as lasting until the end of a fault, in nanoseconds. */
    private static final long LAST_MOMENTS = 2_000_000_000L;

    /** Runs a failure mode; empty if the run was cancelled. */
    static Optional<Sample> run(FailureMode mode, Seed seed, Progress progress) {
        Subject subject = Objects.requireNonNull(mode.subject());
        NoteRecorder notes = new NoteRecorder();
        // A run continues after a violation, so that all runs cover the same time.
        FinishedRun run = Runs.run(
                subject, seed, RunOptions.LEAN.keepGoing(true).observer(notes).progress(progress));
        RunResult result = run.result();
        if (result.outcome().interrupted()) {
            return Optional.empty();
        }
        MeasuredRequests requests = run.measured().requests();
        MeasuredRequests writes = requests.only(request -> !request.name().equals("read"));
        MetricValues metrics = run.measured().metrics(notes);
        double total = run.broken() == null ? value(metrics, Metric.of(MetricKind.UNAVAILABLE)) : Double.NaN;
        double outage = Math.max(total, (double) writes.outages().longestNoticeable());
        boolean lacksWrites = (run.writesLost().isPresent()
                        || result.checks().stream().anyMatch(check -> DURABILITY.contains(check.name())))
                && writes.ledger().sent().stream().noneMatch(Request::succeeded);
        return Optional.of(new Sample(
                seed,
                result.amongSeeds(),
                outage,
                Stream.of(requests, writes).anyMatch(each -> each.outages().isLongestOpen()),
                outage >= LAST_MOMENTS && isUnavailableAt(mode.faultEnd(), requests, writes),
                lacksWrites
                        ? Double.NaN
                        : run.writesLost().map(Long::doubleValue).orElse(isDurable(result) ? 0 : Double.NaN),
                metrics.measured(Metric.of(MetricKind.PERCENTILE)).orElse(null),
                100 - value(metrics, Metric.of(MetricKind.ANSWERED)),
                lacksWrites,
                value(metrics, Metric.ofEvent("leader-changed")) > 0,
                violations(result),
                result.findings()));
    }

    /** Returns the p99 in nanoseconds. */
    public double latency() {
        return p99 == null ? Double.NaN : p99.value().doubleValue();
    }

    private static double value(MetricValues metrics, Metric metric) {
        return metrics.noticeable(metric)
                .map(found -> found.value().doubleValue())
                .orElse(Double.NaN);
    }

    /** Returns whether a key of {@link #violations} proves that a write was lost. */
    public static boolean isLoss(String violation) {
        return violation.startsWith(REPLICAS_DURABLE) || DURABILITY.stream().anyMatch(violation::startsWith);
    }

    private static boolean isUnavailableAt(long time, MeasuredRequests all, MeasuredRequests writes) {
        return time > 0
                && Stream.of(all, writes)
                        .flatMap(some -> Outages.between(some.waiting(), 0, time).stream())
                        .anyMatch(outage -> outage.length() >= LAST_MOMENTS
                                && !outage.answered()
                                && outage.to() > time - LAST_MOMENTS);
    }

    private static boolean isDurable(RunResult result) {
        return violations(result).keySet().stream().noneMatch(Sample::isLoss)
                && result.checks().stream().anyMatch(check -> DURABILITY.contains(check.name()) && check.isPassed());
    }

    private static Map<String, String> violations(RunResult result) {
        Map<String, String> violations = new LinkedHashMap<>();
        Breach.in(result).forEach(breach -> violations.put(breach.title(), breach.name() + ": " + breach.detail()));
        return violations;
    }
}
