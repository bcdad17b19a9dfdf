package dev.orrery.scenarios.run.play;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.sim.check.Check;
import java.util.stream.Stream;

/** The checks with time limits. */
public final class Deadlines {
    private Deadlines() {}

    /** Returns whether a correct system may fail if a fault comes later. */
    public static boolean hasDeadline(Scenario scenario) {
        return scenario.faults().heal() != null || scenario.checks().stream().anyMatch(Deadlines::hasDeadline);
    }

    /** Returns whether a check has a time limit that applies even during faults. */
    public static boolean hasDeadline(Check check) {
        return check instanceof Check.OnHistory history && history.make().get().hasDeadline();
    }

    /** Returns whether the check with a name fails because something did not happen in time. */
    public static boolean isLiveness(Scenario scenario, String name) {
        return Stream.of(StandingCheck.AVAILABILITY, StandingCheck.CONVERGENCE, StandingCheck.WORKS_AT_THE_END)
                        .anyMatch(check -> check.text().equals(name))
                || scenario.checks().stream()
                        .filter(check -> check.name().equals(name))
                        .anyMatch(check -> switch (check) {
                            case Check.OnNodes invariant ->
                                invariant.make().get().isLiveness();
                            case Check.OnHistory _ -> hasDeadline(check);
                        });
    }
}
