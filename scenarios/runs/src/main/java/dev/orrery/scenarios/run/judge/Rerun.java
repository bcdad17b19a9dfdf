package dev.orrery.scenarios.run.judge;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.node.ProcessExit;
import java.util.List;

/** A second run with the same seed, for a verdict or a warning that needs one. It is cancelled with the first run. */
public interface Rerun {
    /** The result of the second run, and the exits of its programs. */
    record Result(RunResult result, List<ProcessExit> exits) {}

    /** Runs a changed scenario without a report, and interrupts it after a number of events. */
    Result run(Scenario changed, long maxEvents);
}
