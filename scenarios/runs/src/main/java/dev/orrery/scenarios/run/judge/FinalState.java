package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Metric;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The check {@link StandingCheck#WORKS_AT_THE_END}. A system that has stopped working violates no safety check. */
final class FinalState {
    private static final int MAX_NAMES = 3;

    /** The number of periods in a row that a job must miss. A fault may cost a working job one period. */
    private static final int MIN_MISSED_PERIODS = 2;

    private final MeasuredRun run;
    private final PlayedRun played;
    private final long timeout;

    /** The nanoseconds at the end of the run in which no request succeeded. */
    private final long outage;

    FinalState(MeasuredRun run) {
        this.run = run;
        played = run.played();
        timeout = played.scenario().workload().timeout();
        outage = finalOutage(run.requests());
    }

    /** Returns the inconclusive verdict; empty if the system works at the end, or the scenario allows that it does not. */
    Optional<CheckVerdict> doubt() {
        return totalOutage().or(this::partialOutage).or(this::missedPeriods).or(this::severalLeaders);
    }

    private Optional<CheckVerdict> totalOutage() {
        if (outage <= timeout
                || isAllowed(
                        metric -> isAboutOutages(metric) && metric.part().zone().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(verdict(
                "no request succeeded in the last " + Durations.brief(outage), MetricKind.UNAVAILABLE, ">= 0s"));
    }

    /** The test of services stops before they are healed and verified, so only its requests after the last fault show their final state. */
    private long finalOutage(MeasuredRequests requests) {
        if (!played.scenario().system().hasServices()) {
            return requests.unfinishedOutage();
        }
        long until = requests.ledger().until();
        boolean isVerified = played.history().operations().stream()
                .anyMatch(operation -> operation.invokedAt() > until && operation.outcome() == Operation.Outcome.OK);
        return isVerified
                ? 0
                : requests.between(Math.min(played.faults().endedAt(), until), until)
                        .unfinishedOutage();
    }

    private Optional<CheckVerdict> partialOutage() {
        if (played.scenario().system().hasServices() || isAllowed(FinalState::isAboutOutages)) {
            return Optional.empty();
        }
        List<String> zones = run.metrics().zones().stream()
                .filter(zone -> run.requests().inZone(zone).unfinishedOutage() > timeout)
                .map(zone -> "zone " + zone)
                .toList();
        return Optional.of(zones.isEmpty() ? run.requests().unrecovered() : zones)
                .filter(scopes -> !scopes.isEmpty())
                .map(scopes -> verdict(
                        Counted.first(MAX_NAMES, scopes) + " never succeeded again", MetricKind.ANSWERED, "<= 100%"));
    }

    private Optional<CheckVerdict> missedPeriods() {
        List<JobRuns.Period> periods = run.lock() instanceof JobRuns job ? job.periods() : List.of();
        JobRuns last = new JobRuns(periods.subList(Math.max(0, periods.size() - MIN_MISSED_PERIODS), periods.size()));
        if (last.missed() < MIN_MISSED_PERIODS || isAllowed(metric -> metric.kind() == MetricKind.MISSED_PERIODS)) {
            return Optional.empty();
        }
        return Optional.of(verdict("the job missed its last periods", MetricKind.MISSED_PERIODS, ">= 0"));
    }

    private Optional<CheckVerdict> severalLeaders() {
        MetricKind kind = MetricKind.SEVERAL_LEADERS;
        return played.roles()
                .notes()
                .leaders()
                .ongoing(played.endedAt())
                .filter(overlap ->
                        overlap.to() - Math.max(overlap.from(), played.faults().endedAt()) > timeout)
                .filter(overlap ->
                        run.metrics().unmetNeed(kind).isEmpty() && !isAllowed(metric -> metric.kind() == kind))
                .map(overlap -> verdict(
                        Counted.listed(overlap.nodes().stream()
                                        .map(NodeId::name)
                                        .toList()) + " were leaders from " + Durations.brief(overlap.from())
                                + " to the end",
                        kind,
                        ">= 0s"));
    }

    private static boolean isAboutOutages(Metric metric) {
        return metric.kind() == MetricKind.UNAVAILABLE || metric.kind().isShare();
    }

    /** Returns whether a threshold on a matching metric covers the end of the run, and holds however long the harm lasts. */
    private boolean isAllowed(Predicate<Metric> matches) {
        return played.scenario().thresholds().stream()
                .anyMatch(limit -> limit.expectsHarm()
                        && matches.test(limit.metric())
                        && limit.metric().part().until() >= played.scenario().duration());
    }

    /** The scenario does not say when a random fault ends, so a seed in which one hides the final state has not tested that state. */
    private CheckVerdict verdict(String finding, MetricKind metric, String limit) {
        String name = StandingCheck.WORKS_AT_THE_END.text();
        boolean isHidden = played.faults().random().stream()
                .anyMatch(fault ->
                        fault.until() == ExecutedFault.NEVER && fault.at() <= played.endedAt() - outage + timeout);
        return isHidden
                ? Verdicts.omitted(name, finding + ", while a random fault was active: add a 'heal'")
                : Verdicts.unknown(
                        name, finding + "\nto allow this, add thresholds: {" + metric.word() + ": \"" + limit + "\"}");
    }
}
