package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.ClockSpec;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.sim.fault.ClockFault;
import dev.orrery.sim.fault.Nemesis;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.time.Durations;
import java.util.List;

/** Warnings of clocks that are wrong by more than the system allows. */
final class ClockErrors {
    private static final long MILLION = 1_000_000;

    private final long bound;
    private final Scope scope;

    /** @param scope scope to which problems are reported */
    ClockErrors(SystemSpec system, Scope scope) {
        bound = system.hooks().clockBound(system.options());
        this.scope = scope;
    }

    /** Checks the errors of clocks from the beginning to the end of the run. */
    void check(ClockSpec clock, long durationNanos, YamlNode place) {
        long error = clock.skew() + durationNanos / MILLION * clock.driftPpm();
        if (error > bound) {
            warn("clocks may be off by " + Durations.format(error), place);
        }
    }

    void check(List<PlannedFault> faults, YamlNode.Sequence places) {
        for (int i = 0; i < faults.size(); i++) {
            PlannedFault planned = faults.get(i);
            if (planned.fault().action() instanceof ClockFault clock && exceeds(clock)) {
                warn(
                        "'" + planned.fault().kind() + "' introduces clock errors",
                        places.items().get(i));
            }
        }
    }

    void check(Nemesis nemesis, YamlNode place) {
        boolean hasClockFaults =
                nemesis.profile() == Nemesis.Profile.CLOCKS || nemesis.profile() == Nemesis.Profile.ALL;
        if (hasClockFaults && bound < Long.MAX_VALUE) {
            warn("this nemesis introduces clock errors", place);
        }
    }

    /** Returns whether a fault can exceed the bound; a drift does at some time. */
    private boolean exceeds(ClockFault fault) {
        return fault instanceof ClockFault.Step step ? Math.abs(step.by()) > bound : bound < Long.MAX_VALUE;
    }

    private void warn(String cause, YamlNode place) {
        scope.problem(
                ProblemCode.CLOCKS_EXCEED_BOUND,
                place,
                cause + ", but the system assumes an error of at most " + Durations.format(bound)
                        + " (clock-bound): a violation may not be a bug in the system");
    }
}
