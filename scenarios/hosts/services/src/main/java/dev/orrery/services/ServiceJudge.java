package dev.orrery.services;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.ControlRun;
import dev.orrery.scenarios.run.judge.Judge;
import dev.orrery.scenarios.run.judge.Rerun;
import dev.orrery.scenarios.run.judge.Verdicts;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.play.PlayedRun;
import java.util.List;

/** The verdict on a run with services. */
record ServiceJudge(PlayedRun played, ServiceCourse run, Rerun rerun) implements Judge {
    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, MeasuredRequests requests) {
        List<CheckVerdict> checks = verdicts.ofException();
        ServiceVerdicts own = new ServiceVerdicts(run, played);
        ControlRun control = new ControlRun(played, rerun);
        checks.addAll(own.checks(control, verdicts));
        TestHistory recorded = run.history();
        if (recorded != null) {
            new TestHistoryVerdicts(recorded, played, verdicts)
                    .checks()
                    .forEach(check ->
                            checks.add(check.verdict() == Verdict.FAIL ? own.comparedHistory(check, control) : check));
        }
        return checks;
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        OperationCounts operations = OperationCounts.of(played.history());
        return RunOutcome.of(checks, thresholds, operations.all() == 0 || operations.ok() > 0, expected, interrupted);
    }
}
