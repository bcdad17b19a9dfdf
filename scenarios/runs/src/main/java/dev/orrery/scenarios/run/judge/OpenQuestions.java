package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.measure.Unrecovered;
import dev.orrery.scenarios.run.play.Continuation;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.Deadlines;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.fault.Heal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The checks and thresholds that cannot decide yet, and for which a run has to continue. */
public final class OpenQuestions {
    /** The time after its duration in which a run follows a limited value under the same faults, although its verdict is known. */
    private static final long FOLLOWED_NANOS = 30_000_000_000L;

    private static final List<String> LEASES = List.of("lease", "ttl");

    private OpenQuestions() {}

    /** Returns how a run has to continue, given the run so far. */
    public static Continuation need(MeasuredRun run) {
        PlayedRun played = run.played();
        boolean hasWorked = WorkloadJudge.hasWorked(played);
        List<Threshold> unfinished = played.scenario().thresholds().stream()
                .filter(limit ->
                        run.metrics().withZones(limit.metric()).stream().anyMatch(run.metrics()::isUnfinished))
                .toList();
        if (played.endedAt() - played.measuredUntil() < FOLLOWED_NANOS
                && ((hasWorked && mayStartOutage(run))
                        || unfinished.stream().anyMatch(limit -> !limit.expectsHarm()))) {
            return Continuation.RUN_ON;
        }
        boolean hasOpenLimit = unfinished.stream()
                .anyMatch(limit -> ThresholdCheck.of(limit, run).threshold().verdict() == Verdict.INCONCLUSIVE);
        if (!(hasOpenLimit || (hasWorked && hasOpenCheck(run)))
                || RecoveryTime.of(played).isLongOver()) {
            return Continuation.NONE;
        }
        // Settling could end an outage before it reaches its limit.
        return hasOpenLimit ? Continuation.RUN_ON : Continuation.SETTLING;
    }

    /** Returns whether a fault outlasts the duration, and the requests are yet to show that the system works since its last change. */
    private static boolean followsFault(MeasuredRun run) {
        PlayedRun played = run.played();
        List<ExecutedFault> outlasting = played.faults().executed().stream()
                .filter(fault -> fault.remains() || fault.until() >= played.measuredUntil())
                .toList();
        if (outlasting.isEmpty()) {
            return false;
        }
        long change = outlasting.stream()
                .mapToLong(fault -> RecoveryTime.lastChange(fault, played))
                .reduce(0, Math::max);
        // A holder works on without its lock service until its lease expires.
        long lease = outlasting.stream().anyMatch(ExecutedFault::remains)
                ? played.scenario().system().longestDuration(option -> LEASES.contains(option.name()))
                : 0;
        return played.endedAt() - change - 2 * Unrecovered.bound(played) < lease
                || new FinalState(run).mayChangeSince(change);
    }

    /** Returns whether the system has yet to recover or to show that it works, although it has missed no deadline. */
    private static boolean hasOpenCheck(MeasuredRun run) {
        Verdicts verdicts = new Verdicts(run.played(), Progress.NONE);
        Verdict worst = Verdict.worst(checksWithDeadlines(run).stream()
                .map(check -> verdicts.of(check.name(), check).verdict()));
        return worst == Verdict.INCONCLUSIVE
                || (worst == Verdict.PASS && (followsFault(run) || new FinalState(run).isOpen()));
    }

    /** Returns whether the last requests of all clients or of a zone failed, but too recently to show whether an outage has started. */
    private static boolean mayStartOutage(MeasuredRun run) {
        return Stream.concat(Stream.of(""), run.metrics().zones().stream())
                .map(run.requests()::inZone)
                .anyMatch(requests -> requests.outages().endsUnanswered()
                        && requests.outages().finalOutage().isEmpty());
    }

    private static List<HistoryCheck> checksWithDeadlines(MeasuredRun run) {
        PlayedRun played = run.played();
        Scenario scenario = played.scenario();
        List<HistoryCheck> checks = new ArrayList<>();
        for (Check check : scenario.checks()) {
            if (check instanceof Check.OnHistory onHistory && Deadlines.hasDeadline(check)) {
                checks.add(onHistory.make().get());
            }
        }
        Heal heal = scenario.faults().heal();
        if (heal != null && heal.at() < played.endedAt() && played.course() instanceof Course.OfWorkload course) {
            WorkloadJudge.healChecks(heal, played, course, run.requests())
                    .values()
                    .forEach(check -> checks.add(check.apply(played.endedAt())));
        }
        return checks;
    }
}
