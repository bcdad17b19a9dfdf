package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.run.measure.MeasuredRequests;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.play.Course;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.request.Outages.Outage;
import java.util.List;
import java.util.Optional;

/** The parts of a verdict that depend on the kind of the run. */
public interface Judge {
    /** The course of a run that is neither a workload's nor a script's, and so brings its own rules. */
    interface Source extends Course {
        /** Returns the judge of the run that took this course. */
        Judge judge(PlayedRun played, Rerun rerun);

        /** Returns the outage that shows that the system did not work at the end; empty if there is none. */
        Optional<Outage> finalOutage(MeasuredRun run);
    }

    /** Returns the verdicts of the checks. */
    List<CheckVerdict> checks(Verdicts verdicts, MeasuredRequests requests);

    /** Combines the verdicts, and compares them with the expectation. */
    RunOutcome outcome(List<CheckVerdict> checks, List<Threshold> thresholds, String expected, boolean interrupted);
}
