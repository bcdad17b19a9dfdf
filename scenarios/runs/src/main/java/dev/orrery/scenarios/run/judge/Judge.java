package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import java.util.List;

/** The parts of a verdict that depend on the kind of the run. */
interface Judge {
    /** Returns the verdicts of the checks. */
    List<CheckVerdict> checks(Verdicts verdicts, MeasuredRequests requests);

    /** Combines the verdicts, and compares them with the expectation. */
    RunOutcome outcome(List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted);
}
