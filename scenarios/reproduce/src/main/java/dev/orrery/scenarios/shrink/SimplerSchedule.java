package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.schedule.Schedule.Pct;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces the schedule by the order of time or, if the failure needs random priorities, reduces their depth and
 * window.
 */
final class SimplerSchedule {

    private SimplerSchedule() {}

    static Scenario reduce(Scenario scenario, Oracle oracle) {
        Scenario simpler = oracle.firstFailing(
                scenario, simpler(scenario.schedule()).stream().map(scenario::withSchedule));
        return simpler.equals(scenario) ? scenario : reduce(simpler, oracle);
    }

    /** Returns the simpler schedules, the simplest first. */
    private static List<Schedule> simpler(Schedule schedule) {
        List<Schedule> simpler = new ArrayList<>();
        if (schedule instanceof Pct pct) {
            simpler.add(Schedule.TIME);
            if (pct.depth() > 1) {
                simpler.add(Pct.of(1, Pct.EVENTS, pct.window()));
                simpler.add(Pct.of(pct.depth() - 1, pct.events(), pct.window()));
            } else if (pct.events() != Pct.EVENTS) {
                // Without priority changes, the number of events has no effect.
                simpler.add(Pct.of(1, Pct.EVENTS, pct.window()));
            }
            RoundDurations.below(pct.window())
                    .forEach(window -> simpler.add(Pct.of(pct.depth(), pct.events(), window)));
        }
        return simpler;
    }
}
