package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.time.Durations;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The check {@link StandingCheck#WORKS_AT_THE_END}. A system that has stopped working violates no safety check. Times are in virtual nanoseconds. */
final class FinalState {
    private static final String CHECK = StandingCheck.WORKS_AT_THE_END.text();
    private static final int MAX_NAMES = 3;

    /** The number of periods in a row that a job must miss. A fault may cost a working job one period. */
    private static final int MIN_MISSED_PERIODS = 2;

    /** The minimum time that a system gets to recover from random faults. */
    private static final long RECOVERY_NANOS = 30_000_000_000L;

    private final MeasuredRun run;
    private final PlayedRun played;
    private final long timeout;
    private final long end;

    /** Something that does not work, and the threshold that would allow it. */
    private record Finding(String what, MetricKind metric, String limit) {}

    FinalState(MeasuredRun run) {
        this.run = run;
        played = run.played();
        timeout = played.scenario().workload().timeout();
        end = played.endedAt();
    }

    /**
     * Returns the inconclusive verdict; empty if the system works at the end, or the scenario allows that it does not.
     *
     * @param isHunt whether a hunt drew the faults
     */
    Optional<CheckVerdict> doubt(boolean isHunt, Rerun rerun) {
        return totalOutage()
                .or(this::deadZone)
                .or(this::deadKeys)
                .or(this::missedPeriods)
                .or(this::severalLeaders)
                .map(finding -> verdict(finding, isHunt, rerun));
    }

    /** Random faults may strike just before the end. Such a seed has not tested the final state, so a sweep relies on its other seeds. */
    private CheckVerdict verdict(Finding finding, boolean isHunt, Rerun rerun) {
        if (isHunt) {
            return Verdicts.omitted(CHECK, finding.what());
        } else if (recoversFromRandomFaults(rerun)) {
            return Verdicts.omitted(
                    CHECK, finding.what() + ", but the system recovers once the random faults stop: add a 'heal'");
        }
        return Verdicts.unknown(
                CHECK,
                finding.what() + "\nto allow this, add thresholds: {"
                        + finding.metric().word() + ": \"" + finding.limit() + "\"}");
    }

    /** Returns whether a nemesis lasts until the end, and the system works again if the run continues without new faults. */
    private boolean recoversFromRandomFaults(Rerun rerun) {
        Scenario scenario = played.scenario();
        if (played.faults().random().isEmpty()
                || scenario.faults().heal() != null
                || scenario.system().hasServices()) {
            return false;
        }
        Scenario longer = scenario.withFaults(played.faults().executedPlan())
                .withDuration(Math.min(Scenario.MAX_DURATION, end + Math.max(RECOVERY_NANOS, end)))
                .withCriteria(List.of(), List.of(), List.of());
        RunResult later = rerun.run(longer, Long.MAX_VALUE).result();
        return !later.outcome().interrupted()
                && later.checks().stream().allMatch(check -> check.notExercised() != null);
    }

    private Optional<Finding> totalOutage() {
        long outage = finalOutage();
        if (outage <= timeout || isAllowed(MetricKind.UNAVAILABLE::equals, "")) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                "no request succeeded in the last " + Durations.brief(outage), MetricKind.UNAVAILABLE, ">= 0s"));
    }

    private long finalOutage() {
        MeasuredRequests requests = run.requests();
        if (played.scenario().system().hasServices()) {
            // The test stops before the services are healed and verified, so only its requests after the last fault
            // count.
            long until = requests.ledger().until();
            boolean isVerified = played.history().operations().stream()
                    .anyMatch(
                            operation -> operation.invokedAt() > until && operation.outcome() == Operation.Outcome.OK);
            return isVerified
                    ? 0
                    : requests.between(Math.min(played.faults().endedAt(), until), until)
                            .unfinishedOutage();
        }
        // Dead clients wait for nothing, but they do not show that the system works either.
        List<NodeId> clients = played.clients().ids().stream()
                .filter(client -> played.faults().principal(client.name()).equals(client.name()))
                .toList();
        boolean areAllDown = !clients.isEmpty() && played.system().down().containsAll(clients);
        return areAllDown
                ? end
                        - requests.ledger().all().stream()
                                .filter(Request::succeeded)
                                .mapToLong(Request::endedAt)
                                .max()
                                .orElse(0)
                : requests.unfinishedOutage();
    }

    private Optional<Finding> deadZone() {
        for (String zone : run.metrics().zones()) {
            if (run.requests().inZone(zone).unfinishedOutage() > timeout
                    && !isAllowed(FinalState::isAboutOutages, zone)) {
                return Optional.of(neverAgain("zone " + zone));
            }
        }
        return Optional.empty();
    }

    /** Also finds single clients, unless a threshold allows the outage of their zone. */
    private Optional<Finding> deadKeys() {
        if (played.scenario().system().hasServices() || isAllowed(FinalState::isAboutOutages, "")) {
            return Optional.empty();
        }
        List<String> excused = run.metrics().zones().stream()
                .filter(zone -> isAllowed(FinalState::isAboutOutages, zone))
                .toList();
        MeasuredRequests judged = excused.isEmpty()
                ? run.requests()
                : run.requests()
                        .only(request -> !excused.contains(played.history().zoneOf(request.client())));
        return Optional.of(judged.unrecovered())
                .filter(dead -> !dead.isEmpty())
                .map(dead -> neverAgain(Counted.first(MAX_NAMES, dead)));
    }

    private static Finding neverAgain(String scope) {
        return new Finding(scope + " never succeeded again", MetricKind.ANSWERED, "<= 100%");
    }

    private Optional<Finding> missedPeriods() {
        List<JobRuns.Period> periods = run.lock() instanceof JobRuns job ? job.periods() : List.of();
        JobRuns last = new JobRuns(periods.subList(Math.max(0, periods.size() - MIN_MISSED_PERIODS), periods.size()));
        if (last.missed() < MIN_MISSED_PERIODS || isAllowed(MetricKind.MISSED_PERIODS::equals, "")) {
            return Optional.empty();
        }
        return Optional.of(new Finding("the job missed its last periods", MetricKind.MISSED_PERIODS, ">= 0"));
    }

    private Optional<Finding> severalLeaders() {
        MetricKind kind = MetricKind.SEVERAL_LEADERS;
        return played.roles()
                .notes()
                .leaders()
                .ongoing(end)
                .filter(overlap ->
                        end - Math.max(overlap.from(), played.faults().endedAt()) > timeout)
                .filter(overlap -> run.metrics().unmetNeed(kind).isEmpty() && !isAllowed(kind::equals, ""))
                .map(overlap -> new Finding(
                        Counted.listed(overlap.nodes().stream()
                                        .map(NodeId::name)
                                        .toList()) + " were leaders from " + Durations.brief(overlap.from())
                                + " to the end",
                        kind,
                        ">= 0s"));
    }

    private static boolean isAboutOutages(MetricKind metric) {
        return metric == MetricKind.UNAVAILABLE || metric.isShare();
    }

    /** Returns whether a threshold on a matching metric covers a zone at the end of the run, and holds however long the harm lasts. */
    private boolean isAllowed(Predicate<MetricKind> matches, String zone) {
        return played.scenario().thresholds().stream()
                .anyMatch(limit -> limit.expectsHarm()
                        && matches.test(limit.metric().kind())
                        && List.of("", zone).contains(limit.metric().part().zone())
                        && limit.metric().part().until() >= played.scenario().duration());
    }
}
