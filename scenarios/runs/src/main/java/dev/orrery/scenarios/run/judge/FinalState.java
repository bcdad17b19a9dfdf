package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.measure.Unrecovered;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.ViolationKind;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.request.Outages.Outage;
import dev.orrery.sim.request.Request;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The check {@link StandingCheck#WORKS_AT_THE_END}. A system that has stopped working violates no safety check. Times are in virtual nanoseconds. */
final class FinalState {
    private static final String CHECK = StandingCheck.WORKS_AT_THE_END.text();
    private static final int MAX_NAMES = 3;

    /** The number of periods in a row that a job must miss. A fault may cost a working job one period. */
    private static final int MIN_MISSED_PERIODS = 2;

    private final MeasuredRun run;
    private final PlayedRun played;
    private final long end;

    /** The time for which something must not have worked at the end. A system's own test cannot settle, so it gets its whole timeout. */
    private final long bound;

    /** Something that does not work between two times, and the threshold that would allow it. */
    private record Finding(String what, long from, long to, MetricKind metric, String limit) {}

    FinalState(MeasuredRun run) {
        this.run = run;
        played = run.played();
        end = played.endedAt();
        bound = played.scenario().system().hasBuiltInClients()
                ? Unrecovered.bound(played)
                : played.scenario().workload().timeout();
    }

    /** Returns whether something does not work that may still recover. */
    boolean isOpen() {
        List<Finding> findings = findings().toList();
        return !findings.isEmpty() && findings.stream().noneMatch(this::hadItsTime);
    }

    /** Returns whether the verdict may change, because requests have still failed, or none has succeeded, in the later half of the time since an event. */
    boolean mayChangeSince(long event) {
        if (isAllowed(FinalState::isAboutOutages, "") || RecoveryTime.of(played).isSpentBetween(event, end)) {
            return false;
        }
        long halfway = event + (end - event) / 2;
        List<Request> latest = run.requests().withoutLostRaces().stream()
                .filter(request -> request.dueAt() >= event && request.endedAt() >= halfway)
                .toList();
        return latest.stream().noneMatch(Request::succeeded) || latest.stream().anyMatch(Request::missed);
    }

    /**
     * Returns the verdict; empty if the system works at the end, or the scenario allows that it does not.
     *
     * @param isHunt whether a hunt drew the faults and the timers, with which even a correct system need not recover
     */
    Optional<CheckVerdict> verdict(boolean isHunt, Verdicts verdicts) {
        return findings()
                .filter(finding -> finding.to() - finding.from() > bound)
                .findFirst()
                .map(finding -> isHunt ? Verdicts.omitted(CHECK, finding.what()) : verdict(finding, verdicts));
    }

    private CheckVerdict verdict(Finding finding, Verdicts verdicts) {
        String fix =
                (end > played.measuredUntil() ? "\nthe run waited for a recovery until " + Durations.brief(end) : "")
                        + "\nto allow this, add thresholds: {"
                        + finding.metric().word() + ": \"" + finding.limit() + "\"}";
        return hadItsTime(finding) && !hasExcuse() && WorkloadJudge.hasWorked(played)
                ? verdicts.failure(CHECK, finding.what() + ", although no fault remained" + fix, end)
                        .ofKind(new ViolationKind(finding.metric().word()))
                : Verdicts.unknown(CHECK, finding.what() + fix);
    }

    private boolean hadItsTime(Finding finding) {
        return RecoveryTime.of(played).isSpentBetween(finding.from(), finding.to());
    }

    /** Returns whether something other than the system may keep it from working. Until a heal, another scheduler holds events back. */
    private boolean hasExcuse() {
        Scenario scenario = played.scenario();
        return !scenario.system().hasBuiltInClients()
                || played.faults().effective().stream().anyMatch(ExecutedFault::remains)
                || (!scenario.schedule().equals(Schedule.TIME)
                        && scenario.faults().heal() == null);
    }

    private Stream<Finding> findings() {
        return Stream.<Supplier<Optional<Finding>>>of(
                        this::totalOutage, this::deadZone, this::deadKeys, this::missedPeriods, this::severalLeaders)
                .flatMap(search -> search.get().stream());
    }

    private Optional<Finding> totalOutage() {
        return finalOutage()
                .filter(_ -> !isAllowed(MetricKind.UNAVAILABLE::equals, ""))
                .map(outage -> new Finding(
                        "no request succeeded in the last " + Durations.brief(outage.length()),
                        outage.from(),
                        outage.to(),
                        MetricKind.UNAVAILABLE,
                        ">= 0s"));
    }

    private Optional<Outage> finalOutage() {
        if (played.course() instanceof Judge.Source source) {
            return source.finalOutage(run);
        }
        MeasuredRequests requests = run.requests();
        // Dead clients wait for nothing, but they do not show that the system works either.
        List<NodeId> clients = played.clients().ids().stream()
                .filter(client -> played.faults().principal(client.name()).equals(client.name()))
                .toList();
        if (clients.isEmpty() || !played.system().down().containsAll(clients)) {
            return requests.outages().finalOutage();
        }
        long lastSuccess = requests.ledger().all().stream()
                .filter(Request::succeeded)
                .mapToLong(Request::endedAt)
                .reduce(0, Math::max);
        return Optional.of(new Outage(lastSuccess, end, /* answered= */ false));
    }

    private Optional<Finding> deadZone() {
        return run.metrics().zones().stream()
                .filter(zone -> !isAllowed(FinalState::isAboutOutages, zone))
                .flatMap(zone -> run.requests().inZone(zone).outages().finalOutage().stream()
                        .map(outage -> neverAgain("zone " + zone, outage.from(), outage.to())))
                .min(Comparator.comparingLong(Finding::from));
    }

    /** Also finds single clients, unless a threshold allows the outage of their zone. */
    private Optional<Finding> deadKeys() {
        if (!played.scenario().system().hasBuiltInClients() || isAllowed(FinalState::isAboutOutages, "")) {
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
                .filter(dead -> !dead.scopes().isEmpty())
                .map(dead -> neverAgain(Counted.first(MAX_NAMES, dead.scopes()), dead.from(), dead.to()));
    }

    private static Finding neverAgain(String scope, long from, long to) {
        return new Finding(scope + " never succeeded again", from, to, MetricKind.ANSWERED, "<= 100%");
    }

    private Optional<Finding> missedPeriods() {
        List<JobRuns.Period> periods = run.lock() instanceof JobRuns job ? job.periods() : List.of();
        List<JobRuns.Period> missed = periods.reversed().stream()
                .takeWhile(period -> period.completed() + period.running() == 0)
                .toList();
        if (missed.size() < MIN_MISSED_PERIODS || isAllowed(MetricKind.MISSED_PERIODS::equals, "")) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                "the job missed its last periods", missed.getLast().dueAt(), end, MetricKind.MISSED_PERIODS, ">= 0"));
    }

    private Optional<Finding> severalLeaders() {
        MetricKind kind = MetricKind.SEVERAL_LEADERS;
        return played.roles()
                .notes()
                .leaders()
                .ongoing(end)
                .filter(_ -> played.faults().endedAt() <= end)
                .filter(_ -> run.metrics().unmetNeed(kind).isEmpty() && !isAllowed(kind::equals, ""))
                .map(overlap -> new Finding(
                        Counted.listed(overlap.nodes().stream()
                                        .map(NodeId::name)
                                        .toList()) + " were leaders from " + Durations.brief(overlap.from())
                                + " to the end",
                        Math.max(overlap.from(), played.faults().endedAt()),
                        end,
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
