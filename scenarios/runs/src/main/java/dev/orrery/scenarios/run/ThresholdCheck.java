package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.LatencyDistribution;
import dev.orrery.sim.request.Outages;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.request.RequestLedger;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Measures a run and compares the figures with the scenario's thresholds. */
final class ThresholdCheck {
    private static final String STALLED =
            "depends on stalled requests that the end of the run cut short: use a longer duration";

    private final History history;
    private final RequestMetrics requests;
    private final NoteCounter events;
    private final Function<Measure, Optional<BigDecimal>> counts;
    private final @Nullable LoadBalance balance;
    private final @Nullable LockUsage lock;
    private final Scenario scenario;
    private final long endedAt;

    /**
     * Measures a run.
     *
     * @param events the counted events of the system
     * @param counts counts the messages between servers, and the lost writes
     * @param balance the load balance of the ring; null if the system has no ring
     * @param lock the leaders or job runs of a workload on a lock; null for other workloads
     * @param endedAt virtual nanoseconds at which it ended
     */
    ThresholdCheck(
            History history,
            RequestMetrics requests,
            NoteCounter events,
            Function<Measure, Optional<BigDecimal>> counts,
            @Nullable LoadBalance balance,
            @Nullable LockUsage lock,
            Scenario scenario,
            long endedAt) {
        this.history = history;
        this.requests = requests;
        this.events = events;
        this.counts = counts;
        this.balance = balance;
        this.lock = lock;
        this.scenario = scenario;
        this.endedAt = endedAt;
    }

    /** Compares a threshold with its measure; inconclusive if there was nothing to measure. */
    RunResult.Threshold compare(Threshold threshold) {
        Measurement measurement = new Measurement(threshold);
        Optional<BigDecimal> measured = measurement.value().map(threshold::convert);
        if (measured.isEmpty()) {
            return new RunResult.Threshold(
                    threshold.label(), threshold.bound(), whyUnmeasured(threshold.measure()), Verdict.INCONCLUSIVE);
        }
        String value = threshold.measure().unit().rounded(measured.get(), threshold.limit());
        if (!threshold.holds(measured.get())) {
            return new RunResult.Threshold(threshold.label(), threshold.bound(), value, Verdict.FAIL);
        }
        String doubt = measurement.doubt(measured.get());
        return doubt == null
                ? new RunResult.Threshold(
                        threshold.label(),
                        threshold.bound(),
                        value,
                        Verdict.PASS,
                        measurement.notExercised(measured.get()))
                : new RunResult.Threshold(threshold.label(), threshold.bound(), doubt, Verdict.INCONCLUSIVE);
    }

    private String whyUnmeasured(Measure measure) {
        String nothing = "nothing to measure";
        return switch (measure) {
            case TAKEOVER, NEEDLESS_LOSSES ->
                !(lock instanceof Leadership)
                        ? "needs the leader-election workload"
                        : measure == Measure.TAKEOVER ? "no takeover, or the run ended during one" : nothing;
            case UNAVAILABLE ->
                lock instanceof JobRuns ? "not measured for a scheduled job: use missed-periods" : nothing;
            case WRITES_LOST -> "the system does not count lost writes";

            case DUPLICATE_RUNS, MISSED_PERIODS ->
                lock instanceof JobRuns ? nothing : "needs the scheduled-job workload";
            default -> measure.isBalance() && balance == null ? "no hash ring to measure" : nothing;
        };
    }

    /** The measurement for one threshold. Requests count if they were due in the measured period. */
    private final class Measurement {
        private final Threshold threshold;
        private final long from;
        private final long until;
        private final RequestMetrics measured;

        Measurement(Threshold threshold) {
            this.threshold = threshold;
            Threshold.Part part = threshold.part();
            from = part.from() < 0 ? scenario.warmUp() : part.from();
            until = Math.min(part.until(), endedAt);
            measured = requests.inZone(part.zone()).between(from, until);
        }

        private List<Request> timed(RequestLedger ledger) {
            return threshold.f().equals(Threshold.ALL_OPERATIONS)
                    ? ledger.timed()
                    : ledger.timedByName().getOrDefault(threshold.f(), List.of());
        }

        Optional<BigDecimal> value() {
            if (from > until) {
                return Optional.empty();
            }
            return switch (threshold.measure()) {
                case PERCENTILE, MAX, MEAN ->
                    threshold.statistic(
                            threshold.f().equals(Threshold.STABLE)
                                    ? stableLatencies()
                                    : LatencyDistribution.of(timed(measured.ledger())));
                case UNAVAILABLE, THROUGHPUT, ANSWERED, FAILED, UNKNOWN -> measured.value(threshold.measure());
                case WRITES_LOST -> counts.apply(Measure.WRITES_LOST);
                case REPLICA_LAG -> events.replicaLag(from, until).map(BigDecimal::valueOf);
                case SEVERAL_LEADERS, SEVERAL_HOLDERS ->
                    Optional.of(BigDecimal.valueOf(events.overlap(threshold.measure(), from, until)));
                case EVENT -> Optional.of(BigDecimal.valueOf(events.count(threshold.name(), from, until)));
                case MESSAGES, MAELSTROM_MESSAGES -> counts.apply(threshold.measure());
                case OWNERSHIP_BALANCE, KEY_BALANCE, REQUEST_BALANCE, MOVED_KEYS ->
                    Optional.ofNullable(balance).flatMap(threshold.measure()::of);
                case TAKEOVER -> ofLock().filter(longest -> hasTakeover() || !threshold.holds(longest));
                case NEEDLESS_LOSSES, DUPLICATE_RUNS, MISSED_PERIODS -> ofLock();
                case FAILED_RUNS -> Optional.empty();
            };
        }

        private Optional<BigDecimal> ofLock() {
            return Optional.ofNullable(lock)
                    .flatMap(usage -> threshold.measure().of(usage, from, until));
        }

        /** Returns whether there were takeovers, and all completed. A takeover that the end of the run cut short cannot show that a limit is met. */
        private boolean hasTakeover() {
            return lock instanceof Leadership leaders
                    && !leaders.takeovers(from, until).isEmpty()
                    && leaders.takeovers(from, until).stream().allMatch(takeover -> takeover.successor() != null);
        }

        /** Returns why a value is zero only because the run had nothing to measure; otherwise null. */
        @Nullable
        String notExercised(BigDecimal value) {
            if (value.signum() != 0) {
                return null;
            }
            return switch (threshold.measure()) {
                case UNAVAILABLE ->
                    measured.ledger().due().isEmpty() || measured.waiting().isEmpty()
                            ? "no client sent a request in the measured period"
                            : null;
                case SEVERAL_LEADERS -> events.hadRole(threshold.measure()) ? null : "no server became a leader";
                case SEVERAL_HOLDERS -> events.hadRole(threshold.measure()) ? null : "no client held a lock";
                case MOVED_KEYS ->
                    balance != null && balance.changes().stream().allMatch(change -> change.replicas() == 0)
                            ? "the membership did not change while keys were stored"
                            : null;
                default -> null;
            };
        }

        /** Returns why a limit that is met may be met only because clients stopped waiting or the run ended; otherwise null. */
        @Nullable
        String doubt(BigDecimal value) {
            Measure measure = threshold.measure();
            if (measure == Measure.UNAVAILABLE) {
                return threshold.isUpperLimit() ? doubtAboutOutage(value.longValue()) : null;
            }
            if (measure == Measure.MISSED_PERIODS
                    && !threshold.holds(value.add(BigDecimal.ONE))
                    && mayMissLastPeriod()) {
                return "the last job has not started: use a longer duration";
            }
            if (until == endedAt && threshold.isUpperLimit() && events.isGrowing(measure, endedAt)) {
                return "still growing at the end of the run: use a longer duration";
            }
            if (measure.isShare()) {
                RequestCounts atWorst =
                        measured.ledger().assumingOverdue(stalledAtTheEnd()).counts();
                if (atWorst.cancelled() > atWorst.decided()) {
                    return "most requests were cancelled, because their clients were down";
                }
                if (measure == Measure.FAILED) {
                    // A stalled request may yet be rejected, instead of timing out with an unknown outcome.
                    long stalled =
                            atWorst.unknown() - measured.ledger().counts().unknown();
                    atWorst = atWorst.plus(new RequestCounts(0, 0, stalled, -stalled, 0, 0, 0));
                }
                return measure.of(atWorst)
                                .map(threshold::convert)
                                .map(threshold::holds)
                                .orElse(true)
                        ? null
                        : STALLED;
            }
            if (!measure.isLatency() || threshold.f().equals(Threshold.STABLE)) {
                return null;
            }
            List<Request> timed = timed(measured.ledger().assumingOverdue(stalledAtTheEnd()));
            if (timed.stream().noneMatch(Request::succeeded)) {
                return "no request succeeded";
            }
            if (isMissedIfEndless(timed, request -> request.timedOut() && request.isFinished())) {
                return "requests timed out before they reached the limit: raise workload.timeout";
            }
            return isMissedIfEndless(
                            timed, request -> request.timedOut() || request.outcome() == Request.Outcome.OVERDUE)
                    ? STALLED
                    : null;
        }

        /** Returns whether the last job has not started, and a fault or a skip may be the reason. Otherwise, it is about to start. */
        private boolean mayMissLastPeriod() {
            long dueAt = lock instanceof JobRuns job ? job.undecidedSince(endedAt) : -1;
            List<Operation> tries = history.operations().stream()
                    .filter(each -> each.f().equals("try") && Objects.equals(each.input(), dueAt))
                    .toList();
            boolean isSkipped =
                    !tries.isEmpty() && tries.stream().noneMatch(each -> each.outcome() == Operation.Outcome.OPEN);
            return dueAt >= from
                    && dueAt <= until
                    && (isSkipped || !history.effectiveFaults().isEmpty());
        }

        private @Nullable String doubtAboutOutage(long longest) {
            if (until > from && longest >= 0.9 * (until - from)) {
                return "the outage fills the measured period: make that period longer than the limit";
            }
            if (until == endedAt && measured.endsInOutage(scenario.workload().timeout())) {
                return "the run ended during an outage: use a longer duration";
            }
            return measured.mayHideOutage(threshold.limit().longValue())
                    ? "an outage may have started or ended between two requests: raise workload.rate"
                    : null;
        }

        /** Returns whether a latency would miss its upper limit if the matching requests had waited longer. */
        private boolean isMissedIfEndless(List<Request> timed, Predicate<Request> cutShort) {
            if (!threshold.isUpperLimit() || timed.stream().noneMatch(cutShort)) {
                return false;
            }
            // One endless request would decide every mean, so it waits only until the same operation succeeds again.
            ToLongFunction<Request> end =
                    threshold.measure() == Measure.MEAN ? nextSuccess() : request -> Long.MAX_VALUE;
            List<Request> longer = timed.stream()
                    .map(request -> cutShort.test(request)
                            ? request.ending(end.applyAsLong(request), request.outcome(), 0)
                            : request)
                    .toList();
            return !threshold.holds(
                    threshold.statistic(LatencyDistribution.of(longer)).orElseThrow());
        }

        private ToLongFunction<Request> nextSuccess() {
            Map<String, NavigableSet<Long>> successes = new TreeMap<>();
            Function<Request, NavigableSet<Long>> times =
                    request -> successes.computeIfAbsent(request.name(), name -> new TreeSet<>());
            measured.ledger()
                    .only(Request::succeeded)
                    .sent()
                    .forEach(request -> times.apply(request).add(request.endedAt()));
            return request -> Objects.requireNonNullElse(times.apply(request).ceiling(request.endedAt()), endedAt);
        }

        /** Selects the unfinished requests that had waited unusually long. A standby, which has a longer timeout, is meant to wait. */
        private Predicate<Request> stalledAtTheEnd() {
            Map<String, Long> medians = new TreeMap<>();
            Function<String, Long> median = name -> LatencyDistribution.of(measured.ledger()
                            .only(other -> other.succeeded() && other.name().equals(name))
                            .due())
                    .median();
            return request -> request.timeout() <= scenario.workload().timeout()
                    && request.latency() - request.workNanos() > Outages.MIN_NANOS
                    && request.latency() > Outages.MIN_MEDIANS * medians.computeIfAbsent(request.name(), median);
        }

        private LatencyDistribution stableLatencies() {
            List<Operation> operations = measured.ledger().sent().stream()
                    .map(request -> history.get(request.index()))
                    .toList();
            return LatencyDistribution.of(
                    StableLatencies.of(operations, add -> add.intendedAt() >= from && add.intendedAt() <= until));
        }
    }
}
