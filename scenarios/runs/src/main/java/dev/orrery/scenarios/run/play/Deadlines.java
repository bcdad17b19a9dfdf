package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.check.Check;

/** The checks whose time limits apply even during faults. */
public final class Deadlines {
    private Deadlines() {}

    /** Returns whether a correct system may fail if a fault comes later. */
    public static boolean hasDeadline(Scenario scenario) {
        return scenario.faults().heal() != null || scenario.checks().stream().anyMatch(Deadlines::hasDeadline);
    }

    /** Returns whether a check has such a limit. */
    public static boolean hasDeadline(Check check) {
        return check instanceof Check.OnHistory history && history.make().get().hasDeadline();
    }
}
