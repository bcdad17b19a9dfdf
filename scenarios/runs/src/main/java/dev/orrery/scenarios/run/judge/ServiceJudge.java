package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.OperationCounts;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.play.RunSetup;
import dev.orrery.scenarios.run.play.ServiceCourse;
import dev.orrery.scenarios.run.play.TestHistory;
import dev.orrery.sim.request.RequestLedger;
import java.util.List;
import java.util.Map;

/** The verdict on a run with services. */
record ServiceJudge(RunSetup setup, ServiceCourse run, Rerun rerun) implements Judge {
    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, RequestLedger ledger) {
        List<CheckVerdict> checks = verdicts.ofScenario(Map.of());
        ServiceVerdicts own = new ServiceVerdicts(run, setup);
        ControlRun control = new ControlRun(setup, rerun);
        checks.addAll(own.checks(control, verdicts));
        TestHistory recorded = run.history();
        if (recorded != null) {
            new TestHistoryVerdicts(recorded, setup, verdicts)
                    .checks()
                    .forEach(check ->
                            checks.add(check.verdict() == Verdict.FAIL ? own.comparedHistory(check, control) : check));
        }
        return checks;
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        OperationCounts operations = OperationCounts.of(setup.simulation().history());
        return RunOutcome.of(checks, thresholds, operations.all() == 0 || operations.ok() > 0, expected, interrupted);
    }
}
