package dev.orrery.scenarios.run.judge;

import static dev.orrery.scenarios.StandingCheck.TEST;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.play.ScriptRun;
import dev.orrery.scenarios.run.play.Stage;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.request.RequestLedger;
import java.util.List;

/** The verdict on a {@link ScriptRun}. */
record ScriptJudge(Stage stage) implements Judge {
    private static final String TEST = StandingCheck.TEST.text();

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, RequestLedger ledger) {
        return List.of(verdict());
    }

    /** Returns the verdict on the assertions of the script and its nodes. */
    private CheckVerdict verdict() {
        if (stage.thrown() == null) {
            return stage.isComplete()
                    ? new CheckVerdict(TEST, Verdict.PASS, "all assertions held", null, null, List.of())
                    : Verdicts.unknown(TEST, "the run was interrupted");
        }
        Simulation simulation = stage.simulation();
        simulation.traceViolation(TEST, stage.failureText(), List.of());
        return new CheckVerdict(
                TEST, Verdict.FAIL, stage.failureText(), simulation.digest().events(), simulation.now(), List.of());
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        return RunOutcome.ofScript(checks, interrupted);
    }
}
