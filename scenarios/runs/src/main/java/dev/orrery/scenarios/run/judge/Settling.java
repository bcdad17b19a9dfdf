package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.Deadlines;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.Progress;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.fault.Heal;
import java.util.ArrayList;
import java.util.List;

/** The decision whether a run has to continue without new faults, because a check or a threshold cannot decide yet. */
public final class Settling {
    private Settling() {}

    /** Returns whether more time may change a verdict or a limited value, given the run so far. */
    public static boolean isNeeded(MeasuredRun run) {
        PlayedRun played = run.played();
        Heal heal = played.scenario().faults().heal();
        if (heal != null && played.endedAt() - heal.at() < heal.convergeWithin()) {
            return true;
        }
        if (RecoveryTime.of(played).isLongOver()) {
            return false;
        }
        Verdicts verdicts = new Verdicts(played, Progress.NONE);
        List<Verdict> outcomes = checksWithDeadlines(run).stream()
                .map(check -> verdicts.of(check.name(), check).verdict())
                .toList();
        return !outcomes.contains(Verdict.FAIL)
                && (played.scenario().thresholds().stream().anyMatch(limit -> isOpen(limit, run))
                        || (WorkloadJudge.hasWorked(played)
                                && (outcomes.contains(Verdict.INCONCLUSIVE) || new FinalState(run).isOpen())));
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
        if (heal != null && played.course() instanceof Course.OfWorkload course) {
            WorkloadJudge.healChecks(heal, played, course, run.requests())
                    .values()
                    .forEach(check -> checks.add(check.apply(played.endedAt())));
        }
        return checks;
    }

    /** A limit that expects harm needs no exact value once it is met. */
    private static boolean isOpen(Threshold limit, MeasuredRun run) {
        return run.metrics().withZones(limit.metric()).stream().anyMatch(run.metrics()::isUnfinished)
                && !(limit.expectsHarm()
                        && ThresholdCheck.of(limit, run).threshold().verdict() == Verdict.PASS);
    }
}
