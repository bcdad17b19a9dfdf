package dev.orrery.junit;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.ProcessFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.time.DurationRange;
import dev.orrery.sim.time.Durations;
import java.util.function.Consumer;

/** The heal that a trial gets by default. It ends the faults in time to see whether the system recovers, but waits for planned faults. */
final class AutomaticHeal {
    private static final long MIN_NANOS_AFTER_HEAL = 7_000_000_000L;

    /** A time after the end of every run, in nanoseconds. A few of them can be added without overflow. */
    private static final long NEVER = Long.MAX_VALUE / 8;

    private AutomaticHeal() {}

    /**
     * Returns the scenario with a heal, if the run is long enough.
     *
     * @param notes receives a sentence if a planned fault moves or prevents the heal, or if the heal may cut a fault short
     */
    static Scenario add(Scenario scenario, Consumer<String> notes) {
        FaultPlan plan = scenario.faults();
        long after = Math.max(scenario.duration() / 4, MIN_NANOS_AFTER_HEAL);
        if (plan.equals(FaultPlan.NONE) || plan.heal() != null || after > scenario.duration() / 2) {
            return scenario;
        }
        long usual = scenario.duration() - after;
        long at = usual;
        int latest = -1;
        for (int i = 0; i < plan.faults().size(); i++) {
            long end =
                    end(plan.faults().get(i), usual, scenario.system().nodes().size());
            if (end > at) {
                at = end;
                latest = i;
            }
        }
        if (latest >= 0) {
            String reason =
                    describe(plan, latest) + " may last beyond the automatic heal at " + Durations.format(usual);
            if (at > scenario.duration() - MIN_NANOS_AFTER_HEAL) {
                notes.accept(reason + ", so this run has no heal and does not test recovery."
                        + " To test recovery, make the run longer or set heal.");
                return scenario;
            }
            notes.accept(reason + ", so the heal moves to " + Durations.format(at) + ".");
        }
        for (int i = 0; i < plan.faults().size(); i++) {
            if (hasUnknownStart(plan.faults().get(i))) {
                notes.accept(describe(plan, i)
                        + " waits for the system, so the automatic heal cuts it short if it starts late."
                        + " To choose when the faults end, set heal.");
            }
        }
        return scenario.withFaults(
                new FaultPlan(plan.faults(), plan.nemesis(), new Heal(at, Heal.ALL, TrialScenario.CONVERGE_WITHIN)));
    }

    /** Reports each planned fault that a heal at the given time, in nanoseconds, may cut short. */
    static void reportShortened(Scenario scenario, long at, Consumer<String> notes) {
        FaultPlan plan = scenario.faults();
        for (int i = 0; i < plan.faults().size(); i++) {
            if (end(plan.faults().get(i), at, scenario.system().nodes().size()) > at) {
                notes.accept(describe(plan, i) + " is cut short by the heal at " + Durations.format(at)
                        + ". To let it last, make the run longer.");
            }
        }
    }

    private static String describe(FaultPlan plan, int index) {
        return plan.faults().get(index).fault().kind() + " (faults." + index + ")";
    }

    private static boolean hasUnknownStart(PlannedFault planned) {
        return planned.timing() instanceof Timing.When
                || (!(planned.timing() instanceof Timing.Every every && every.times() == Timing.Every.WITHOUT_END)
                        && planned.fault().action() instanceof ProcessFault.Kill kill
                        && kill.moment() != null);
    }

    /** Returns the earliest heal that cannot shorten a fault, in nanoseconds; 0 if the fault repeats without end or waits for a report. */
    private static long end(PlannedFault planned, long usual, int servers) {
        long lastStart;
        switch (planned.timing()) {
            case Timing.At at -> {
                if (at.time() > usual) {
                    // A fault that is planned this late is meant to affect the end of the run.
                    return NEVER;
                }
                lastStart = at.time();
            }
            case Timing.Every every
            when every.times() != Timing.Every.WITHOUT_END ->
                lastStart = every.first() + times(every.times() - 1, every.period());
            case Timing.Every _, Timing.When _ -> {
                return 0;
            }
        }
        FaultAction action = planned.fault().action();
        if (action instanceof ProcessFault.Rolling rolling) {
            Target target = planned.fault().target();
            int count = target.mode() == Target.Mode.ONE
                    ? 1
                    : target.nodes().isEmpty() ? servers : target.nodes().size();
            return lastStart + times(count, rolling.down()) + times(count - 1, rolling.pause());
        }
        DurationRange length =
                action instanceof ProcessFault.Shutdown shutdown ? shutdown.restartAfter() : planned.length();
        if (length != null) {
            return lastStart + length.max();
        }
        // Without a duration, a fault lasts until the heal, so the heal must come after its start.
        boolean lasts = planned.fault().lasts() || action instanceof ProcessFault.Shutdown;
        return lasts && lastStart >= usual ? NEVER : lastStart;
    }

    private static long times(long count, DurationRange each) {
        return count > 0 && each.max() > NEVER / count ? NEVER : count * each.max();
    }
}
