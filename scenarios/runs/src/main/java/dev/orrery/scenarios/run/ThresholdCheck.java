package dev.orrery.scenarios.run;

import dev.orrery.scenarios.Measure;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.LoadBalance;
import dev.orrery.sim.exhibit.LockUsage;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures a run and compares the figures with the scenario's thresholds. */
final class ThresholdCheck {
    private static final long SECOND = 1_000_000_000;
    private static final BigDecimal ALMOST_ALL = new BigDecimal("99.99");
    private static final int DECIMALS = 2;
    private static final long UNKNOWN = -1;

    private final History history;
    private final GoneClients gone;
    private final NoteCounter events;
    private final Function<Measure, Optional<BigDecimal>> counts;
    private final @Nullable LoadBalance balance;
    private final @Nullable LockUsage lock;
    private final long warmUp;
    private final long endedAt;

    /**
     * Measures a run.
     *
     * @param gone the clients that do not wait for answers, since they were killed for good
     * @param events the counted events of the system
     * @param counts counts the messages between servers, and the lost writes
     * @param balance the load balance of the ring; null if the system has no ring
     * @param lock the leaders or job runs of a workload on a lock; null for other workloads
     * @param warmUp virtual nanoseconds from which on it is measured
     * @param endedAt virtual nanoseconds at which it ended
     */
    ThresholdCheck(
            History history,
            GoneClients gone,
            NoteCounter events,
            Function<Measure, Optional<BigDecimal>> counts,
            @Nullable LoadBalance balance,
            @Nullable LockUsage lock,
            long warmUp,
            long endedAt) {
        this.history = history;
        this.gone = gone;
        this.events = events;
        this.counts = counts;
        this.balance = balance;
        this.lock = lock;
        this.warmUp = warmUp;
        this.endedAt = endedAt;
    }

    /** Compares a threshold with its measure; inconclusive if there was nothing to measure. */
    RunResult.Threshold compare(Threshold threshold) {
        Measurement measurement = new Measurement(threshold);
        Optional<BigDecimal> measured = measurement.value();
        return new RunResult.Threshold(
                threshold.label(),
                threshold.bound(),
                measured.map(value -> threshold.measure().unit().text(value))
                        .orElse(whyUnmeasured(threshold.measure())),
                measured.map(value -> threshold.holds(value) ? Verdict.PASS : Verdict.FAIL)
                        .orElse(Verdict.INCONCLUSIVE),
                measured.filter(threshold::holds).isPresent() ? measurement.notExercised(measured.get()) : null);
    }

    private String whyUnmeasured(Measure measure) {
        String nothing = "nothing to measure";
        return switch (measure) {
            case TAKEOVER, NEEDLESS_LOSSES ->
                !(lock instanceof Leadership)
                        ? "needs the leader-election workload"
                        : measure == Measure.TAKEOVER ? "no takeover to measure" : nothing;
            case UNAVAILABLE ->
                lock instanceof JobRuns ? "not measured for a scheduled job: use missed-periods" : nothing;
            case WRITES_LOST -> "the system does not count lost writes";
            case SEVERAL_HOLDERS -> hasTwoLeadersAt(endedAt) ? "the run ended with two leaders" : nothing;
            case DUPLICATE_RUNS, MISSED_PERIODS ->
                lock instanceof JobRuns ? nothing : "needs the scheduled-job workload";
            default -> measure.isBalance() && balance == null ? "no hash ring to measure" : nothing;
        };
    }

    /** Returns whether an overlap of two leaders that lasted until the end of the run had started at a time. */
    private boolean hasTwoLeadersAt(long time) {
        return lock instanceof Leadership leaders
                && leaders.twoLeadersSince().filter(since -> since <= time).isPresent();
    }

    /** The measurement for one threshold. Operations count if their clients intended to send them in the measured time. */
    private final class Measurement {
        private final Threshold threshold;
        private final long from;
        private final long until;
        private final List<Operation> inZone;

        Measurement(Threshold threshold) {
            this.threshold = threshold;
            Threshold.Part part = threshold.part();
            from = part.from() < 0 ? warmUp : part.from();
            until = Math.min(part.until(), endedAt);
            inZone = part.zone().isEmpty()
                    ? history.operations()
                    : history.operations().stream()
                            .filter(operation -> part.zone().equals(history.zoneOf(operation.client())))
                            .toList();
        }

        Optional<BigDecimal> value() {
            if (from > until) {
                return Optional.empty();
            }
            return switch (threshold.measure()) {
                case PERCENTILE -> percentile();
                case MAX ->
                    latencies().max().stream().mapToObj(BigDecimal::valueOf).findFirst();
                case MEAN -> mean();
                case UNAVAILABLE ->
                    lock instanceof JobRuns
                            ? Optional.empty()
                            : Optional.of(BigDecimal.valueOf(SlowResponses.longestOutage(
                                    gone.forOutages(inZone), history.faults(), from, until)));
                case THROUGHPUT -> ratio(answered(), SECOND, until - from);
                case FAILED -> share(operation -> operation.outcome() == Outcome.FAIL);
                case UNKNOWN ->
                    share(operation -> operation.outcome() == Outcome.INFO || operation.outcome() == Outcome.OPEN);
                case WRITES_LOST -> counts.apply(Measure.WRITES_LOST);
                case REPLICA_LAG -> events.replicaLag(from, until).map(BigDecimal::valueOf);
                case SEVERAL_LEADERS -> overlap();
                case SEVERAL_HOLDERS -> overlap().filter(longest -> !isCutShort(longest));
                case EVENT -> Optional.of(BigDecimal.valueOf(events.count(threshold.name(), from, until)));
                case ANSWERED ->
                    ratio(
                                    operations()
                                            .filter(operation -> operation.outcome() == Outcome.OK)
                                            .count(),
                                    100,
                                    operations()
                                            .filter(operation -> operation.outcome() != Outcome.OPEN)
                                            .count())
                            // One failure in a long run must not be rounded away.
                            .map(percent -> operations().anyMatch(operation -> operation.error() != null)
                                    ? percent.min(ALMOST_ALL)
                                    : percent);
                case MESSAGES, MAELSTROM_MESSAGES -> counts.apply(threshold.measure());
                case OWNERSHIP_BALANCE, KEY_BALANCE, REQUEST_BALANCE, MOVED_KEYS ->
                    Optional.ofNullable(balance).flatMap(threshold.measure()::of);
                case TAKEOVER -> ofLock().filter(longest -> hasTakeover() || !threshold.holds(longest));
                case NEEDLESS_LOSSES, DUPLICATE_RUNS, MISSED_PERIODS -> ofLock();
                case FAILED_RUNS -> Optional.empty();
            };
        }

        private Optional<BigDecimal> overlap() {
            return Optional.of(BigDecimal.valueOf(events.overlap(threshold.measure(), from, until)));
        }

        /** Returns whether an overlap may meet its limit only because the run ended. */
        private boolean isCutShort(BigDecimal longest) {
            return until == endedAt && hasTwoLeadersAt(until) && threshold.isUpperLimit() && threshold.holds(longest);
        }

        private Optional<BigDecimal> ofLock() {
            return Optional.ofNullable(lock)
                    .flatMap(usage -> threshold.measure().of(usage, from, until));
        }

        /** Returns whether a takeover was completed. A takeover that the end of the run cut short cannot show that a limit is met. */
        private boolean hasTakeover() {
            return lock instanceof Leadership leaders
                    && leaders.takeovers(from, until).stream().anyMatch(takeover -> takeover.successor() != null);
        }

        /** Returns why a value is zero only because the run had nothing to measure; otherwise null. */
        @Nullable
        String notExercised(BigDecimal value) {
            if (value.signum() != 0) {
                return null;
            }
            return switch (threshold.measure()) {
                case UNAVAILABLE ->
                    operations().findAny().isEmpty() ? "no client sent a request in the measured period" : null;
                case SEVERAL_LEADERS -> events.hadRole(threshold.measure()) ? null : "no server became a leader";
                case SEVERAL_HOLDERS -> events.hadRole(threshold.measure()) ? null : "no client held a lock";
                case MOVED_KEYS ->
                    balance != null && balance.changes().stream().allMatch(change -> change.replicas() == 0)
                            ? "the membership did not change while keys were stored"
                            : null;
                default -> null;
            };
        }

        private Stream<Operation> operations() {
            return inZone.stream().filter(this::isMeasured);
        }

        private boolean isMeasured(Operation operation) {
            return operation.intendedAt() >= from && operation.intendedAt() <= until;
        }

        private LongStream latencies() {
            if (threshold.f().equals(Threshold.STABLE)) {
                return StableLatencies.of(inZone, this::isMeasured);
            }
            return gone.awaited(inZone).stream()
                    .filter(operation -> threshold.f().equals(Threshold.ALL_OPERATIONS)
                            || threshold.f().equals(operation.f()))
                    .mapToLong(this::latency)
                    .filter(latency -> latency != UNKNOWN);
        }

        /**
         * Returns the latency of an operation in nanoseconds. That of an operation without an answer is unknown until it has waited for longer
         * than the threshold allows, within the measured time; from then on the time that it waited counts.
         */
        private long latency(Operation operation) {
            if (operation.outcome() == Outcome.OK) {
                return isMeasured(operation) ? operation.completedAt() - operation.intendedAt() : UNKNOWN;
            }
            long end = operation.completedAt() == Operation.NEVER ? endedAt : operation.completedAt();
            long waited = operation.intendedAt() > until ? 0 : end - Math.max(operation.intendedAt(), from);
            return threshold.isUpperLimit() && !threshold.holds(BigDecimal.valueOf(waited)) ? waited : UNKNOWN;
        }

        /** Returns the smallest latency that at least this share of the operations did not exceed. */
        private Optional<BigDecimal> percentile() {
            long[] sorted = latencies().sorted().toArray();
            int place = threshold
                    .quantile()
                    .multiply(BigDecimal.valueOf(sorted.length))
                    .setScale(0, RoundingMode.CEILING)
                    .intValue();
            return sorted.length == 0
                    ? Optional.empty()
                    : Optional.of(BigDecimal.valueOf(sorted[Math.max(place, 1) - 1]));
        }

        private Optional<BigDecimal> mean() {
            LongSummaryStatistics all = latencies().summaryStatistics();
            return all.getCount() == 0
                    ? Optional.empty()
                    : Optional.of(BigDecimal.valueOf(all.getSum() / all.getCount()));
        }

        private long answered() {
            return inZone.stream()
                    .filter(operation -> operation.outcome() == Outcome.OK
                            && operation.completedAt() >= from
                            && operation.completedAt() <= until)
                    .count();
        }

        private Optional<BigDecimal> share(Predicate<Operation> condition) {
            return ratio(
                    operations().filter(condition).count(), 100, operations().count());
        }
    }

    static Optional<BigDecimal> ratio(long part, long scale, long whole) {
        return whole == 0
                ? Optional.empty()
                : Optional.of(BigDecimal.valueOf(part)
                        .multiply(BigDecimal.valueOf(scale))
                        .divide(BigDecimal.valueOf(whole), DECIMALS, RoundingMode.HALF_UP));
    }
}
