package dev.orrery.scenarios.run.judge;

import static dev.orrery.scenarios.StandingCheck.TEST;

import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.engine.RunEnd;
import java.util.List;

/** The verdict on a run that a test's code drove. */
record ScriptJudge(PlayedRun played, Course.OfScript script) implements Judge {
    private static final String TEST = StandingCheck.TEST.text();

    @Override
    public List<CheckVerdict> checks(Verdicts verdicts, MeasuredRequests requests) {
        return List.of(verdict(verdicts));
    }

    /** Returns the verdict on the assertions of the script and its nodes. */
    private CheckVerdict verdict(Verdicts verdicts) {
        String failure = script.failure();
        if (failure != null) {
            return verdicts.failure(TEST, failure, played.endedAt());
        }
        return played.end() == RunEnd.REACHED
                ? new CheckVerdict(TEST, Verdict.PASS, "all assertions held", null, null, List.of())
                : Verdicts.unknown(TEST, "the run was interrupted");
    }

    @Override
    public RunOutcome outcome(
            List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted) {
        return RunOutcome.ofScript(checks, interrupted);
    }
}
